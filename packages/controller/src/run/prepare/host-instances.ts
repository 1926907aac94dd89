import type { HostName, InstanceId } from '@rolecall/protocol';
import { type Applied, appliedRowsOn } from '../../store/applied/applied.ts';
import type { Database } from '../../store/core/database.ts';
import type { RunState } from '../state/state.ts';

export type HostInstance = Pick<Applied, 'site' | 'instance' | 'catalog'>;

/** Returns a host's instances before and after a run, across all sites. */
export async function hostInstances(
  database: Database,
  run: RunState,
  host: HostName,
): Promise<Readonly<Record<'before' | 'after', readonly HostInstance[]>>> {
  const site = run.created?.site ?? '';
  const before = await appliedRowsOn(database, host);
  const after = new Map<InstanceId, HostInstance>(before.map((row) => [row.instance, row]));
  const nodes = run.instances.onHost(host).filter(({ job }) => job === null);
  for (const { instance, becomes } of nodes)
    if (becomes !== null) after.set(instance, { site, instance, catalog: becomes });
  for (const { instance, formerly, gone } of nodes)
    for (const name of gone ? [instance, ...formerly] : formerly) after.delete(name);
  return { before, after: [...after.values()] };
}
