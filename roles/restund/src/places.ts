/** Where things lie on a relay. */
export const FOLDER = '/etc/restund';
export const COTURN_CONFIG = `${FOLDER}/turnserver.conf`;
export const RESTUND_CONFIG = `${FOLDER}/restund.conf`;
/** The certificate and, behind it, its key. */
export const PEM = `${FOLDER}/restund.pem`;
export const RELAY = '/usr/local/lib/rolecall/restund-relay';
export const RELAY_SETTINGS = `${FOLDER}/relay.settings`;
/** The system account that the relay runs as, in its container too. */
export const ACCOUNT = 'restund';
/** Its number where the host has no such account yet. Containers know accounts by their numbers only. */
export const USUAL_UID = 3478;
/** A copy of the settings that the running relay was started with. They differ while a restart is postponed. */
export const RUNNING_SETTINGS = '/run/restund-relay.settings';
