import { COMMAND_WARNINGS } from '@rolecall/protocol/codes/warnings/commands';
import { GENERAL_WARNINGS } from '@rolecall/protocol/codes/warnings/general';
import { describerOf } from '@rolecall/protocol/diagnostic-list';

/** Describes a warning from outside a run. Every command loads this, so it omits the tables for runs. */
export const describeCommandWarning = describerOf({ ...GENERAL_WARNINGS, ...COMMAND_WARNINGS });
