import type { Facts, HostEvent, HostId, HostName, InstanceId, RunId, Sha256 } from '@rolecall/protocol';
import { recordAppliedChange } from '../../store/changes/changes.ts';
import { addCommand, endCommand } from '../../store/commands/commands.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { putFacts } from '../../store/facts/facts.ts';
import { recordDisconnected } from '../../store/hosts/connection-events.ts';
import { enrolHost, recordHostConnection } from '../../store/hosts/hosts.ts';
import { createRun } from '../../store/runs/runs.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { timelineOf } from './timeline.ts';

const host = 'db-1' as HostName;
const source = { file: 'site.ts', line: 1, column: 1 };
let database: Database;
beforeEach(async () => {
  database = await openSqlite(':memory:');
  await commit(database, enrolHost(host, {}, { id: 'a' as HostId, serial: 'a', notAfter: 0, sealingKey: '' }));
});
afterEach(async () => database.close());

const reportFacts = async (codename: string) =>
  commit(database, putFacts(host, codename as Sha256, { os: { codename } } as unknown as Facts));
const ask = async (more: Partial<Parameters<typeof timelineOf>[1]> = {}, access: 'view' | 'operate' = 'operate') =>
  timelineOf(database, { host, kinds: [], since: 0, from: null, most: 100, ...more }, access);
const links = (events: readonly HostEvent[]) => events.flatMap((event) => (event.is === 'link' ? [event.became] : []));

test('records connects, disconnects and reboots, but not reconnects after a controller restart', async () => {
  await commit(database, recordHostConnection(host, '1', 'boot-1'));
  await commit(database, recordHostConnection(host, '1', 'boot-1'));
  await commit(database, recordDisconnected(host, Date.now()));
  await commit(database, recordHostConnection(host, '1', 'boot-1'));
  await commit(database, recordDisconnected(host, Date.now()));
  await commit(database, recordHostConnection(host, '1', 'boot-2'));
  expect(links((await ask()).events)).toEqual(['restarted', 'lost', 'linked', 'lost', 'linked']);
});

test('keeps the last 500 connection events of a flapping host', async () => {
  for (let at = 1; at <= 600; at++) await commit(database, recordDisconnected(host, at));
  const { events, next } = await ask({ most: 200, from: { until: 300, skip: 0 } });
  expect([events.length, events.at(-1)?.at, next]).toEqual([200, 101, null]);
});

test('shows changed facts with their previous values, but not the first report', async () => {
  await reportFacts('bookworm');
  await reportFacts('trixie');
  expect((await ask()).events).toEqual([
    {
      ...{ is: 'facts', at: expect.any(Number), more: 0 },
      changes: [{ at: expect.any(Number), path: 'os.codename', from: 'bookworm', to: 'trixie' }],
    },
  ]);
});

test('shows applied changes with their run, and whether they corrected drift', async () => {
  await commit(
    database,
    createRun({
      event: 'created',
      intent: { is: 'converge' },
      run: 'r-1',
      mode: 'apply',
      site: 'shop',
      operator: 'ann',
    } as never),
  );
  const change = { index: 3, kind: 'file', key: '/etc/app.conf', action: 'update', differences: [], source } as never;
  const instance = 'conf@db-1' as InstanceId;
  await commit(
    database,
    recordAppliedChange({
      run: 'r-1' as RunId,
      instance,
      change,
      outcome: 'changed',
      durationMs: 5,
      corrects: true,
    }),
  );
  await commit(
    database,
    recordAppliedChange({
      ...{ run: 'r-1' as RunId, instance: 'conf@db-2' as InstanceId, change },
      ...{ outcome: 'changed', durationMs: 5, corrects: true },
    }),
  );
  expect((await ask()).events).toMatchObject([
    { is: 'change', run: 'r-1', site: 'shop', operator: 'ann', of: 'conf', corrects: true, change: { kind: 'file' } },
  ]);
});

test('paginates without gaps, even if many events share a timestamp', async () => {
  for (const at of [1, 2, 2, 2, 2, 3]) await commit(database, recordDisconnected(host, at));
  const times: number[] = [];
  for (let from: Awaited<ReturnType<typeof ask>>['next'] = { until: 9, skip: 0 }; from !== null;) {
    const { events, next } = await ask({ from, most: 2 });
    times.push(...events.map(({ at }) => at));
    from = next;
  }
  expect(times).toEqual([3, 2, 2, 2, 2, 1]);
});

test('shows viewers which program ran, but not its arguments or output', async () => {
  await commit(database, addCommand({ id: 'c', host, operator: 'ann', argv: ['mysql', '-phunter2'] }));
  const fault = {
    code: 'command_failed' as const,
    message: 'it failed',
    command: 'mysql -phunter2',
    lastLines: ['hunter2'],
  };
  await commit(database, endCommand('c', { exitCode: 1, signal: null, fault }));
  expect((await ask()).events).toMatchObject([
    { is: 'command', operator: 'ann', argv: ['mysql', '-phunter2'], exitCode: 1 },
  ]);
  const seen = (await ask({}, 'view')).events;
  expect(seen).toMatchObject([{ argv: ['mysql'], fault: { message: 'it failed' } }]);
  expect(JSON.stringify(seen)).not.toContain('hunter2');
});

test('filters by kind and time', async () => {
  await reportFacts('bookworm');
  await reportFacts('trixie');
  await commit(database, recordDisconnected(host, Date.now()));
  expect((await ask({ kinds: ['link'] })).events.map(({ is }) => is)).toEqual(['link']);
  expect((await ask({ since: Date.now() + 1_000 })).events).toEqual([]);
});
