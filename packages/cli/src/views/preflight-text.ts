import type { PreflightCheck, PreflightFinding } from '@rolecall/protocol';
import { type Diagnostic, needsAttention } from '@rolecall/protocol/run-diagnostics';
import { pasteable } from '../hints/pasteable.ts';
import { printable } from './printable.ts';
import type { Style } from './style.ts';
import { table } from './table.ts';

/** Formats the findings that stop an apply as a table of the measured value, the required value and the fix. */
export function preflightTable(
  findings: readonly PreflightFinding[],
  style: Style,
  skips: readonly PreflightCheck[] = [],
): string {
  const errors = findings.filter(({ severity, check }) => severity === 'error' && !skips.includes(check));
  if (errors.length === 0) return '';
  const rows = errors.map((finding) => [
    'error',
    finding.check,
    [finding.use, finding.host].filter((name) => name !== null).join(' on ') || '-',
    finding.what,
    finding.measured,
    finding.wanted,
    `${pasteable(finding.todo)} [${finding.code}]`,
  ]);
  return table(['', 'CHECK', 'WHERE', 'WHAT', 'MEASURED', 'EXPECTED', 'WHAT TO DO'], rows).replace(
    /^error/gm,
    style.red('error'),
  );
}

/** Formats the summary line, such as `shop: 17 hosts; 30 errors and 2 warnings`. */
export function preflightCount(
  site: string,
  hosts: number,
  findings: readonly PreflightFinding[],
  others: readonly Diagnostic[],
): string {
  const errors = findings.filter(({ severity }) => severity === 'error').length;
  const warnings = others.filter(needsAttention).length;
  const counted = [
    ...(errors > 0 ? [`${errors} error${errors === 1 ? '' : 's'}`] : []),
    ...(warnings > 0 ? [`${warnings} warning${warnings === 1 ? '' : 's'}`] : []),
  ];
  return printable(`${site}: ${hosts} host${hosts === 1 ? '' : 's'}; ${counted.join(' and ') || 'no problems found'}`);
}
