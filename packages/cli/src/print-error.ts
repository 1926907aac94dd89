import type { Fault } from '@rolecall/protocol';
import { errorEntry } from '@rolecall/protocol/codes/lookup';
import { readable } from '@rolecall/protocol/diagnostic';
import { pasteable } from './hints/pasteable.ts';
import { lastFrame } from './views/carriage-returns.ts';
import { printable } from './views/printable.ts';

/**
 * Prints an error's message, any failed command with its last output, and the hint. Prints the stack trace only if
 * `debug` is set.
 */
export function printError(error: unknown, debug: boolean): void {
  process.stderr.write(`${describeError(error)}\n`);
  if (debug && error instanceof Error) process.stderr.write(`${error.stack}\n`);
}

function describeError(error: unknown): string {
  if (!(error instanceof Error)) return `error: ${String(error)}`;
  const { code, hint, fault } = error as Partial<Fault> & { readonly fault?: Fault };
  if (fault !== undefined) return `error: ${describeFault(fault)}`;
  // Node's own errors have codes too, such as ENOENT.
  if (typeof code !== 'string' || !/^[a-z]/.test(code)) return printable(`error: ${pasteable(error.message)}`);
  return `error: ${describeFault({ code, message: error.message, ...(hint !== undefined && { hint }) })}`;
}

/** Shortens a multi-line script to its first line, which is enough to identify it. `--json` has the full text. */
function inOneLine(command: string): string {
  const [first = '', ...rest] = command.replace(/#!.*\n/, '').split('\n');
  return rest.length === 0 ? first : `${first} …`;
}

/** Formats an error as its message and code, command, last output lines and hint. */
export function describeFault(fault: Fault, indent = '  '): string {
  const { code, message, hint = errorEntry(code)?.hint } = fault;
  return describeCause({ ...fault, message: `${message} [${code}]`, ...(hint !== undefined && { hint }) }, indent);
}

/**
 * Formats a `Fault` that only says why something was skipped or deferred. Control characters are escaped because the
 * text comes from hosts.
 */
export function describeCause(fault: Fault, indent = '  '): string {
  const lines = [pasteable(readable(fault.message))];
  if (fault.command !== undefined) lines.push(`${indent}command: ${inOneLine(fault.command)}`);
  const output = (fault.lastLines ?? []).map((line) => readable(lastFrame(line)));
  for (const line of output) lines.push(`${indent}| ${line}`);
  // A role's script may suggest a command. Output is never rewritten, so the completed line follows it.
  for (const line of new Set(output))
    if (pasteable(line) !== line) lines.push(`${indent}with your options: ${pasteable(line)}`);
  if (fault.hint !== undefined) lines.push(`${indent}${pasteable(fault.hint)}`);
  return printable(lines.join('\n'));
}
