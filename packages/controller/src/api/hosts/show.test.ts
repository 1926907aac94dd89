import type { HostId, HostName, InstanceId, RunEvent, RunId, Sha256 } from '@rolecall/protocol';
import { noteApplied } from '../../store/applied/applied.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { enrolHost } from '../../store/hosts/hosts.ts';
import { beginWrites } from '../../store/instances/partial-writes.ts';
import { appendEvents, createRun } from '../../store/runs/runs.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import type { HostParts } from './row.ts';
import { HostDetailsReader } from './show.ts';

const host = 'db-1' as HostName;
const instance = 'conf@db-1' as InstanceId;
let database: Database;
let shown: HostDetailsReader;
beforeEach(async () => {
  database = await openSqlite(':memory:');
  await commit(database, enrolHost(host, {}, { id: 'a' as HostId, serial: 'a', notAfter: 7, sealingKey: '' }));
  const parts = { database, hub: { isLinked: () => true }, notes: { of: () => [] }, version: '1' };
  shown = new HostDetailsReader(parts as unknown as HostParts);
});
afterEach(async () => database.close());

const show = (name = host) => shown.show(name);

async function apply(run: string, outcome: 'changed' | 'failed', instances: readonly InstanceId[]): Promise<void> {
  const created = { event: 'created', run, mode: 'apply', site: 'shop', operator: 'ann', limit: null };
  await commit(database, createRun({ ...created, intent: { is: 'converge' }, bundle: run } as never));
  const ended = instances.map((id): RunEvent => ({ event: 'ended', instance: id, outcome, fault: null }));
  await commit(database, appendEvents(run as RunId, [...ended, { event: 'finished', outcome, fault: null }]));
  if (outcome === 'failed') {
    await commit(database, beginWrites({ site: 'shop', instance, catalog: run as Sha256, run: run as RunId }));
    return;
  }
  for (const id of instances)
    await commit(
      database,
      noteApplied({ site: 'shop', instance: id, catalog: run as Sha256, after: [], run: run as RunId }),
    );
}

test('shows each applied instance with the last run that touched it', async () => {
  await apply('r-1', 'changed', [instance, 'conf@db-10' as InstanceId]);
  expect((await show())?.applied).toMatchObject([{ site: 'shop', instance, run: 'r-1', outcome: 'changed' }]);
  await apply('r-2', 'failed', [instance]);
  const failed = await show();
  expect(failed?.applied).toMatchObject([{ instance, run: 'r-2', operator: 'ann', outcome: 'failed' }]);
  expect(failed?.drift).toEqual([
    { site: 'shop', checked: null, why: expect.stringMatching(/^run r-2 did not complete/), drifted: [] },
  ]);
  await apply('r-3', 'changed', ['conf@db-10' as InstanceId]);
  expect((await show())?.applied).toMatchObject([{ instance, run: 'r-2', outcome: 'failed' }]);
});

test('returns undefined for a host that is not enrolled', async () => {
  expect(await show('db-2' as HostName)).toBeUndefined();
  expect(await show()).toMatchObject({ host: { name: 'db-1', linked: true, certificateEnd: 7 }, applied: [] });
});
