import { setTimeout } from 'node:timers/promises';
import type { VulnerabilityReport } from '@rolecall/protocol/api/vulnerabilities';
import { foldNames } from '@rolecall/protocol/fold-names';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import { EXIT } from '../exit.ts';
import { printable } from '../views/printable.ts';
import { table } from '../views/table.ts';

/** Hosts report their packages shortly after a run. */
const REPORT_WAIT_SECONDS = 30;

export function reportText({ findings, hostGroups, unknown }: VulnerabilityReport): string {
  if (findings.length + unknown.length === 0) return 'No host is affected, according to the imported advisories.\n';
  const hosts = hostGroups.map((names) => foldNames(names));
  const rows = findings.map((found) => [
    found.id,
    found.state,
    found.package,
    found.installed,
    found.fixed ?? '',
    hosts[found.hostGroup] ?? '',
  ]);
  return [
    rows.length === 0 ? '' : table(['ID', 'STATE', 'PACKAGE', 'INSTALLED', 'FIXED IN', 'HOSTS'], rows),
    ...unknown.map((entry) => `Unknown for ${foldNames(entry.hosts)}: ${printable(entry.why)}\n`),
  ].join('');
}

/** A patch can succeed without installing the fix, for example if a mirror lags behind. Returns an exit code. */
export async function verifyFixed(client: Client, { stderr }: Context, where: string, id: string): Promise<number> {
  for (let seconds = 0; ; seconds++) {
    const report = await client.call('vulnerabilities.list', { where, id });
    if (report.findings.length + report.unknown.length === 0) return EXIT.fine;
    if (seconds === REPORT_WAIT_SECONDS) {
      stderr.write(
        `error: ${id} is not fixed everywhere. Check for holds, outdated mirrors and pending restarts.\n${reportText(report)}`,
      );
      return EXIT.hostFailed;
    }
    await setTimeout(1_000);
  }
}
