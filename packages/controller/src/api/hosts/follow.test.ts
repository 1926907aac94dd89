import type { Facts, FollowedHosts, HostId, HostName, Sha256 } from '@rolecall/protocol';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { putFacts } from '../../store/facts/facts.ts';
import { enrolHost, recordHostConnection, revokeHost } from '../../store/hosts/hosts.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { followHosts } from './follow.ts';
import type { HostParts } from './row.ts';

let database: Database;
let abortController: AbortController;
const linked = new Set<string>();
beforeEach(async () => {
  database = await openSqlite(':memory:');
  abortController = new AbortController();
  linked.clear();
  for (const name of ['db-1', 'db-2', 'web-1']) await enrol(name);
});
afterEach(async () => {
  abortController.abort();
  await database.close();
});

const enrol = async (name: string) =>
  commit(database, enrolHost(name as HostName, {}, { id: name as HostId, serial: name, notAfter: 7, sealingKey: '' }));

const reportFacts = async (name: string, codename: string) =>
  commit(database, putFacts(name as HostName, codename as Sha256, { os: { codename } } as unknown as Facts));

const follow = (where?: string, select: string[] = [], options = {}) => {
  const parts = {
    database,
    hub: { isLinked: (host: string) => linked.has(host) },
    notes: { of: () => [] },
    version: '1',
  } as unknown as HostParts;
  const input = { select, ...options, ...(where === undefined ? {} : { where }) };
  return followHosts(parts, input, abortController.signal, 1)[Symbol.asyncIterator]();
};

const summarize = (update: FollowedHosts | undefined): unknown =>
  update === undefined || !('hosts' in update)
    ? update?.is
    : [update.is, ...update.hosts.map((host) => (typeof host === 'string' ? host : host.name))];

const next = async (updates: AsyncIterator<FollowedHosts>) => summarize((await updates.next()).value);

test('sends all hosts once, and then only those that changed', async () => {
  const updates = follow();
  expect([await next(updates), await next(updates), await next(updates)]).toEqual([
    'begins',
    ['fit', 'db-1', 'db-2', 'web-1'],
    'whole',
  ]);
  linked.add('db-2');
  await commit(database, recordHostConnection('db-2' as HostName, '1', 'boot-1'));
  await enrol('db-3');
  expect(await next(updates)).toEqual(['fit', 'db-2', 'db-3']);
  await commit(database, revokeHost('db-3' as HostName));
  expect(await next(updates)).toEqual(['fit', 'db-3']);
});

test('reports hosts that stop matching as left, and hosts without facts as unknown', async () => {
  await reportFacts('db-1', 'bookworm');
  await reportFacts('db-2', 'trixie');
  const updates = follow('os.codename = bookworm', ['os.codename']);
  await next(updates);
  const { value } = await updates.next();
  expect(value).toMatchObject({ is: 'fit', hosts: [{ name: 'db-1', values: { 'os.codename': 'bookworm' } }] });
  expect(await next(updates)).toEqual(['unknown', 'web-1']);
  expect(await next(updates)).toBe('whole');
  await reportFacts('db-2', 'bookworm');
  expect(await next(updates)).toEqual(['fit', 'db-2']);
  await reportFacts('db-1', 'trixie');
  expect(await next(updates)).toEqual(['left', 'db-1']);
});

test('treats a package query as unknown for hosts that have not reported packages', async () => {
  const updates = follow('not package.openssl exists');
  await next(updates);
  expect(await next(updates)).toEqual(['unknown', 'db-1', 'db-2', 'web-1']);
});

test.each([
  ['os.codname = x', 'os.codname'],
  ['nowhere', 'unknown host nowhere'],
  ['cloud.region <', 'column'],
])('rejects an invalid expression: %s', async (where, message) => {
  await expect(follow(where).next()).rejects.toThrow(message);
});

test('sends a large fleet in slices, with each host once and in order', async () => {
  const names = Array.from({ length: 600 }, (_, index) => `app-${1000 + index}`);
  for (const name of names) await enrol(name);
  const updates = follow();
  const slices = [];
  for (let update = await next(updates); update !== 'whole'; update = await next(updates))
    if (Array.isArray(update)) slices.push(update.slice(1));
  expect(slices.length).toBeGreaterThan(1);
  expect(slices.flat()).toEqual([...names, 'db-1', 'db-2', 'web-1']);
});

test('adds the mentioned facts on request, and distinguishes unknown values from absent ones', async () => {
  await reportFacts('db-1', 'bookworm');
  const updates = follow('os.codename = bookworm', ['cloud.region', 'label.rack'], {
    withMentioned: true,
    withUnknown: true,
  });
  expect((await updates.next()).value).toEqual({ is: 'begins', mentioned: ['os.codename'] });
  expect((await updates.next()).value.hosts).toMatchObject([
    { values: { 'os.codename': 'bookworm', 'cloud.region': null, 'label.rack': null }, incomplete: ['cloud.region'] },
  ]);
});
