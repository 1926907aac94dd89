import type { Fault, Source } from '@rolecall/protocol';
import type { FaultCode } from '@rolecall/protocol/codes/errors';
import { showSource } from '@rolecall/protocol/show-source';

/** The limits of `Fault`. Its schema is not imported, because that would load zod. */
const MAX_MESSAGE = 4_096;
const MAX_HINT = 2_048;

/** Omits the middle, because a message often quotes a long input before it states the problem. */
function shorten(text: string, max: number): string {
  if (text.length <= max) return text;
  const kept = max / 2 - 20;
  return `${text.slice(0, kept)} [${text.length - 2 * kept} characters omitted] ${text.slice(-kept)}`.toWellFormed();
}

/** An expected error of the controller or the CLI, with a message that is meant for users. */
export class ControllerError extends Error {
  readonly code: FaultCode;
  readonly hint: string | undefined;
  /** Source location in the site. */
  readonly at: Source | undefined;

  constructor(
    code: FaultCode,
    message: string,
    detail: { readonly hint?: string | undefined; readonly at?: Source | undefined; readonly cause?: unknown } = {},
  ) {
    super(message, { cause: detail.cause });
    this.name = 'ControllerError';
    this.code = code;
    this.hint = detail.hint;
    this.at = detail.at;
  }

  /** Converts the error to a `Fault` for the API, prefixing the message with the source location. */
  toFault(): Fault {
    const message = this.at === undefined ? this.message : `${showSource(this.at)}: ${this.message}`;
    return {
      code: this.code,
      message: shorten(message, MAX_MESSAGE),
      ...(this.hint === undefined ? {} : { hint: shorten(this.hint, MAX_HINT) }),
    };
  }
}
