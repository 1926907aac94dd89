import { shellScript } from '@rolecall/roles';
import type { Params } from './params.ts';

const FUNCTIONS = [
  new URL('./client.sh', import.meta.url),
  new URL('./interruptions.sh', import.meta.url),
  new URL('./heal.sh', import.meta.url),
];
const MAIN = new URL('./member.sh', import.meta.url);
const WITH_TLS = shellScript(...FUNCTIONS, MAIN);
const WITHOUT_TLS = shellScript(...FUNCTIONS, new URL('./plain-http.sh', import.meta.url), MAIN);

/** The member's helper script. It checks cluster health, heals missed writes, and creates buckets and users. */
export const memberProgram = ({ tls }: Pick<Params, 'tls'>): string => (tls ? WITH_TLS : WITHOUT_TLS);
