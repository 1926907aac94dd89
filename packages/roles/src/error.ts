import type { Source } from '@rolecall/protocol';
import type { ErrorCode } from '@rolecall/protocol/codes/errors';
import { placeOf } from './place.ts';

/** Machine-readable category of a `RoleError`. */
export type RoleErrorCode =
  | 'bad_role'
  | 'bad_site'
  | 'bad_params'
  | 'bad_resource'
  | 'bad_kind'
  | 'bad_question'
  | 'bad_answer'
  | 'not_locked'
  | 'not_plain'
  | 'secret_exposed'
  | 'unknown_host'
  | 'unknown_use'
  | 'unused_option'
  | 'no_majority'
  | 'no_address'
  | 'unknown_fact'
  | 'facts_withheld'
  | 'sealed';

/** An error in a site or role, with a one-sentence message and its source location. */
export class RoleError extends Error {
  override readonly name = 'RoleError';
  readonly code: RoleErrorCode;
  /** Location in the bundle. If undefined, only the stack trace identifies it. */
  readonly at: Source | undefined;

  constructor(
    code: RoleErrorCode,
    message: string,
    options: { readonly at?: Source | undefined; readonly cause?: unknown } = {},
  ) {
    super(message, options.cause === undefined ? undefined : { cause: options.cause });
    this.code = code satisfies ErrorCode;
    this.at = options.at;
  }
}

/** The errors that `refuse` has thrown. */
export const refusals = new WeakSet<RoleError>();

/** The values that made a resource invalid, for tracing them back to a parameter. */
export const rejectedValues = new WeakMap<RoleError, readonly unknown[]>();

/**
 * Rejects the site with a one-sentence message. It points to the line that uses the role or, with a code other than
 * `bad_params`, to the caller.
 * @throws RoleError always
 *
 * @example
 *   refuse('replicas must be an odd number')
 */
export function refuse(message: string, code: RoleErrorCode = 'bad_params'): never {
  const error = new RoleError(code, message, { at: placeOf(refuse) });
  refusals.add(error);
  throw error;
}
