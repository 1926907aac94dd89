import { programText, shellScript, withLocationCheck } from '@rolecall/roles';

/**
 * The script that runs a member's tasks, which are listed in member/main.sh. The live cluster's member list is
 * authoritative. A member is added as a learner just before its first start, and promoted once it has all data.
 */
export const MEMBER_PROGRAM = shellScript(
  new URL('./member/common.sh', import.meta.url),
  new URL('./member/start.sh', import.meta.url),
  new URL('./member/membership.sh', import.meta.url),
  new URL('./member/data.sh', import.meta.url),
  new URL('./member/snapshots.sh', import.meta.url),
  new URL('./member/maintenance.sh', import.meta.url),
  new URL('./member/main.sh', import.meta.url),
);

/** Detects an existing etcd on a host. Runs unprivileged during planning. */
export const FOUND_PROGRAM = programText(new URL('./found.sh', import.meta.url));
/** Checks that an existing etcd can be adopted. Runs as root before any change. */
export const MAY_TAKE_OVER_PROGRAM = programText(new URL('./may-take-over.sh', import.meta.url));
/** Checks before a start that the data directory belongs to this cluster. */
export const OWN_DATA_PROGRAM = programText(new URL('./own-data.sh', import.meta.url));
/** Checks whether a data directory has a raft log. */
export const HAS_DATA_PROGRAM = programText(new URL('./has-data.sh', import.meta.url));
/** Restarts a member that is stuck starting. */
export const RESTART_IF_STARTING_PROGRAM = programText(new URL('./restart-if-starting.sh', import.meta.url));
/** Checks the space and the location for a restore. Runs before the role is installed. */
export const MAY_RESTORE_PROGRAM = withLocationCheck(shellScript(new URL('./may-restore.sh', import.meta.url)));
