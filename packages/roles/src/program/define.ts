import type { ProgramContext } from './context.ts';

/** A task fails if it throws. It can also return false, to exit with 1 and no message. */
export type Task<Settings = unknown> = (context: ProgramContext<Settings>) => Promise<boolean> | Promise<void>;

export interface Program<Settings = never, Query extends string = string, Action extends string = string> {
  /** Tasks that change nothing. They serve as probes and guards. */
  readonly queries?: Readonly<Record<Query, Task<Settings>>>;
  /** Tasks that may change the host or its service. Each must be safe to run again after an interruption. */
  readonly actions?: Readonly<Record<Action, Task<Settings>>>;
}

/**
 * Defines a host program. Make it the default export of a file whose name ends in `.program.ts`.
 *
 * @example
 *   export default defineProgram({ queries: { ready }, actions: { compact } })
 */
export const defineProgram = <Settings = unknown, Query extends string = never, Action extends string = never>(
  program: Program<Settings, Query, Action>,
): Program<Settings, Query, Action> => program;
