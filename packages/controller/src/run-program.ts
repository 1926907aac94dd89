import { spawn } from 'node:child_process';
import { homedir } from 'node:os';
import { ControllerError } from '@rolecall/protocol/controller-error';

const MAX_OUTPUT_BYTES = 16 * 1024 ** 2;
const MAX_ERROR_LENGTH = 1_000;
/** The rest of the controller's environment may hold credentials, such as the database password. */
const INHERITED = /^(PATH|HOME|USER|TMPDIR|SSL_CERT_(FILE|DIR)|NODE_EXTRA_CA_CERTS|(https?|no)_proxy)$/i;

export interface ProgramOptions {
  readonly timeoutMs: number;
  readonly environment?: Readonly<Record<string, string>> | undefined;
  readonly cwd?: string;
  readonly signal?: AbortSignal;
}

/** systemd sets no HOME for a unit without `User=`, and git needs it to find its credential helper. */
export function homeDirectory(): string | undefined {
  try {
    return homedir();
  } catch {
    // A container may run under a user id that has no account.
    return undefined;
  }
}

/**
 * Runs a program on the controller, and returns its standard output.
 * @throws ControllerError `program_failed`, with the end of its standard error
 */
export function runProgram(
  [program = '', ...args]: readonly string[],
  { timeoutMs, environment, cwd, signal }: ProgramOptions,
): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const inherited = Object.entries(process.env).filter(([name]) => INHERITED.test(name));
    const env = { HOME: homeDirectory(), ...Object.fromEntries(inherited), ...environment };
    // In a process group of its own, so that helpers such as ssh can be stopped with it.
    const child = spawn(program, args, { cwd, env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
    const fail = (reason: string): void => reject(new ControllerError('program_failed', `${program} ${reason}`));
    const stop = (reason: string): void => {
      fail(reason);
      try {
        if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
      } catch {
        // It has already exited.
      }
    };
    const onAbort = (): void => stop('was cancelled');
    const timer = setTimeout(() => stop(`did not finish within ${timeoutMs / 1_000} s`), timeoutMs);
    signal?.addEventListener('abort', onAbort);
    const chunks: Buffer[] = [];
    let size = 0;
    let stderr = '';
    child.stdout.on('data', (chunk: Buffer) => {
      size += chunk.length;
      if (size > MAX_OUTPUT_BYTES) stop(`printed more than ${MAX_OUTPUT_BYTES} bytes`);
      else chunks.push(chunk);
    });
    child.stderr.on('data', (chunk: Buffer) => {
      stderr = (stderr + chunk).slice(-MAX_ERROR_LENGTH);
    });
    child.on('error', (error) => fail(`could not be started: ${error.message}`));
    child.on('close', (code, killedBy) => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', onAbort);
      if (code === 0) resolve(Buffer.concat(chunks));
      else fail(`exited with ${killedBy ?? code}${stderr.trim() && `: ${stderr.trim()}`}`);
    });
  });
}
