import type { FaultCode } from '@rolecall/protocol/codes/errors';
import type { CustomCode, IfCodesRequired } from '@rolecall/protocol/diagnostic';

/** A custom kind may use any code. A dot in it, as in `shop.no_licence`, keeps it apart from Rolecall's codes. */
type ResourceErrorCode = IfCodesRequired<FaultCode | CustomCode, string>;

/** A user-facing error from reading or writing a resource. */
export class ResourceError extends Error {
  /** Matches by name, because a provider in a pack bundles its own copy of this class. */
  static override [Symbol.hasInstance](thrown: unknown): boolean {
    return thrown instanceof Error && thrown.name === 'ResourceError';
  }

  readonly code: ResourceErrorCode;
  /** Not quoted, because an older agent that runs a pack would no longer recognise the secrets in it. */
  readonly command: string | undefined;
  /** The command's arguments, which the agent redacts and then quotes. */
  readonly argv: readonly string[] | undefined;
  readonly lastLines: readonly string[] | undefined;
  readonly hint: string | undefined;
  /** For a batch write, the parameters of the affected resources. Undefined if they aren't known. */
  readonly concerns: readonly object[] | 'all' | undefined;

  constructor(
    code: ResourceErrorCode,
    message: string,
    detail: {
      readonly command?: string | readonly string[] | undefined;
      readonly lastLines?: readonly string[] | undefined;
      readonly hint?: string | undefined;
      readonly concerns?: readonly object[] | 'all' | undefined;
      readonly cause?: unknown;
    } = {},
  ) {
    super(message, { cause: detail.cause });
    this.name = 'ResourceError';
    this.code = code;
    const { command } = detail;
    this.argv = typeof command === 'string' ? undefined : command;
    this.command = typeof command === 'string' ? command : command?.join(' ');
    this.lastLines = detail.lastLines;
    this.hint = detail.hint;
    this.concerns = detail.concerns;
  }
}
