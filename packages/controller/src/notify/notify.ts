import { spawn } from 'node:child_process';
import type { Logger } from 'pino';

/** A program that takes longer is ended. */
const LIMIT_MS = 30_000;
/** More are not kept waiting: a program that hangs must not fill the memory. */
const MOST_WAITING = 1_000;

/** Something that somebody should hear of. */
export type Notice =
  | { readonly event: 'run-failed'; readonly site: string; readonly run: string; readonly outcome: string }
  | { readonly event: 'certificate'; readonly host: string; readonly path: string; readonly why: string }
  | {
      readonly event: 'drift-unknown';
      /** These three are missing if a whole check failed. */
      readonly site?: string;
      readonly host?: string;
      readonly use?: string;
      readonly why: string;
    }
  | {
      readonly event: 'drift';
      readonly site: string;
      readonly host: string;
      readonly use: string;
      readonly changes: readonly string[];
    };

export type Notify = (notice: Notice) => void;

/** Calls a program for each notice, one after another, with the notice as JSON on its standard input. */
export function notifyBy(program: string, log: Pick<Logger, 'error'>): Notify {
  let waiting = 0;
  let last = Promise.resolve();
  return (notice) => {
    if (waiting >= MOST_WAITING) return log.error({ notice }, 'nobody was told: too many notices wait');
    waiting += 1;
    last = last
      .then(() => call(program, notice))
      .catch((error: unknown) => log.error({ err: error, notice }, `${program} did not take a notice`))
      .finally(() => {
        waiting -= 1;
      });
  };
}

const call = (program: string, notice: Notice): Promise<void> =>
  new Promise((resolve, reject) => {
    const child = spawn(program, [], { stdio: ['pipe', 'ignore', 'pipe'], timeout: LIMIT_MS });
    let said = '';
    child.stderr.on('data', (bytes: Buffer) => {
      said = (said + bytes.toString()).slice(-1_000);
    });
    // One that does not read its input ends the pipe; its exit code says what that means.
    child.stdin.on('error', () => {});
    child.stdin.end(`${JSON.stringify(notice)}\n`);
    child.on('error', reject);
    child.on('close', (code, signal) =>
      code === 0 ? resolve() : reject(new Error(`it ended with ${signal ?? code}: ${said.trim()}`)),
    );
  });
