import type { Facts, FollowedHosts, HostId, HostName, Sha256 } from '@rolecall/protocol';
import { Database } from '../store/database.ts';
import { putFacts } from '../store/facts.ts';
import { enrolHost, noteLink, revokeHost } from '../store/hosts.ts';
import { followHosts } from './follow.ts';
import type { HostParts } from './row.ts';

let database: Database;
let over: AbortController;
const linked = new Set<string>();
beforeEach(() => {
  database = new Database(':memory:');
  over = new AbortController();
  linked.clear();
  for (const name of ['db-1', 'db-2', 'web-1']) enrol(name);
});
afterEach(() => {
  over.abort();
  database.close();
});

const enrol = (name: string) =>
  enrolHost(database, name as HostName, {}, { id: name as HostId, serial: name, notAfter: 7, sealingKey: '' });

const say = (name: string, codename: string) =>
  putFacts(database, name as HostName, codename as Sha256, { os: { codename } } as unknown as Facts);

const follow = (where?: string, select: string[] = []) => {
  const parts = {
    database,
    hub: { isLinked: (host: string) => linked.has(host) },
    notes: { of: () => [] },
    version: '1',
  } as unknown as HostParts;
  const asked = { select, ...(where === undefined ? {} : { where }) };
  return followHosts(parts, asked, over.signal, 1)[Symbol.asyncIterator]();
};

const inShort = (piece: FollowedHosts | undefined): unknown =>
  piece === undefined || !('hosts' in piece)
    ? piece?.is
    : [piece.is, ...piece.hosts.map((host) => (typeof host === 'string' ? host : host.name))];

const next = async (pieces: AsyncIterator<FollowedHosts>) => inShort((await pieces.next()).value);

test('all hosts are told once, and later only those that changed', async () => {
  const pieces = follow();
  expect([await next(pieces), await next(pieces), await next(pieces)]).toEqual([
    'begins',
    ['fit', 'db-1', 'db-2', 'web-1'],
    'whole',
  ]);
  linked.add('db-2');
  noteLink(database, 'db-2' as HostName, '1', 'boot-1');
  enrol('db-3');
  expect(await next(pieces)).toEqual(['fit', 'db-2', 'db-3']);
  revokeHost(database, 'db-3' as HostName);
  expect(await next(pieces)).toEqual(['fit', 'db-3']);
});

test('a host leaves the answer when it does not fit any longer, and of one that has not said nobody knows', async () => {
  say('db-1', 'bookworm');
  say('db-2', 'trixie');
  const pieces = follow('os.codename = bookworm', ['os.codename']);
  await next(pieces);
  const { value } = await pieces.next();
  expect(value).toMatchObject({ is: 'fit', hosts: [{ name: 'db-1', values: { 'os.codename': 'bookworm' } }] });
  expect(await next(pieces)).toEqual(['unknown', 'web-1']);
  expect(await next(pieces)).toBe('whole');
  say('db-2', 'bookworm');
  expect(await next(pieces)).toEqual(['fit', 'db-2']);
  say('db-1', 'trixie');
  expect(await next(pieces)).toEqual(['left', 'db-1']);
});

test('hosts that never said what is installed are neither among those that have a package nor among those that lack it', async () => {
  const pieces = follow('not package.openssl exists');
  await next(pieces);
  expect(await next(pieces)).toEqual(['unknown', 'db-1', 'db-2', 'web-1']);
});

test.each([
  ['os.codname = x', 'os.codname'],
  ['nowhere', 'no host is called nowhere'],
  ['mem.total <', 'column'],
])('an expression that makes no sense is refused: %s', async (where, message) => {
  await expect(follow(where).next()).rejects.toThrow(message);
});
