import type { HostHealth, HostName, InstanceId } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { Reader } from '../core/reader.ts';
import { hostOfInstance, isIn } from '../core/sql.ts';
import { instanceFailures, isBroken } from '../instances/instance-failures.ts';

/** All hosts if undefined. */
type Hosts = readonly HostName[] | undefined;
export type HostProblems = ReadonlyMap<HostName, HostHealth>;

const isOn = (reader: Reader, hosts: Hosts) => isIn(reader, hostOfInstance(reader), hosts ?? []);

const markAs = (health: HostHealth, rows: readonly { readonly instance: InstanceId }[]) =>
  rows.map(({ instance }) => [partsOfInstance(instance).host, health] as const);

const selectApplied = (reader: Reader, hosts: Hosts) =>
  reader.query
    .selectFrom('applied')
    .select('instance')
    .$if(hosts !== undefined, (select) => select.where(isOn(reader, hosts)));

/** Instances that a run is changing, or has left between two versions. */
const selectUnsettled = (reader: Reader, hosts: Hosts) =>
  reader.query
    .selectFrom('partial_write as written')
    .select('instance')
    .distinct()
    .$if(hosts !== undefined, (select) => select.where(isOn(reader, hosts)))
    .where(({ or, not, exists, selectFrom }) => {
      const openRun = selectFrom('run').select('id').whereRef('id', '=', 'written.run').where('finished', 'is', null);
      const sameVersion = selectFrom('applied')
        .select('applied.run')
        .whereRef('applied.site', '=', 'written.site')
        .whereRef('applied.instance', '=', 'written.instance')
        .whereRef('applied.catalog', '=', 'written.catalog');
      return or([exists(openRun), not(exists(sameVersion))]);
    });

/** Returns the worst problem among each host's instances. Healthy hosts are omitted, so it is cheap enough to poll. */
export async function hostProblems(reader: Reader, hosts?: Hosts): Promise<HostProblems> {
  const checks = reader.query
    .selectFrom('drift_result')
    .select('instance')
    .$if(hosts !== undefined, (select) => select.where(isOn(reader, hosts)));
  // Later entries win.
  return new Map([
    ...markAs('unknown', await selectUnsettled(reader, hosts).execute()),
    ...markAs('unknown', await selectApplied(reader, hosts).where('mismatch', '=', 1).execute()),
    ...markAs('unknown', await checks.where('problem', 'is not', null).execute()),
    ...markAs('drifted', await checks.where('since', 'is not', null).execute()),
    ...markAs('failed', (await instanceFailures(reader, hosts && { hosts })).filter(isBroken)),
  ]);
}

/** Reads the health of hosts. Every page, command and metric takes it from here. */
export async function readHealth(
  reader: Reader,
  hub: { isLinked(host: HostName): boolean },
  hosts?: Hosts,
): Promise<(host: HostName) => HostHealth> {
  const problems = await hostProblems(reader, hosts);
  const managed = new Map(markAs('ok', await selectApplied(reader, hosts).execute()));
  return (host) => (hub.isLinked(host) ? (problems.get(host) ?? managed.get(host) ?? 'unmanaged') : 'offline');
}
