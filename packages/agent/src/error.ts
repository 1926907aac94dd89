import type { FaultCode } from '@rolecall/protocol/codes/errors';

/** An error in the agent itself, with a message meant for its log. */
export class AgentError extends Error {
  readonly code: FaultCode;
  readonly hint: string | undefined;

  constructor(code: FaultCode, message: string, detail: { readonly hint?: string; readonly cause?: unknown } = {}) {
    super(message, { cause: detail.cause });
    this.name = 'AgentError';
    this.code = code;
    this.hint = detail.hint;
  }
}

/**
 * Returns the message of any thrown value. Checks the shape because `instanceof` fails for errors from another realm.
 */
export const messageOf = (thrown: unknown): string =>
  isObject(thrown) && typeof thrown.message === 'string' ? thrown.message : String(thrown);

/** Returns the code of a system error (such as `ENOSPC`) or one of our own, or undefined if there is none. */
export const codeOf = (thrown: unknown): string | undefined =>
  isObject(thrown) && typeof thrown.code === 'string' ? thrown.code : undefined;

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null;
