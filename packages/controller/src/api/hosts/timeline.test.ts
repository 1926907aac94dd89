import type { Facts, HostEvent, HostId, HostName, InstanceId, RunId, Sha256 } from '@rolecall/protocol';
import { recordAppliedChange } from '../../store/changes.ts';
import { addCommand, endCommand } from '../../store/commands.ts';
import { recordDisconnected } from '../../store/connection-events.ts';
import { Database } from '../../store/database.ts';
import { putFacts } from '../../store/facts.ts';
import { enrolHost, recordHostConnection } from '../../store/hosts.ts';
import { createRun } from '../../store/runs.ts';
import { timelineOf } from './timeline.ts';

const host = 'db-1' as HostName;
const source = { file: 'site.ts', line: 1, column: 1 };
let database: Database;
beforeEach(() => {
  database = new Database(':memory:');
  enrolHost(host, {}, { id: 'a' as HostId, serial: 'a', notAfter: 0, sealingKey: '' }).applyTo(database);
});
afterEach(() => database.close());

const reportFacts = (codename: string) =>
  putFacts(host, codename as Sha256, { os: { codename } } as unknown as Facts).applyTo(database);
const ask = (more: Partial<Parameters<typeof timelineOf>[1]> = {}, access: 'view' | 'operate' = 'operate') =>
  timelineOf(database, { host, kinds: [], since: 0, from: null, most: 100, ...more }, access);
const links = (events: readonly HostEvent[]) => events.flatMap((event) => (event.is === 'link' ? [event.became] : []));

test('records connects, disconnects and reboots, but not reconnects after a controller restart', () => {
  recordHostConnection(host, '1', 'boot-1').applyTo(database);
  recordHostConnection(host, '1', 'boot-1').applyTo(database);
  recordDisconnected(host, Date.now()).applyTo(database);
  recordHostConnection(host, '1', 'boot-1').applyTo(database);
  recordDisconnected(host, Date.now()).applyTo(database);
  recordHostConnection(host, '1', 'boot-2').applyTo(database);
  expect(links(ask().events)).toEqual(['restarted', 'lost', 'linked', 'lost', 'linked']);
});

test('keeps the last 500 connection events of a flapping host', () => {
  for (let at = 1; at <= 600; at++) recordDisconnected(host, at).applyTo(database);
  const { events, next } = ask({ most: 200, from: { until: 300, skip: 0 } });
  expect([events.length, events.at(-1)?.at, next]).toEqual([200, 101, null]);
});

test('shows changed facts with their previous values, but not the first report', () => {
  reportFacts('bookworm');
  reportFacts('trixie');
  expect(ask().events).toEqual([
    {
      ...{ is: 'facts', at: expect.any(Number), more: 0 },
      changes: [{ at: expect.any(Number), path: 'os.codename', from: 'bookworm', to: 'trixie' }],
    },
  ]);
});

test('shows applied changes with their run, and whether they corrected drift', () => {
  createRun({
    event: 'created',
    intent: { is: 'converge' },
    run: 'r-1',
    mode: 'apply',
    site: 'shop',
    operator: 'ann',
  } as never).applyTo(database);
  const change = { index: 3, kind: 'file', key: '/etc/app.conf', action: 'update', differences: [], source } as never;
  const instance = 'conf@db-1' as InstanceId;
  recordAppliedChange({
    run: 'r-1' as RunId,
    instance,
    change,
    outcome: 'changed',
    durationMs: 5,
    corrects: true,
  }).applyTo(database);
  recordAppliedChange({
    ...{ run: 'r-1' as RunId, instance: 'conf@db-2' as InstanceId, change },
    ...{ outcome: 'changed', durationMs: 5, corrects: true },
  }).applyTo(database);
  expect(ask().events).toMatchObject([
    { is: 'change', run: 'r-1', site: 'shop', operator: 'ann', of: 'conf', corrects: true, change: { kind: 'file' } },
  ]);
});

test('paginates without gaps, even if many events share a timestamp', () => {
  for (const at of [1, 2, 2, 2, 2, 3]) recordDisconnected(host, at).applyTo(database);
  const times: number[] = [];
  for (let from: ReturnType<typeof ask>['next'] = { until: 9, skip: 0 }; from !== null; ) {
    const { events, next } = ask({ from, most: 2 });
    times.push(...events.map(({ at }) => at));
    from = next;
  }
  expect(times).toEqual([3, 2, 2, 2, 2, 1]);
});

test('shows viewers which program ran, but not its arguments or output', () => {
  addCommand({ id: 'c', host, operator: 'ann', argv: ['mysql', '-phunter2'] }).applyTo(database);
  const fault = { code: 'command_failed', message: 'it failed', command: 'mysql -phunter2', lastLines: ['hunter2'] };
  endCommand('c', { exitCode: 1, signal: null, fault }).applyTo(database);
  expect(ask().events).toMatchObject([{ is: 'command', operator: 'ann', argv: ['mysql', '-phunter2'], exitCode: 1 }]);
  const seen = ask({}, 'view').events;
  expect(seen).toMatchObject([{ argv: ['mysql'], fault: { message: 'it failed' } }]);
  expect(JSON.stringify(seen)).not.toContain('hunter2');
});

test('filters by kind and time', () => {
  reportFacts('bookworm');
  reportFacts('trixie');
  recordDisconnected(host, Date.now()).applyTo(database);
  expect(ask({ kinds: ['link'] }).events.map(({ is }) => is)).toEqual(['link']);
  expect(ask({ since: Date.now() + 1_000 }).events).toEqual([]);
});
