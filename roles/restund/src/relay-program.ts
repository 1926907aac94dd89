import { shellScript } from '@rolecall/roles';

/** The script that probes, drains and reloads a running relay. */
export const RELAY_PROGRAM: string = shellScript(new URL('./relay.sh', import.meta.url));
