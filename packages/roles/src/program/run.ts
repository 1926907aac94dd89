import { type ChildProcess, spawn } from 'node:child_process';
import { durationText } from '@rolecall/protocol/duration';
import type { Completed, RunOptions } from './context.ts';
import { toMilliseconds } from './duration.ts';
import { ProgramError } from './errors.ts';

const MAX_OUTPUT_BYTES = 64 * 1024 * 1024;
/** Node fires a longer timer at once. */
const MAX_TIMER_MS = 2 ** 31 - 1;

/** Throws, with the end of the output, if the command failed and the caller does not handle that. */
export function checkExit(argv: readonly string[], completed: Completed, { check = true }: RunOptions): Completed {
  if (!check || completed.exitCode === 0) return completed;
  const output = (completed.stderr.trim() || completed.stdout.trim()).split('\n').slice(-10).join('\n');
  throw new ProgramError(`${argv.join(' ')} exited with code ${completed.exitCode}${output && `: ${output}`}`);
}

const running = new Set<ChildProcess>();

/** Each command has its own process group, so that a wrapper's children end with it. */
function signalGroup({ pid }: ChildProcess, signal: NodeJS.Signals): void {
  try {
    if (pid !== undefined) process.kill(-pid, signal);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

/** Ends the commands that are still running. A signal to the program's own group does not reach them. */
export function stopCommands(): void {
  for (const child of running) signalGroup(child, 'SIGTERM');
}

function collect(stream: NodeJS.ReadableStream, onOverflow: () => void): () => string {
  const chunks: Buffer[] = [];
  let bytes = 0;
  stream.on('data', (chunk: Buffer) => {
    bytes += chunk.length;
    if (bytes > MAX_OUTPUT_BYTES) onOverflow();
    else chunks.push(chunk);
  });
  return () => Buffer.concat(chunks).toString();
}

export async function runCommand(argv: readonly string[], options: RunOptions = {}): Promise<Completed> {
  const [program = '', ...args] = argv;
  const timeoutMs = Math.min(toMilliseconds(options.timeout ?? '5m'), MAX_TIMER_MS);
  const child = spawn(program, args, { env: { ...process.env, ...options.environment }, detached: true });
  const { promise, resolve, reject } = Promise.withResolvers<Completed>();
  const abort = (reason: string): void => {
    if (running.has(child)) signalGroup(child, 'SIGKILL');
    reject(new ProgramError(`${argv.join(' ')} ${reason}`));
  };
  const timer = setTimeout(abort, timeoutMs, `timed out after ${durationText(timeoutMs)}`);
  const overflow = (): void => abort('printed more than 64 MiB');
  const [stdout, stderr] = [collect(child.stdout, overflow), collect(child.stderr, overflow)];
  running.add(child);
  child.on('error', (error) => abort(`failed: ${error.message}`));
  child.on('close', (exitCode, signal) => {
    if (exitCode === null) abort(`was killed by ${signal}`);
    else resolve({ exitCode, stdout: stdout(), stderr: stderr() });
  });
  // A command may exit without reading its input. Its exit code determines whether that is a failure.
  child.stdin.on('error', () => undefined).end(options.input);
  try {
    return checkExit(argv, await promise, options);
  } finally {
    clearTimeout(timer);
    running.delete(child);
  }
}
