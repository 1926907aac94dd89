import type { PreflightCheck, PreflightFinding } from '@rolecall/protocol';
import { pasteable } from '../hints/pasteable.ts';
import { printable } from './printable.ts';
import type { Style } from './style.ts';
import { table } from './table.ts';

/** Formats findings as a table of the measured value, the required value and the suggested fix. */
export function preflightTable(
  findings: readonly PreflightFinding[],
  style: Style,
  skips: readonly PreflightCheck[] = [],
): string {
  const rows = findings.map((finding) => [
    skips.includes(finding.check) ? 'skipped' : finding.severity,
    finding.check,
    [finding.use, finding.host].filter((name) => name !== null).join(' on ') || '-',
    finding.what,
    finding.measured,
    finding.wanted,
    pasteable(finding.todo),
  ]);
  const [titles = '', ...lines] = table(['', 'CHECK', 'WHERE', 'WHAT', 'MEASURED', 'EXPECTED', 'WHAT TO DO'], rows)
    .trimEnd()
    .split('\n');
  const painted = lines.map((line) =>
    line.startsWith('error')
      ? line.replace(/^error/, style.red('error'))
      : line.replace(/^\w+/, (word) => style.yellow(word)),
  );
  return `${[titles, ...painted].join('\n')}\n`;
}

/** Formats the summary line, such as `shop: 17 hosts; 30 errors and 2 warnings`. */
export function preflightCount(site: string, hosts: number, findings: readonly PreflightFinding[]): string {
  const errors = findings.filter(({ severity }) => severity === 'error').length;
  const warnings = findings.length - errors;
  const counted = [
    ...(errors > 0 ? [`${errors} error${errors === 1 ? '' : 's'}`] : []),
    ...(warnings > 0 ? [`${warnings} warning${warnings === 1 ? '' : 's'}`] : []),
  ];
  return printable(`${site}: ${hosts} host${hosts === 1 ? '' : 's'}; ${counted.join(' and ') || 'no problems found'}`);
}
