/** Contains a directory for each type of Ansible plugin that Rolecall ships. */
export const PLUGIN_DIRECTORY: string = import.meta.dirname;
