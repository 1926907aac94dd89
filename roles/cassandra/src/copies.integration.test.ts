import { DATA, MAJOR, NODE, NODETOOL } from './paths.ts';
import { runAdmin, type StartedMember, startMember } from './testing/admin.ts';
import { replicas } from './testing/fake-cassandra.ts';

let member: StartedMember;
beforeEach(async () => {
  member = await startMember();
  member.cassandra.keyspaces.set('app', replicas(2));
  member.host.program('/usr/local/bin/sync', '');
  member.host.program(NODE, '');
});
afterEach(() => member[Symbol.dispose]());

const run = async (...args: readonly string[]) => (await runAdmin(member.host, ['copies', ...args])).status;
const due = () => [member.host.read(`${DATA}/repair-due`), member.host.read(`${DATA}/cleanup-due`)];

test('checks the replication factor of a keyspace', async () => {
  member.cassandra.keyspaces
    .set('app', replicas(3))
    .set('old', { class: 'org.apache.cassandra.locator.SimpleStrategy', replication_factor: '3' })
    .set('far', { ...replicas(3), dc2: '3' });
  expect(await run('replicated', 'app=3')).toBe(0);
  for (const other of ['app=2', 'old=3', 'far=3', 'new=3']) expect(await run('replicated', other)).toBe(1);
});

test('creates and alters keyspaces, but not during an upgrade', async () => {
  expect(await run('replicate', 'app=3', 'new=1')).toBe(0);
  member.host.program(MAJOR, 'exit 1');
  expect(await run('replicate', 'app=1')).toBe(1);
  expect(Object.fromEntries(member.cassandra.keyspaces)).toEqual({ app: replicas(3), new: replicas(1) });
});

describe('before the replication of a keyspace changes', () => {
  test('a member records that more replicas need a repair afterwards', async () => {
    expect([await run('ready-to-replicate', 'app=2', 'new=3'), await run('ready-to-replicate', 'app=3')]).toEqual([
      0, 1,
    ]);
    expect([await run('get-ready-to-replicate', 'app=3'), await run('ready-to-replicate', 'app=3')]).toEqual([0, 0]);
    expect([due(), member.host.told()]).toEqual([['app=3\n', ''], ['']]);
  });

  test('only a lower number takes replicas away', async () => {
    const results = ['app=1', 'app=2', 'app=3', 'new=1'].map((desired) => run('keeps-replicas', desired));
    expect(await Promise.all(results)).toEqual([1, 0, 0, 0]);
  });

  test('a member repairs first if replicas go away, and is not ready if that fails', async () => {
    member.host.says(NODETOOL, 'repair) exit 2 ;;');
    expect([await run('get-ready-to-replicate', 'app=1'), await run('ready-to-replicate', 'app=1')]).toEqual([1, 1]);
    member.host.says(NODETOOL);
    expect(await run('get-ready-to-replicate', 'app=1')).toBe(0);
    expect([due(), member.host.told().at(-1)]).toEqual([['app=1\n', 'app=1\n'], 'nodetool repair --full app']);
  });
});
