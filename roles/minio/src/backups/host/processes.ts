import { spawn } from 'node:child_process';
import { ProgramError } from '@rolecall/roles/program';
import type { Body } from './model.ts';

interface OutputOptions {
  readonly environment?: Readonly<Record<string, string>>;
  readonly separator?: string;
  /** An exit code besides 0 that is not a failure. */
  readonly tolerated?: number;
}

/** The longest that a timer can wait. */
const LONGEST_MS = 2 ** 31 - 1;

/** Starts a process that cannot outlive a killed backup. `log` returns the end of its standard error. */
export function startChild(argv: readonly string[], environment: OutputOptions['environment']) {
  const child = spawn('setpriv', ['--pdeathsig', 'KILL', ...argv], {
    // With systemd's variables, rclone would log to the journal instead.
    env: { ...process.env, ...environment, JOURNAL_STREAM: undefined, INVOCATION_ID: undefined },
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: LONGEST_MS,
  });
  let log = '';
  const append = (text: unknown): void => {
    log = `${log}${text}`.slice(-8_000);
  };
  child.on('error', append).stderr.on('data', append);
  return { child, log: () => log.trim() };
}

/** readline would also split at Unicode's line separators, which keys may contain. */
export async function* linesOf(body: Body, separator = '\n'): AsyncIterable<string> {
  const decoder = new TextDecoder();
  let rest = '';
  for await (const chunk of body) {
    const lines = (rest + decoder.decode(chunk, { stream: true })).split(separator);
    rest = lines.pop() ?? '';
    yield* lines;
  }
  if (rest !== '') throw new ProgramError('a listing ends in the middle of a line');
}

/** Streams the output of a command that prints too much to hold in memory. */
export async function* outputLines(argv: readonly string[], options: OutputOptions): AsyncIterable<string> {
  const { child, log } = startChild(argv, options.environment);
  const closed = new Promise((resolve) => child.on('close', (code, signal) => resolve(code ?? signal)));
  try {
    yield* linesOf(child.stdout, options.separator);
    const status = await closed;
    if (status !== 0 && status !== options.tolerated)
      throw new ProgramError(`${argv.slice(0, 2).join(' ')} failed (${status}): ${log().slice(-500)}`);
  } finally {
    child.kill('SIGKILL');
  }
}
