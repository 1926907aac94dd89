/** Contains each program's launcher. launcher.sh uses the same paths. */
export const LAUNCHERS = '/usr/local/lib/rolecall';

export const settingsFile = (home: string): string => `${home}.json`;
export const secretFile = (home: string, name: string): string => `${home}.${name}.secret`;
