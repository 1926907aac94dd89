import type { VulnerabilityReport } from '@rolecall/protocol/api/vulnerabilities';
import { foldNames } from '@rolecall/protocol/fold-names';
import { pasteable } from '../hints/pasteable.ts';
import { printable } from '../views/printable.ts';
import { table } from '../views/table.ts';

export function reportText({ findings, hostGroups, unknown }: VulnerabilityReport): string {
  if (findings.length + unknown.length === 0) return 'No host is affected, according to the imported advisories.\n';
  const hosts = hostGroups.map((names) => foldNames(names));
  const rows = findings.map((found) => [
    found.id,
    found.severity ?? 'unrated',
    found.state,
    found.package,
    found.installed,
    `${found.fixed ?? ''}${found.needsPro ? ' (Ubuntu Pro)' : ''}`,
    hosts[found.hostGroup] ?? '',
  ]);
  return [
    rows.length === 0 ? '' : table(['ID', 'SEVERITY', 'STATE', 'PACKAGE', 'INSTALLED', 'FIXED IN', 'HOSTS'], rows),
    ...unknown.map((entry) => `Unknown for ${foldNames(entry.hosts)}: ${pasteable(printable(entry.why))}\n`),
  ].join('');
}
