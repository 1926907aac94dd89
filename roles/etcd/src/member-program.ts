import { programText } from '@rolecall/roles';

/**
 * The script that runs a member's tasks; member/main.sh lists them. The live cluster's member list is authoritative. A member is
 * added as a learner just before its first start, and votes once it has all data.
 */
export const MEMBER_PROGRAM = [
  programText(new URL('./member/common.sh', import.meta.url)),
  programText(new URL('./member/start.sh', import.meta.url)),
  programText(new URL('./member/membership.sh', import.meta.url)),
  programText(new URL('./member/snapshots.sh', import.meta.url)),
  programText(new URL('./member/maintenance.sh', import.meta.url)),
  programText(new URL('./member/main.sh', import.meta.url)),
].join('\n');

/** Asked of a host without rights, before anything is decided: what it has of an etcd already. */
export const FOUND_PROGRAM = programText(new URL('./found.sh', import.meta.url));
/** Asked of a host as root, before anything is changed: whether that can be gone on with. */
export const MAY_TAKE_OVER_PROGRAM = programText(new URL('./may-take-over.sh', import.meta.url));
/** Asked before a member starts: whether what lies in its data folder belongs to its cluster. */
export const OWN_DATA_PROGRAM = programText(new URL('./own-data.sh', import.meta.url));
/** Checks whether a data directory has a raft log. */
export const HAS_DATA_PROGRAM = programText(new URL('./has-data.sh', import.meta.url));
/** Restarts a member that is stuck starting. */
export const RESTART_IF_STARTING_PROGRAM = programText(new URL('./restart-if-starting.sh', import.meta.url));
