// Every command loads this module, so it imports no table of codes. Together they add about 40 ms to a start from source.
import type { Acceptance } from './acceptance.ts';
import type { CodeTable } from './codes/entry.ts';
import type { DiagnosticParts } from './diagnostic.ts';
import type { Diagnostic } from './diagnostic-schema.ts';

export type { Diagnostic };

/** Whether it is a warning that the site has not accepted. `--fail-on-warning` fails on these. */
export const needsAttention = ({ severity, accepted }: Diagnostic): boolean =>
  severity === 'warning' && accepted === undefined;

/** A file accepts every place in it, because lines move. Only its name counts, because paths depend on the working directory. */
function matchesSubject({ subject: accepted }: Acceptance, subject: string): boolean {
  const file = /([^/]+):\d+:\d+$/.exec(subject)?.[1];
  return accepted === undefined || accepted === subject || accepted.split('/').at(-1) === file;
}

/** Marks a warning as accepted, if the site accepts it. */
export function withAcceptance(diagnostic: Diagnostic, acceptances: readonly Acceptance[]): Diagnostic {
  const found = acceptances.find((it) => it.code === diagnostic.code && matchesSubject(it, diagnostic.subject));
  return found === undefined ? diagnostic : { ...diagnostic, accepted: found.reason };
}

/** Only the codes of users' roles contain a dot. */
export const hintForUnknown = (code: string): string =>
  code.includes('.') ? 'see the documentation of the role' : `run: controller explain ${code}`;

/** Returns a function that looks up a warning's severity and default hint in `table`, and whether the site accepts it. */
export const describerOf =
  (table: CodeTable) =>
  (
    { code = 'role_warning', message, hint }: DiagnosticParts,
    { subject, hosts = [] }: { readonly subject: string; readonly hosts?: readonly string[] },
    acceptances: readonly Acceptance[] = [],
  ): Diagnostic => {
    const entry = Object.hasOwn(table, code) ? table[code] : undefined;
    const severity = entry?.isNote ? 'note' : 'warning';
    return withAcceptance(
      { code, severity, subject, hosts, message, hint: hint ?? entry?.hint ?? hintForUnknown(code) },
      acceptances,
    );
  };

/** The compiler and the controller both find a literal shell line, at different places of the same file. */
function withoutRepeatedShellLines(all: readonly Diagnostic[]): readonly Diagnostic[] {
  const firstReporters = new Map<string, string>();
  return all.filter(({ code, subject, message }) => {
    if (code !== 'shell_line') return true;
    const mistake = /[^\s/]+:\d+:\d+: .*/s.exec(`${subject}: ${message}`)?.[0].replace(/:\d+:\d+/, '') ?? message;
    const reporter = /:\d+:\d+$/.test(subject) ? '' : subject;
    if (!firstReporters.has(mistake)) firstReporters.set(mistake, reporter);
    return firstReporters.get(mistake) === reporter;
  });
}

/** Diagnostics with the same identity differ only in their hosts. */
export const identityOf = ({ code, subject, message, hint }: Diagnostic): string =>
  JSON.stringify([code, subject, message, hint]);

/** Lists each diagnostic once, with all the hosts that reported it. */
export function mergeDiagnostics(all: readonly Diagnostic[]): readonly Diagnostic[] {
  const groups = Map.groupBy(withoutRepeatedShellLines(all), identityOf);
  return [...groups.values()].map((group) => ({
    ...(group[0] as Diagnostic),
    hosts: [...new Set(group.flatMap(({ hosts }) => hosts))],
  }));
}
