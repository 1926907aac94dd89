import { type DiagnosticText, withDefaultCode } from '@rolecall/protocol/diagnostic';

/** Returns the `warning:` lines of a program's output. */
export const printedWarnings = (output: string): readonly DiagnosticText[] =>
  (output.match(/(?<=^warning: ).*\S/gm) ?? []).map((line) => withDefaultCode('command_warning', line));
