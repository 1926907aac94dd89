import type { Completed } from '@rolecall/resources';
import { ResourceError } from '@rolecall/resources/error';
import { codeOf } from '../error.ts';
import { PLAIN_ENVIRONMENT } from './plain-environment.ts';
import { runProgram } from './run-program.ts';

/** A query that takes longer is considered hung. */
export const QUERY_TIMEOUT_MS = 30_000;

/**
 * Output limit. A large host's package list is about 300 kB. Exceeding it is an error, because truncated output would
 * be misread.
 */
export const QUERY_BYTES = 16 * 1024 * 1024;

/** The shell's exit code for a missing program. */
const NOT_FOUND = 127;

/** Runs a read-only program. A missing program results in exit code 127, as in a shell. */
export async function query(
  argv: readonly string[],
  timeoutMs: number = QUERY_TIMEOUT_MS,
  environment: Readonly<Record<string, string>> = {},
  input?: string,
  directory = '/',
): Promise<Completed> {
  const [file] = argv;
  if (file === undefined) throw new ResourceError('bad_command', 'a query requires a program name');
  try {
    const { isCut, stdout, stderr, ...ended } = await runProgram(argv, {
      environment: { ...PLAIN_ENVIRONMENT, HOME: '/root', ...environment },
      ...{ timeoutMs, input, directory },
      maxBytes: QUERY_BYTES,
      endsWhenFull: true,
    });
    if (isCut) throw new ResourceError('answer_too_long', `the output of ${file} exceeds ${QUERY_BYTES} bytes`);
    return { ...ended, stdout: stdout.toString('utf8'), stderr: stderr.toString('utf8') };
  } catch (cause) {
    if (codeOf(cause) !== 'ENOENT') throw cause;
    return { exitCode: NOT_FOUND, signal: null, timedOut: false, stdout: '', stderr: `${file}: no such program` };
  }
}
