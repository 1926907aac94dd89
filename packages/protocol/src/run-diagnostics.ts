// The CLI, its JSON documents and the web console all show these, so that they agree.

import type { Acceptance } from './acceptance.ts';
import type { RunWarning } from './change.ts';
import { errorEntry } from './codes/lookup.ts';
import { WARNINGS } from './codes/warnings.ts';
import { parseDiagnostic } from './diagnostic.ts';
import { describerOf, hintForUnknown, mergeDiagnostics, needsAttention } from './diagnostic-list.ts';
import type { Diagnostic } from './diagnostic-schema.ts';
import { partsOfInstance } from './id-parts.ts';
import type { Fault } from './outcome.ts';
import type { PreflightCheck, PreflightFinding } from './preflight.ts';
import { failedResultOf, hasFailed, warningsOf } from './run-result.ts';
import type { RunNote, RunView } from './run-view.ts';

export { type Diagnostic, mergeDiagnostics, needsAttention };

const WARNING_PREFIX = 'warning: ';

export const describeWarning = describerOf(WARNINGS);

export function describeRunWarning(
  { kind, key, sentence, code, hint, hosts }: RunWarning,
  acceptances?: readonly Acceptance[],
): Diagnostic {
  const isAboutUse = kind === 'use';
  const parts = { code: code ?? (isAboutUse ? 'role_warning' : 'resource_warning'), message: sentence };
  return describeWarning(
    { ...parts, ...(hint !== undefined && { hint }) },
    { subject: isAboutUse ? key : `${kind} ${key}`, hosts },
    acceptances,
  );
}

export const describeError = (
  { code, message, hint }: Omit<Fault, 'code'> & { readonly code: string },
  subject: string,
): Diagnostic => ({
  code,
  severity: 'error',
  subject,
  hosts: [],
  message,
  hint: hint ?? errorEntry(code)?.hint ?? hintForUnknown(code),
});

/** Describes a preflight finding. An error of a skipped check does not stop the run, so it is a warning. */
export function describeFinding(
  { check, code, severity, use, host, what, measured, wanted, todo }: PreflightFinding,
  acceptances?: readonly Acceptance[],
  skips: readonly PreflightCheck[] = [],
): Diagnostic {
  const parts = { code, message: `${use === null ? '' : `${what}: `}${measured}; expected: ${wanted}`, hint: todo };
  const about = { subject: use ?? what, hosts: host === null ? [] : [host] };
  if (severity === 'warning') return describeWarning(parts, about, acceptances);
  if (skips.includes(check))
    return describeWarning({ ...parts, message: `${parts.message} (check skipped: ${check})` }, about, acceptances);
  return { ...describeError(parts, about.subject), ...about };
}

/** Whether a note is purely informational, unlike a diagnostic. Earlier releases marked warnings with a prefix. */
export const isRemark = ({ code, note }: { readonly code?: string | undefined; readonly note: string }): boolean =>
  (code ?? parseDiagnostic(note).code) === undefined && !note.startsWith(WARNING_PREFIX);

export function describeNote({ about, note, ...coded }: RunNote, acceptances: readonly Acceptance[]): Diagnostic {
  const message = note.startsWith(WARNING_PREFIX) ? note.slice(WARNING_PREFIX.length) : note;
  return describeWarning({ ...coded, ...parseDiagnostic(message) }, { subject: about }, acceptances);
}

function errorsOf(run: RunView): readonly Diagnostic[] {
  const { created, instances, finished } = run;
  const ofInstances = [...instances.values()].flatMap(({ instance, host, planned, done, ...ended }) => {
    const fault = ended.fault ?? failedResultOf(run, done)?.fault ?? planned?.fault;
    // A skipped or deferred instance has a fault too, which is only its reason.
    if (fault == null || !hasFailed(ended.outcome ?? planned?.outcome)) return [];
    const parts = partsOfInstance(instance);
    return [{ ...describeError(fault, parts.use), hosts: [host ?? parts.host] }];
  });
  return [...ofInstances, ...(finished?.fault ? [describeError(finished.fault, created?.site ?? '')] : [])];
}

/** Returns the warnings, notes and errors of a run, each once. */
export function diagnosticsOf(run: RunView): readonly Diagnostic[] {
  const acceptances = run.created?.acceptWarnings ?? [];
  return mergeDiagnostics([
    ...run.preflight.map((it) => describeFinding(it, acceptances, run.created?.skips)),
    ...run.notes.flatMap((note) => (isRemark(note) ? [] : describeNote(note, acceptances))),
    ...warningsOf(run).map((warning) => describeRunWarning(warning, acceptances)),
    ...errorsOf(run),
  ]);
}
