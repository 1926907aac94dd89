import type { Input, InstanceId, Wait, Waiting } from '@rolecall/protocol';
import type { Services } from '../../contract/services.ts';
import type { Runs } from '../../run/runs.ts';
import { EMPTY_ENVIRONMENT } from '../../run/schedule/environment.ts';
import { waitsOf } from '../../run/schedule/gates/gates.ts';
import { RoundIndex } from '../../run/schedule/round-index.ts';
import type { RunSnapshots } from '../../run/state/snapshots.ts';
import { locksHeldByOthers } from '../../store/runs/locks.ts';
import { mapInTimeSlices } from '../../time-slicing.ts';

/** Returns a run's waiting instances, grouped by what they are waiting for. */
export async function waitsIn(
  { database, hub }: Pick<Services, 'database' | 'hub'>,
  { runs, former }: { readonly runs: Runs; readonly former: RunSnapshots },
  { run, at }: Input<'runs.waits'>,
): Promise<Waiting[]> {
  const index =
    at === undefined
      ? new RoundIndex((await runs.logOf(run)).state, {
          ...(runs.environmentOf(run) ?? EMPTY_ENVIRONMENT),
          isAway: (host) => !hub.isLinked(host),
          held: await locksHeldByOthers(database, run),
        })
      : await indexAt(former, run, at);
  const waiting = index.run.instances.values().filter(({ phase }) => phase === 'waiting');
  const groups = new Map<string, { readonly waits: Wait[]; readonly instances: InstanceId[] }>();
  await mapInTimeSlices(waiting, (node) => {
    const waits = [...waitsOf(index.placed(node), index)];
    const key = JSON.stringify(waits);
    const group = groups.get(key);
    if (group === undefined) groups.set(key, { waits, instances: [node.instance] });
    else group.instances.push(node.instance);
  });
  return [...groups.values()];
}

async function indexAt(former: RunSnapshots, run: Input<'runs.waits'>['run'], at: number): Promise<RoundIndex> {
  const { state, away } = await former.at(run, at);
  return new RoundIndex(state, { ...EMPTY_ENVIRONMENT, isAway: (host) => away.has(host) });
}
