import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { RunId } from '@rolecall/protocol';
import { appliedOf } from '../../store/applied/applied.ts';
import { findRun } from '../../store/runs/runs.ts';
import { all } from '../../testing/controller.ts';
import { databaseBed, recipe } from '../../testing/database-bed.ts';
import { FastClock, pruneFully } from '../../testing/pruning.ts';
import type { Blobs } from '../blobs/blobs.ts';

const { bed, live, site, run } = databaseBed();

test('a year later a pruned site can still be backed up, rolled back and changed by a saved plan', async () => {
  using clock = new FastClock();
  const oldBundle = await site();
  const newBundle = await site({ setting: 'new' });
  const applies: RunId[] = [];
  for (let i = 0; i < 8; i++) {
    bed.agent('a').alter('service:db');
    applies.push((await run({ bundle: oldBundle })).id);
  }
  const before = await appliedOf(bed.controller.database, 'data');
  const overtaken = await bed.controller.plan({ bundle: newBundle });
  const change = await run({ bundle: newBundle });
  const saved = await bed.controller.plan({ bundle: await site({ setting: 'saved' }) });

  clock.advanceDays(365);
  await bed.end();
  const { database, services } = await bed.open();
  await pruneFully({ data: services.data, database, blobs: services.blobs as Blobs }, clock);
  expect(await Promise.all(applies.map(async (id) => (await findRun(database, id)) !== undefined))).toEqual([
    // It introduced a version.
    true,
    false,
    false,
    ...Array(5).fill(true),
  ]);
  expect(readdirSync(join(services.data, 'bundles'))).toEqual([]);
  expect(readdirSync(join(services.data, 'blobs'))).toEqual([]);

  const rollBack = (id: RunId) => run({ bundle: newBundle, intent: { is: 'undo', run: id } });
  await expect(rollBack(applies[3] as RunId)).rejects.toThrow('the history around it has been pruned');
  await expect(bed.controller.apply(overtaken, { bundle: newBundle })).rejects.toThrow('It may have been pruned');

  const appliedLater = await bed.controller.apply(saved);
  const events = await bed.controller.finished(appliedLater);
  expect([all(events, 'finished')[0]?.outcome, live['/setting']]).toEqual(['changed', 'saved']);

  await rollBack(appliedLater);
  const undone = await rollBack(change.id);
  expect([undone.outcome, live['/setting'], await appliedOf(database, 'data')]).toEqual(['changed', 'old', before]);
  expect((await run({ bundle: oldBundle, intent: recipe('backup') })).outcome).toMatch(/^(ok|changed)$/);
}, 180_000);
