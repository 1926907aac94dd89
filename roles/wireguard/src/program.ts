import { shellScript } from '@rolecall/roles';

export const PROGRAM = '/usr/local/lib/rolecall/wireguard';
export const PROGRAM_TEXT = shellScript(new URL('./wireguard.sh', import.meta.url));
/** The first line of the files that the role writes. */
export const HEADER = '# Managed by Rolecall. Changes are overwritten.';

/** Lets wg-quick run the task `load`, which stays confined by wg-quick's AppArmor profile. */
export const HOOK_RULES = [`${PROGRAM} rix,`, '/usr/bin/{bash,gawk,mawk,sed,wg-quick} mrix,'];

export const task = (name: string, ...args: readonly string[]): string[] => [PROGRAM, name, ...args];
