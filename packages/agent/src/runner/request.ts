import { closeSync, constants, fstatSync, openSync, readFileSync, unlinkSync } from 'node:fs';
import { join } from 'node:path';
import type { TerminalSize } from '@rolecall/protocol';

/** What the runner is to do. Lies in memory only (/run), readable by root alone, until the runner has taken it. */
export interface StepRequest {
  readonly argv: readonly string[];
  /** Programs that run behind it, while each ends well. */
  readonly next?: readonly (readonly string[])[] | undefined;
  /** Whom it runs as; root without. */
  readonly as: { readonly uid: number; readonly gid: number } | undefined;
  readonly directory: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly input: string | undefined;
  readonly timeoutMs: number;
  readonly tty: boolean;
  /** Somebody types into it; the size of its terminal, where it has one. */
  readonly interactive?: TerminalSize | undefined;
  readonly uninterruptible: boolean;
  /** Values that must not appear in what is kept of its output. */
  readonly hide: readonly string[];
  /** Folder for output and result, on disk. */
  readonly spool: string;
  /** Spools the output in segments, and pauses the program while the spool is full. */
  readonly streamed?: boolean | undefined;
  /** The capacity of each stream's spool. The default is 64 MiB. */
  readonly maxSpoolBytes?: number | undefined;
}

/** How a program ended, as the runner leaves it for whichever agent reads it. */
export interface StepResult {
  readonly exitCode: number | null;
  /** Name of the signal that ended it. */
  readonly signal: string | null;
  readonly timedOut: boolean;
  /** Which of several programs ended so, from 0. */
  readonly reached?: number;
  /** Why a part of the output is not there. */
  readonly outputLost?: string;
  /** The number of bytes omitted because the output was longer than its spool. */
  readonly omittedBytes?: number;
  /** A secret was replaced in the output. Set only for streamed commands. */
  readonly redacted?: boolean;
}

/** Names of files in a step's folder in memory. */
export const REQUEST = 'request.json';
export const RUNNER = 'runner.json';
/** The socket on which an interactive command takes what is typed. */
export const KEYBOARD = 'keyboard';
/** In the spool; in the folder in memory where the disk is full. */
export const RESULT = 'result.json';

/** Takes the request: whoever removes it, the runner or an agent that gave the step up, decides whether it runs. */
export function takeRequest(folder: string): StepRequest {
  const path = join(folder, REQUEST);
  const fd = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW);
  try {
    if (fstatSync(fd).uid !== process.geteuid?.()) throw new Error(`${path} belongs to another user`);
    unlinkSync(path);
    return JSON.parse(readFileSync(fd, 'utf8'));
  } finally {
    closeSync(fd);
  }
}
