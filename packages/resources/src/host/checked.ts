import { ResourceError } from '../contract/error.ts';
import type { Command, Completed, Host } from '../contract/host.ts';

/** Maximum number of output lines that an error report can carry. */
const MAX_LINES = 20;
const MAX_LINE_LENGTH = 2000;

/** Returns the text after the last carriage return, as a terminal would show it: `Reading database ... 100%`. */
const visibleText = (line: string): string => line.trimEnd().split('\r').at(-1) ?? '';

/** Returns the last non-empty lines of a command's output: stdout first, then stderr. */
export const lastLines = ({ stdout, stderr }: Pick<Completed, 'stdout' | 'stderr'>): readonly string[] =>
  [...stdout.split('\n'), ...stderr.split('\n')]
    .map((line) => visibleText(line).slice(0, MAX_LINE_LENGTH))
    .filter((line) => line !== '')
    .slice(-MAX_LINES);

/** Describes how a command exited, for use in a message: `exited with code 3`. */
export function ending({ exitCode, signal, timedOut }: Completed): string {
  if (timedOut) return 'timed out';
  if (signal !== null) return `was killed by ${signal}`;
  return exitCode === null ? 'could not be started' : `exited with code ${exitCode}`;
}

export const succeeded = (completed: Completed): boolean => completed.exitCode === 0 && !completed.timedOut;

/** Creates the error for a failed command. `what` starts the message and names the resource. */
export const commandFailed = (
  what: string,
  argv: readonly string[],
  completed: Completed,
  hint?: string,
  concerns?: readonly object[],
): ResourceError =>
  new ResourceError(
    completed.timedOut ? 'command_timeout' : 'command_failed',
    `${what}: ${argv[0]} ${ending(completed)}.`,
    {
      command: argv,
      lastLines: lastLines(completed),
      hint,
      concerns,
    },
  );

/**
 * Runs a command and throws if it fails. In a batched write, `concerns` lists the resources that the error applies to.
 */
export async function runChecked(
  host: Host,
  what: string,
  command: Command,
  hint?: string,
  concerns?: readonly object[],
): Promise<Completed> {
  const completed = await host.run(command);
  if (succeeded(completed)) return completed;
  throw commandFailed(what, command.argv, completed, hint, concerns);
}

/** A command in a sequence, with the resource that it belongs to. */
export interface Part {
  readonly argv: readonly string[];
  /** Prefix of the error message if the command fails. */
  readonly what: string;
  readonly params: object;
}

/**
 * Runs commands sequentially in one systemd unit. Stops at the first failure and attributes it to that command's
 * resource.
 */
export async function runInTurn(host: Host, parts: readonly Part[], timeoutMs: number): Promise<void> {
  const [first, ...next] = parts.map(({ argv }) => argv);
  if (first === undefined) return;
  const more = next.length === 0 ? {} : { next };
  const completed = await host.run({ argv: first, ...more, timeoutMs: timeoutMs * parts.length });
  if (succeeded(completed)) return;
  const failed = parts[completed.reached ?? 0];
  if (failed !== undefined) throw commandFailed(failed.what, failed.argv, completed, undefined, [failed.params]);
}
