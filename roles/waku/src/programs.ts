import { programText, shellScript } from '@rolecall/roles';

/** Helper script that generates the node key, advertises the node's addresses and connects to peers. */
export const MEMBER_PROGRAM = shellScript(new URL('./member.sh', import.meta.url));
/** Script that detects existing Waku nodes on a host during planning. */
export const FOUND_PROGRAM = programText(new URL('./found.sh', import.meta.url));
