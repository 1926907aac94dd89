import { programText } from '@rolecall/roles';

/** The member's helper script. It checks cluster health, heals missed writes, and creates buckets and users. */
export const MEMBER_PROGRAM: string = [
  programText(new URL('./client.sh', import.meta.url)),
  programText(new URL('./interruptions.sh', import.meta.url)),
  programText(new URL('./heal.sh', import.meta.url)),
  programText(new URL('./member.sh', import.meta.url)),
].join('\n');
