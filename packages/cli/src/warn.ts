import { type DiagnosticText, parseDiagnostic, withDefaultCode } from '@rolecall/protocol/diagnostic';
import type { Diagnostic } from '@rolecall/protocol/diagnostic-list';
import { describeCommandWarning } from './command-warning.ts';
import type { Context } from './context.ts';
import { DiagnosticLog } from './diagnostic-log.ts';
import { diagnosticLines } from './views/diagnostic-text.ts';
import { styleFor } from './views/style.ts';

export type WarningContext = Pick<Context, 'stderr' | 'diagnostics'>;

/** Returns the command's log. A context without one remembers nothing. */
export const logOf = ({ diagnostics }: Pick<Context, 'diagnostics'>): DiagnosticLog =>
  diagnostics ?? new DiagnosticLog();

/** Adds diagnostics to the command's log, and prints everything in it that has not been printed yet. */
export function report(context: WarningContext, diagnostics: readonly Diagnostic[] = []): void {
  const log = logOf(context);
  log.add(diagnostics);
  const lines = diagnosticLines(log.takeUnshown(), styleFor(context.stderr));
  if (lines.length > 0) context.stderr.write(`${lines.join('\n')}\n`);
}

/** Prints warnings that belong to no run. */
export const warn = (
  context: WarningContext,
  subject: string,
  texts: DiagnosticText | readonly DiagnosticText[],
): void =>
  report(
    context,
    [texts].flat().map((text) => describeCommandWarning(parseDiagnostic(text), { subject })),
  );

/** Returns a warning from the API as it should be passed to `warn`. A controller of an earlier release sends no codes. */
export const fromController = (text: string): DiagnosticText => withDefaultCode('controller_warning', text);

/** @throws ControllerError if `--fail-on-warning` is set, and the command has met a warning */
export function stopOnWarnings(context: WarningContext): void {
  const failure = logOf(context).failure('the plan was not applied');
  if (failure === undefined) return;
  report(context);
  throw failure;
}
