import { succeed } from '../../harness/commands.ts';
import { redisClient } from '../../harness/redis-client.ts';
import { ask, isCopyWatched, LOGIN, restartCopies, SENTINEL, SERVER, slowCopies } from '../../harness/redis-direct.ts';
import { type Subject, siteText } from '../subject.ts';

export const subject: Subject = {
  use: 'redis',
  procedures: ['grow', 'shrink', 'replace', 'move', 'setting', 'rollback', 'restore'],
  trials: 12,
  scenarios: {
    'stalled-first-copy': {
      procedure: 'grow',
      fault: 'stall',
      sizes: [1, 3],
      victim: 'h1',
      before: ({ fleet }) => slowCopies(fleet.host('h1').address, 600),
      after: ({ fleet }) => restartCopies(fleet.host('h1')),
      isDue: ({ fleet }) => isCopyWatched(fleet.host('h1').address),
    },
  },
  sizes: [3, 5],
  unit: 'redis-server.service',
  dataDisk: '/var/lib/redis',
  cachedPackages: ['redis-server', 'redis-sentinel'],
  prepare: (fleet) => succeed(fleet, ['secrets', 'set', 'redis/password'], { input: LOGIN.password }),
  site: ({ members, isChanged }) =>
    siteText(
      members,
      "import { redis } from '@rolecall/redis';",
      `redis.on(members, { password: secret('redis/password'), metrics: false, maxClients: ${isChanged ? 5000 : 4000} });`,
    ),
  commands: { restore: ({ site }) => ['restore', 'redis', '--from', 'redis.rdb', '--site', site] },
  connect: (cluster) =>
    redisClient(() => cluster.hosts.map(({ address }) => address), {
      ...LOGIN,
      replicas: () => (cluster.shape.members.length > 1 ? 1 : 0),
    }),
  async health({ fleet, shape: { members } }) {
    const addresses = members.map((name) => fleet.host(name).address);
    const replication = await Promise.all(addresses.map((address) => ask(address, SERVER, 'INFO', 'replication')));
    const sentinels = await Promise.all(addresses.map((address) => ask(address, SENTINEL, 'INFO', 'sentinel')));
    const primaries = replication.filter((info) => info.includes('role:master'));
    const counts = `slaves=${members.length - 1},sentinels=${members.length}`;
    const isHealthy =
      primaries.length === 1 &&
      (primaries[0]?.match(/state=online/g) ?? []).length === members.length - 1 &&
      replication.every((info) => !/^slave_priority:0/m.test(info)) &&
      sentinels.every((info) => info.includes('status=ok') && info.includes(counts));
    return isHealthy || [...replication, ...sentinels].join('\n');
  },
};
