import type { HostId, HostName, InstanceId, RunEvent, RunId, Sha256 } from '@rolecall/protocol';
import { noteApplied } from '../../store/applied.ts';
import { Database } from '../../store/database.ts';
import { enrolHost } from '../../store/hosts.ts';
import { beginWrites } from '../../store/partial-writes.ts';
import { appendEvents, createRun } from '../../store/runs.ts';
import type { HostParts } from './row.ts';
import { HostDetailsReader } from './show.ts';

const host = 'db-1' as HostName;
const instance = 'conf@db-1' as InstanceId;
let database: Database;
let shown: HostDetailsReader;
beforeEach(() => {
  database = new Database(':memory:');
  enrolHost(host, {}, { id: 'a' as HostId, serial: 'a', notAfter: 7, sealingKey: '' }).applyTo(database);
  const parts = { database, hub: { isLinked: () => true }, notes: { of: () => [] }, version: '1' };
  shown = new HostDetailsReader(parts as unknown as HostParts);
});
afterEach(() => database.close());

const show = (name = host) => shown.show(name);

function apply(run: string, outcome: 'changed' | 'failed', instances: readonly InstanceId[]): void {
  const created = { event: 'created', run, mode: 'apply', site: 'shop', operator: 'ann', limit: null };
  createRun({ ...created, intent: { is: 'converge' }, bundle: run } as never).applyTo(database);
  const ended = instances.map((id): RunEvent => ({ event: 'ended', instance: id, outcome, fault: null }));
  appendEvents(run as RunId, [...ended, { event: 'finished', outcome, fault: null }]).applyTo(database);
  if (outcome === 'failed') {
    beginWrites({ site: 'shop', instance, catalog: run as Sha256, run: run as RunId }).applyTo(database);
    return;
  }
  for (const id of instances)
    noteApplied({ site: 'shop', instance: id, catalog: run as Sha256, after: [], run: run as RunId }).applyTo(database);
}

test('shows each applied instance with the last run that touched it', async () => {
  apply('r-1', 'changed', [instance, 'conf@db-10' as InstanceId]);
  expect((await show())?.applied).toMatchObject([{ site: 'shop', instance, run: 'r-1', outcome: 'changed' }]);
  apply('r-2', 'failed', [instance]);
  const failed = await show();
  expect(failed?.applied).toMatchObject([{ instance, run: 'r-2', operator: 'ann', outcome: 'failed' }]);
  expect(failed?.drift).toEqual([
    { site: 'shop', checked: null, why: expect.stringMatching(/^run r-2 did not complete/), drifted: [] },
  ]);
  apply('r-3', 'changed', ['conf@db-10' as InstanceId]);
  expect((await show())?.applied).toMatchObject([{ instance, run: 'r-2', outcome: 'failed' }]);
});

test('returns undefined for a host that is not enrolled', async () => {
  expect(await show('db-2' as HostName)).toBeUndefined();
  expect(await show()).toMatchObject({ host: { name: 'db-1', linked: true, certificateEnd: 7 }, applied: [] });
});
