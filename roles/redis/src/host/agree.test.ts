import { at, type FakeCluster } from './testing/fake-cluster.ts';
import { FakeHost } from './testing/fake-host.ts';

const SUCCESS = { status: 0, stderr: '' };

describe('all sentinels converge', () => {
  test('even if departed members are still running', async () => {
    const host = new FakeHost(5);
    for (const { options } of host.cluster.sentinels) options.quorum = 3;
    expect((await host.run('agreed')).status).toBe(1);
    expect(await host.run('agree')).toMatchObject(SUCCESS);
    expect((await host.run('agreed')).status).toBe(0);
    expect(host.cluster.upstreams).toEqual([null, at(1), at(1), null, null]);
  });

  test('if a returning member replicates from a previous primary', async () => {
    const host = new FakeHost();
    host.cluster.server(3).upstream = at(2);
    for (const { replicas } of host.cluster.sentinels) replicas.delete(at(3));
    expect(await host.run('agree')).toMatchObject(SUCCESS);
    expect(host.cluster.upstreams).toEqual([null, at(1), at(1)]);
  });

  test('without a reset if they already agree', async () => {
    const host = new FakeHost();
    expect(await host.run('agree')).toMatchObject(SUCCESS);
    for (const sentinel of host.cluster.sentinels) expect(sentinel).toMatchObject({ resets: 0, hasPassword: true });
  });
});

test('gives up on a sentinel that never finds a member', async () => {
  expect(await new FakeHost(2).run('agree')).toMatchObject({
    status: 1,
    stderr: `the sentinel on ${at(1)} reports quorum, sentinels and replicas as '2 1 1', expected '2 2 2'`,
  });
});

describe('a replica that follows another replica, although all sentinels know it', () => {
  let host: FakeHost;
  beforeEach(() => {
    host = new FakeHost();
    host.cluster.server(3).upstream = at(2);
    for (const sentinel of host.cluster.sentinels) sentinel.isActive = false;
  });

  test('is detected and pointed at the primary', async () => {
    expect((await host.run('agreed')).status).toBe(1);
    expect(await host.run('agree')).toMatchObject(SUCCESS);
    expect(host.cluster.upstreams).toEqual([null, at(1), at(1)]);
  });

  const sentinels = (hosts: readonly number[], state: object) => (cluster: FakeCluster) => {
    for (const number of hosts) Object.assign(cluster.sentinel(number), state);
  };
  test.each([
    ['during a failover', sentinels([2], { failover: { dueAt: 0 } })],
    ['if a sentinel considers the primary down', sentinels([3], { considersPrimaryDown: true })],
    ['if the sentinels name different primaries', sentinels([3], { primary: at(2) })],
    ['if only a minority of the sentinels names a primary', sentinels([2, 3], { isRunning: false })],
    ['if the named primary is a replica', (cluster: FakeCluster) => cluster.server(1).reconfigure(at(2))],
  ])('is left alone %s', async (_, change) => {
    change(host.cluster);
    expect(await host.run('agree')).toMatchObject(SUCCESS);
    expect(host.cluster.server(3).upstream).toBe(at(2));
  });
});

test.each(['agreed', 'agree'] as const)('%s fails if no sentinel responds', async (task) => {
  const host = new FakeHost();
  for (const sentinel of host.cluster.sentinels) sentinel.isRunning = false;
  expect(await host.run(task)).toMatchObject({ status: 1, stderr: expect.stringContaining('no sentinel could be') });
});
