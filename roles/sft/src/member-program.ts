import { shellScript } from '@rolecall/roles';

/** Script that probes, drains and undrains the local sftd. */
export const MEMBER_PROGRAM: string = shellScript(new URL('./member.sh', import.meta.url));
