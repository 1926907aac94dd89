import { spawn } from 'node:child_process';
import { homeDirectory } from '../../run-program.ts';
import type { RunFailedNotice, RunWaitingNotice } from '../../store/runs/run-results.ts';

/** The notification program is killed after this long. */
const TIMEOUT_MS = 30_000;

/** An event that operators should be notified of. */
export type Notice =
  | RunFailedNotice
  | { readonly event: 'automatic-blocked'; readonly site: string; readonly why: string }
  | { readonly event: 'fetch-failed'; readonly follow: string; readonly why: string }
  | {
      readonly event: 'commit-failed' | 'commit-waiting' | 'commit-dropped';
      readonly follow: string;
      readonly commit: string;
      readonly why: string;
    }
  | {
      readonly event: 'approval-requested';
      readonly follow: string;
      readonly commit: string;
      readonly plan: string;
      readonly why?: string;
    }
  | { readonly event: 'schedule-failed' | 'schedule-skipped'; readonly schedule: string; readonly why: string }
  | { readonly event: 'rotation-failed' | 'rotation-waiting'; readonly secret: string; readonly why: string }
  | {
      readonly event: 'backup-late' | 'backup-failed';
      readonly site: string;
      readonly use: string;
      readonly why: string;
    }
  | { readonly event: 'expiry-blocked'; readonly why: string }
  | RunWaitingNotice
  | { readonly event: 'notifications-dropped'; readonly count: number; readonly why: string }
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

/** Runs `program` with the notice as JSON on standard input. */
export const sendToProgram = (program: string, notice: Notice, signal?: AbortSignal): Promise<void> =>
  new Promise((resolve, reject) => {
    const env = { HOME: homeDirectory(), ...process.env, ROLECALL_DATABASE: undefined, PGPASSWORD: undefined };
    const child = spawn(program, [], { env, stdio: ['pipe', 'ignore', 'pipe'], timeout: TIMEOUT_MS, signal });
    let stderr = '';
    child.stderr.on('data', (bytes: Buffer) => {
      stderr = (stderr + bytes.toString()).slice(-1_000);
    });
    // Ignore EPIPE from a program that does not read its input. Its exit code decides whether it failed.
    child.stdin.on('error', () => {});
    child.stdin.end(`${JSON.stringify(notice)}\n`);
    child.on('error', reject);
    child.on('close', (code, killedBy) =>
      code === 0 ? resolve() : reject(new Error(`exited with ${killedBy ?? code}: ${stderr.trim()}`)),
    );
  });
