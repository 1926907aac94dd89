// The CLI, its JSON documents and the web console all show these, so that they agree.
import type { Acceptance } from './acceptance.ts';
import type { RunWarning } from './change.ts';
import { errorEntry, warningEntry } from './codes/lookup.ts';
import type { DiagnosticParts } from './diagnostic.ts';
import { partsOfInstance } from './id-parts.ts';
import type { Fault } from './outcome.ts';
import type { PreflightFinding } from './preflight.ts';
import { warningsOf } from './run-result.ts';
import type { RunNote, RunView } from './run-view.ts';

/** A refusal, warning or note, as users see it. */
export interface Diagnostic {
  readonly code: string;
  readonly severity: 'error' | 'warning' | 'note';
  /** What it is about: the site, a use, an instance, a host, a place in the source, or a resource as `KIND KEY`. */
  readonly subject: string;
  /** The hosts that reported it, if it came from hosts. */
  readonly hosts: readonly string[];
  readonly message: string;
  readonly hint: string;
  /** The site's reason for accepting this warning. */
  readonly accepted?: string;
}

const WARNING_PREFIX = 'warning: ';
const UNKNOWN_CODE_HINT = 'see the documentation of the role';

/** Whether it is a warning that the site has not accepted. `--fail-on-warning` fails on these. */
export const needsAttention = ({ severity, accepted }: Diagnostic): boolean =>
  severity === 'warning' && accepted === undefined;

/** Looks up a warning's severity and default hint, and whether the site accepts it. */
export function describeWarning(
  { code = 'role_warning', message, hint }: DiagnosticParts,
  { subject, hosts = [] }: { readonly subject: string; readonly hosts?: readonly string[] },
  acceptances: readonly Acceptance[] = [],
): Diagnostic {
  const entry = warningEntry(code);
  const acceptance = acceptances.find((it) => it.code === code && (it.subject ?? subject) === subject);
  return {
    code,
    severity: entry?.isNote ? 'note' : 'warning',
    subject,
    hosts,
    message,
    hint: hint ?? entry?.hint ?? UNKNOWN_CODE_HINT,
    ...(acceptance && { accepted: acceptance.reason }),
  };
}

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

export const describeError = ({ code, message, hint }: Fault, subject: string): Diagnostic => ({
  code,
  severity: 'error',
  subject,
  hosts: [],
  message,
  hint: hint ?? errorEntry(code)?.hint ?? UNKNOWN_CODE_HINT,
});

/** Describes a finding that did not stop the run. */
export const describeFinding = (
  { code, use, host, what, measured, wanted, todo }: PreflightFinding,
  acceptances?: readonly Acceptance[],
): Diagnostic =>
  describeWarning(
    { code, message: `${what}: ${measured}; expected: ${wanted}`, hint: todo },
    { subject: use ?? what, hosts: host === null ? [] : [host] },
    acceptances,
  );

/** Whether a note only tells what happens, unlike a diagnostic. Earlier releases marked warnings with a prefix. */
export const isRemark = ({ code, note }: RunNote): boolean => code === undefined && !note.startsWith(WARNING_PREFIX);

function describeNote({ about, note, ...coded }: RunNote, acceptances: readonly Acceptance[]): Diagnostic {
  const message = note.startsWith(WARNING_PREFIX) ? note.slice(WARNING_PREFIX.length) : note;
  return describeWarning({ ...coded, message }, { subject: about }, acceptances);
}

function errorsOf({ created, instances, finished }: RunView): readonly Diagnostic[] {
  const ofInstances = [...instances.values()].flatMap(({ instance, host, planned, fault = planned?.fault }) => {
    if (fault == null) return [];
    const parts = partsOfInstance(instance);
    return [{ ...describeError(fault, parts.use), hosts: [host ?? parts.host] }];
  });
  return [...ofInstances, ...(finished?.fault ? [describeError(finished.fault, created?.site ?? '')] : [])];
}

/** Lists each diagnostic once, with all the hosts that reported it. */
export function mergeDiagnostics(all: readonly Diagnostic[]): readonly Diagnostic[] {
  const groups = Map.groupBy(all, ({ code, subject, message, hint }) => JSON.stringify([code, subject, message, hint]));
  return [...groups.values()].map((group) => ({
    ...(group[0] as Diagnostic),
    hosts: [...new Set(group.flatMap(({ hosts }) => hosts))],
  }));
}

/** Returns the warnings, notes and errors of a run, each once. */
export function diagnosticsOf(run: RunView): readonly Diagnostic[] {
  const acceptances = run.created?.acceptWarnings ?? [];
  return mergeDiagnostics([
    ...run.preflight.flatMap((it) => (it.severity === 'warning' ? describeFinding(it, acceptances) : [])),
    ...run.notes.flatMap((note) => (isRemark(note) ? [] : describeNote(note, acceptances))),
    ...warningsOf(run).map((warning) => describeRunWarning(warning, acceptances)),
    ...errorsOf(run),
  ]);
}
