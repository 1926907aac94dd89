import { spawn } from 'node:child_process';
import type { Logger } from 'pino';

/** The notification program is killed after this long. */
const TIMEOUT_MS = 30_000;
/** Maximum number of queued notices, so that a hung program cannot exhaust memory. */
const MAX_QUEUED = 1_000;

/** An event that operators should be notified of. */
export type Notice =
  | { readonly event: 'run-failed'; readonly site: string; readonly run: string; readonly outcome: string }
  | { readonly event: 'automatic-blocked'; readonly site: string; readonly why: string }
  | { readonly event: 'expiry-blocked'; readonly why: string }
  | { readonly event: 'certificate'; readonly host: string; readonly path: string; readonly why: string }
  | {
      readonly event: 'drift-unknown';
      /** `site`, `host` and `use` can be missing if an entire check failed. */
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

/** Returns a notifier that runs `program` for each notice, one at a time, with the notice as JSON on standard input. */
export function notifyBy(program: string, log: Pick<Logger, 'error'>): Notify {
  let waiting = 0;
  let last = Promise.resolve();
  return (notice) => {
    if (waiting >= MAX_QUEUED) return log.error({ notice }, 'dropped a notification: the queue is full');
    waiting += 1;
    last = last
      .then(() => call(program, notice))
      .catch((error: unknown) => log.error({ err: error, notice }, `could not send a notification with ${program}`))
      .finally(() => {
        waiting -= 1;
      });
  };
}

const call = (program: string, notice: Notice): Promise<void> =>
  new Promise((resolve, reject) => {
    const child = spawn(program, [], { stdio: ['pipe', 'ignore', 'pipe'], timeout: TIMEOUT_MS });
    let stderr = '';
    child.stderr.on('data', (bytes: Buffer) => {
      stderr = (stderr + bytes.toString()).slice(-1_000);
    });
    // Ignore EPIPE from a program that does not read its input. Its exit code decides whether it failed.
    child.stdin.on('error', () => {});
    child.stdin.end(`${JSON.stringify(notice)}\n`);
    child.on('error', reject);
    child.on('close', (code, signal) =>
      code === 0 ? resolve() : reject(new Error(`exited with ${signal ?? code}: ${stderr.trim()}`)),
    );
  });
