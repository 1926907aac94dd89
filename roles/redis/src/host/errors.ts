import { ConnectionError, ProgramError } from '@rolecall/roles/program';

/** An error reply, such as `NOAUTH` or `INPROG`. */
export class ReplyError extends ProgramError {}

/** The cluster is not in the required state, but may get there. */
export class NotYet extends ProgramError {}

/** A malformed reply is not temporary, and ends the task. */
export const isTemporary = (error: unknown): error is ProgramError =>
  error instanceof ConnectionError || error instanceof ReplyError || error instanceof NotYet;

/** Turns a temporary failure into undefined, which means "unknown". */
export const optional = <T>(work: Promise<T>): Promise<T | undefined> =>
  work.catch((error: unknown) => {
    if (isTemporary(error)) return undefined;
    throw error;
  });

export const succeeds = async (work: Promise<unknown>): Promise<boolean> =>
  (await optional(work.then(() => true))) ?? false;
