import { programText, withLocationCheck } from '@rolecall/roles';

/** Scripts for the members. Each documents its usage at the top. */
export const NODE_PROGRAM = programText(new URL('./node.sh', import.meta.url));
export const LEAVE_PROGRAM = programText(new URL('./leave.sh', import.meta.url));
export const COPIES_PROGRAM = programText(new URL('./copies.sh', import.meta.url));
export const GRACES_PROGRAM = programText(new URL('./graces.sh', import.meta.url));
export const UPKEEP_PROGRAM = programText(new URL('./upkeep.sh', import.meta.url));
/** Sent with the query, because it runs before the role is installed. */
export const LOOK_PROGRAM = programText(new URL('./look.sh', import.meta.url));
export const BACKUP_PROGRAM = programText(new URL('./backup.sh', import.meta.url));
export const PROVE_PROGRAM = programText(new URL('./prove.pl', import.meta.url));
export const CQL_PROGRAM = programText(new URL('./cql.pl', import.meta.url));
export const NODETOOL_PROGRAM = programText(new URL('./nodetool.sh', import.meta.url));
export const MEMBERSHIP_PROGRAM = programText(new URL('./membership.sh', import.meta.url));
export const AWAIT_PEER_PROGRAM = programText(new URL('./await-peer.pl', import.meta.url));
export const FINISH_PROGRAM = programText(new URL('./finish.sh', import.meta.url));
export const UPGRADE_PROGRAM = programText(new URL('./upgrade.sh', import.meta.url));
export const COMMITLOG_PROGRAM = programText(new URL('./commitlog.sh', import.meta.url));
export const IMPORT_PROGRAM = programText(new URL('./import.sh', import.meta.url));
export const INSPECT_PROGRAM = programText(new URL('./inspect.sh', import.meta.url));
export const MAJOR_PROGRAM = programText(new URL('./major.sh', import.meta.url));
export const RUNTIME_PROGRAM = programText(new URL('./runtime.sh', import.meta.url));
export const LOGIN_PROGRAM = programText(new URL('./login.sh', import.meta.url));
export const DESCRIBE_PROGRAM = programText(new URL('./describe.pl', import.meta.url));
export const SURVEY_PROGRAM = programText(new URL('./survey.sh', import.meta.url));
export const TAKE_OVER_PROGRAM = programText(new URL('./take-over.sh', import.meta.url));
export const STATE_PROGRAM = programText(new URL('./state.sh', import.meta.url));
export const IS_SERIES_PROGRAM = programText(new URL('./is-series.sh', import.meta.url));
export const STOP_REPAIRS_PROGRAM = programText(new URL('./stop-repairs.sh', import.meta.url));
export const COUNTS_PROGRAM = programText(new URL('./counts.sh', import.meta.url));
export const MAY_RESTORE_PROGRAM = withLocationCheck(programText(new URL('./may-restore.sh', import.meta.url)));
