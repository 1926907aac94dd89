/** Where things lie on a host. */
export const FOLDER = '/etc/sftd';
export const RELAY_SECRET = `${FOLDER}/relay.secret`;
export const SETTINGS = `${FOLDER}/member.settings`;
export const MEMBER = '/usr/local/lib/rolecall/sftd-member';
/** Whom the program runs as: nobody whom a host knows by name. */
export const UID = 31_337;
/** A copy of the settings that the running sftd was started with. They differ while a restart is postponed. */
export const RUNNING_SETTINGS = '/run/sftd-member.settings';
