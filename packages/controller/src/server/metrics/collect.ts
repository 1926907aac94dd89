import { HostHealth } from '@rolecall/protocol/api/fleet';
import type { Parts } from '../../api/parts.ts';
import { isOtherRelease } from '../../release.ts';
import { certificateExpiries } from '../../store/hosts/certificates.ts';
import { readHealth } from '../../store/hosts/host-health.ts';
import { listHosts } from '../../store/hosts/hosts.ts';
import { openRuns } from '../../store/runs/runs.ts';
import type { Metric, Sample } from './exposition.ts';
import { runMetrics } from './runs.ts';

const SECOND_MS = 1000;

/** Collects the metrics that are worth alerting on. */
export async function collectMetrics({ database, hub, notes, version }: Parts): Promise<readonly Metric[]> {
  const hosts = listHosts(database).filter(({ revoked }) => !revoked);
  const linked = hosts.filter(({ name }) => hub.isLinked(name));
  const expiries = await certificateExpiries(database);
  const nextExpiry = Math.min(...hosts.flatMap(({ name }) => expiries.get(name) ?? []));
  const healthOf = await readHealth(database, hub);
  const byHealth = Object.groupBy(hosts, ({ name }) => healthOf(name));
  const cpu = process.cpuUsage();
  const gauge = (name: string, help: string, ...samples: readonly Sample[]): Metric => ({
    ...{ name, help, type: 'gauge' },
    samples,
  });
  return [
    gauge(
      'rolecall_hosts',
      'Enrolled hosts, by connection state.',
      { value: linked.length, labels: { state: 'linked' } },
      { value: hosts.length - linked.length, labels: { state: 'away' } },
    ),
    gauge(
      'rolecall_hosts_by_health',
      'Enrolled hosts, by health.',
      ...HostHealth.options.map((health) => ({ value: byHealth[health]?.length ?? 0, labels: { health } })),
    ),
    gauge('rolecall_hosts_of_another_release', 'Hosts whose agent version differs from the controller version.', {
      value: hosts.filter(({ agent }) => isOtherRelease(agent, version)).length,
    }),
    gauge('rolecall_certificate_warnings', 'Service certificates that need attention.', {
      value: hosts.reduce((sum, { name }) => sum + notes.of(name).length, 0),
    }),
    gauge(
      'rolecall_agent_certificate_end_timestamp_seconds',
      'Earliest expiry time of any agent certificate.',
      ...(Number.isFinite(nextExpiry) ? [{ value: Math.round(nextExpiry / SECOND_MS) }] : []),
    ),
    gauge('rolecall_runs_open', 'Runs that have not finished.', { value: (await openRuns(database)).length }),
    ...(await runMetrics(database)),
    gauge('process_resident_memory_bytes', 'Resident memory of the controller.', {
      value: process.memoryUsage.rss(),
    }),
    {
      name: 'process_cpu_seconds_total',
      help: 'CPU time used by the controller.',
      type: 'counter',
      samples: [{ value: (cpu.user + cpu.system) / 1e6 }],
    },
    gauge('process_start_time_seconds', 'When the controller started.', {
      value: Math.round(Date.now() / SECOND_MS - process.uptime()),
    }),
  ];
}
