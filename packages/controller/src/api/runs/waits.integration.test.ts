import type { RunId, Waiting } from '@rolecall/protocol';
import { RunSnapshots } from '../../run/state/snapshots.ts';
import { emptyState, reduce } from '../../run/state/state.ts';
import { eventsOf } from '../../store/runs/runs.ts';
import { bedForEach } from '../../testing/bed.ts';
import { all, until } from '../../testing/controller.ts';
import { waitsIn } from './waits.ts';

const bed = bedForEach();

const waits = (run: RunId, at?: number): Promise<Waiting[]> => {
  const { services, runs, database } = bed.controller;
  return waitsIn(services, { runs, former: new RunSnapshots(database) }, { run, ...(at === undefined ? {} : { at }) });
};
const reasonOf = (groups: readonly Waiting[], id: string) =>
  groups.find(({ instances }) => (instances as readonly string[]).includes(id))?.waits[0];

test('reports what each instance waits for, both live and at a past event', async () => {
  const release = bed.agent('b').hold();
  const run = await bed.controller.apply(await bed.controller.plan());
  await until(() => bed.agent('b').firstUnacknowledged > 1, 'work on b');
  // Nothing may change between the next two reads.
  const log = await bed.controller.runs.logOf(run);
  await until(
    () => log.state.instances.values().some(({ use, phase }) => use === 'lone' && phase === 'ended'),
    'the end of lone',
  );
  const [now, last] = [await waits(run), (await eventsOf(bed.controller.database, run)).at(-1)?.seq ?? 0];
  expect(reasonOf(now, 'store@c')).toMatchObject({ gate: 'order', by: 'store@b' });
  expect(reasonOf(now, 'web@a')).toMatchObject({ gate: 'needs' });
  release();
  await bed.controller.finished(run);
  expect(await waits(run)).toEqual([]);
  expect(await waits(run, last)).toEqual(now);
});

test("reconstructs a run's state after any event", async () => {
  const run = await bed.controller.apply(await bed.controller.plan());
  await bed.controller.finished(run);
  const events = await eventsOf(bed.controller.database, run);
  const former = new RunSnapshots(bed.controller.database);
  for (const seq of [events.length, 5, 12, 1]) {
    const { state } = await former.at(run, seq);
    expect(state.instances.values()).toEqual(events.slice(0, seq).reduce(reduce, emptyState).instances.values());
  }
  expect(
    all(
      events.map(({ body }) => body),
      'ended',
    ),
  ).not.toEqual([]);
});
