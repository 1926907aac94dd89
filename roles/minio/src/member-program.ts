import { shellScript } from '@rolecall/roles';

/** The member's helper script. It checks cluster health, heals missed writes, and creates buckets and users. */
export const MEMBER_PROGRAM: string = shellScript(
  new URL('./client.sh', import.meta.url),
  new URL('./interruptions.sh', import.meta.url),
  new URL('./heal.sh', import.meta.url),
  new URL('./member.sh', import.meta.url),
);
