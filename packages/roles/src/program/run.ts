import { execFile } from 'node:child_process';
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

export async function runCommand(argv: readonly string[], options: RunOptions = {}): Promise<Completed> {
  const [program = '', ...args] = argv;
  const timeout = Math.max(1, Math.min(Math.ceil(toMilliseconds(options.timeout ?? '5m')), MAX_TIMER_MS));
  const env = { ...process.env, ...options.environment };
  const completed = await new Promise<Completed>((resolve, reject) => {
    const limits = { timeout, killSignal: 'SIGKILL', maxBuffer: MAX_OUTPUT_BYTES } as const;
    const child = execFile(program, args, { env, ...limits }, (error, stdout, stderr) => {
      const fail = (reason: string) => reject(new ProgramError(`${argv.join(' ')} ${reason}`));
      if (error === null) resolve({ exitCode: 0, stdout, stderr });
      else if (typeof error.code === 'number') resolve({ exitCode: error.code, stdout, stderr });
      else if (typeof error.code === 'string') fail(`failed: ${error.message}`);
      else fail(error.killed ? `timed out after ${durationText(timeout)}` : `was killed by ${error.signal}`);
    });
    // A command may exit without reading its input. Its exit code says whether that is a failure.
    child.stdin?.on('error', () => undefined).end(options.input);
  });
  return checkExit(argv, completed, options);
}
