/** The user's action behind each common API method. Most users have never seen the methods' names. */
const ACTIONS: ReadonlyMap<string, string> = new Map([
  ['blobs.missing', 'planning'],
  ['runs.start', 'planning or applying'],
  ['runs.cancel', 'cancelling a run'],
  ['ansible.start', 'running Ansible'],
  ['ansible.reserve', 'running Ansible'],
  ['sites.show', 'viewing a site'],
  ['command.run', 'running a command'],
  ['shell.open', 'opening a terminal'],
]);

/** Describes a call of an API method for an error message, for example "running a command". */
export const actionOf = (method: string): string => ACTIONS.get(method) ?? `calling ${method}`;
