import type { SiteDrift } from '@rolecall/protocol';
import { driftVerdict } from '@rolecall/protocol/drift-summary';
import { type Diagnostic, describeRunWarning, needsAttention } from '@rolecall/protocol/run-diagnostics';
import { since } from '@rolecall/protocol/since';
import { exitCode } from '../exit.ts';
import { pasteable } from '../hints/pasteable.ts';
import { diagnosticLines } from './diagnostic-text.ts';
import { printable } from './printable.ts';
import { PLAIN } from './style.ts';

/** The controller has already omitted the warnings that the site accepts. */
export const driftDiagnostics = ({ warnings = [] }: Pick<SiteDrift, 'warnings'>): readonly Diagnostic[] =>
  warnings.map((warning) => describeRunWarning(warning));

/** Formats what has drifted in a site, and what could not be checked. */
export function driftText({ site, checked, drifted, unknown, why, warnings = [] }: SiteDrift): string {
  if (checked === null && why === undefined) {
    return pasteable(`${site}: not checked since the last apply; run: controller drift --now\n`);
  }
  const clean = why === undefined ? 'no drift' : `drift status unknown: ${why}`;
  const lines = [
    `${site}${checked === null ? '' : `, checked ${since(checked)} ago`}: ${drifted.length === 0 ? clean : 'drift detected'}`,
    ...drifted.flatMap(({ host, use, since: from, changes, edit }) => [
      `  ${host} ${use}, for at least ${since(from)}`,
      ...(edit === undefined
        ? []
        : [
            `    changed at ${new Date(edit.at).toISOString()}; logged in: ${printable(edit.users?.join(', ') ?? 'unknown') || 'nobody'}`,
          ]),
      ...changes.map((change) => `    ${printable(change)}`),
    ]),
    ...unknown.map((entry) => `  ${entry.host} ${entry.use}: unknown: ${printable(entry.why)}`),
    ...diagnosticLines(driftDiagnostics({ warnings }).filter(needsAttention), PLAIN).map((line) => `  ${line}`),
  ];
  return lines.map((line) => `${line}\n`).join('');
}

/** Returns the sum of 2 for drift, 8 for offline hosts, and 4 if the result is unknown for any other reason. */
export const driftExitCode = (sites: readonly SiteDrift[]): number => exitCode(driftVerdict(sites));
