import { params } from '../../../../roles/redis/src/params.ts';
import { siteText } from '../../faults/subject.ts';
import { succeed } from '../../harness/commands.ts';
import { out } from '../../harness/fleet.ts';
import { type Login, redisConnection } from '../../harness/redis/connection.ts';
import { ask, LOGIN, SENTINEL, SERVER } from '../../harness/redis/direct.ts';
import { code, inBatch } from '../params.ts';
import type { Observation, Server, Subject } from '../subject.ts';

const PASSWORDS = { password: LOGIN.password, one: 'first-other-password', two: 'second-other-password' };
const secret = (name: keyof typeof PASSWORDS) => code(`secret('redis/${name}')`);

const [server, access, withoutRestart] = [
  inBatch('the server'),
  inBatch('users and Sentinel'),
  inBatch('backups and metrics'),
];

const SETTINGS = {
  timeout: ['300', '600'],
  'tcp-keepalive': ['60', '120'],
  loglevel: ['WARNING', 'verbose'],
  hz: ['20', '15'],
  'notify-keyspace-events': ['Ex', 'KEA'],
  'client-output-buffer-limit pubsub': ['64mb 16mb 90', '1GB 512m 30'],
  'auto-aof-rewrite-min-size': ['128mb', '4GB'],
  'lazyfree-lazy-eviction': ['no', 'yes'],
  'replica-priority': ['50', '70'],
  unixsocket: ['/run/redis/a.sock', '/run/redis/b.sock'],
};

const BY_HAND = `apt-get install -y -q redis-server
printf '%s\\n' 'bind 0.0.0.0' 'requirepass ${LOGIN.password}' 'timeout 45' 'maxmemory 100mb' 'save 60 1' >>/etc/redis/redis.conf
systemctl restart redis-server`;

async function table(address: string, port: number, ...command: readonly string[]): Promise<Observation> {
  using connection = await redisConnection(address, port, LOGIN, 10_000);
  const words = (await connection.ask(...command)) as readonly string[];
  return Object.fromEntries(words.flatMap((name, index) => (index % 2 === 0 ? [[name, `${words[index + 1]}`]] : [])));
}

async function findPrimary(address: string, login: Login): Promise<string> {
  using connection = await redisConnection(address, SENTINEL, login, 10_000);
  return String(await connection.ask('SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'main'));
}

/** The order of a user's rules differs between processes. */
const usersAt = async (address: string, port: number): Promise<string> =>
  (await ask(address, port, 'ACL', 'LIST')).replace(/[^,]+/g, (user) => user.split(' ').sort().join(' '));

async function observe({ host }: Server): Promise<Observation> {
  const primary = await table(host.address, SENTINEL, 'SENTINEL', 'MASTER', 'main');
  return {
    ...(await table(host.address, SERVER, 'CONFIG', 'GET', '*')),
    downAfter: `${primary['down-after-milliseconds']}`,
    failoverTimeout: `${primary['failover-timeout']}`,
    users: await usersAt(host.address, SERVER),
    sentinelUsers: await usersAt(host.address, SENTINEL),
    discovery: await findPrimary(host.address, { user: 'app', password: PASSWORDS.one }).catch(String),
    calendar: (await out(host, 'systemctl', 'show', '-P', 'TimersCalendar', 'redis-backup.timer')).replace(/;.*/s, ''),
    keep: await out(host, 'grep', '^keep=', '/usr/local/sbin/rolecall-copies-redis'),
    exporter:
      (await host.exec(['curl', '-s', 'http://127.0.0.1:9121/metrics'])).stdout.match(/^redis_up .*/m)?.[0] ?? 'none',
  };
}

export const subject: Subject = {
  schema: params,
  required: { password: secret('password') },
  transitions: {
    maxMemory: { ...server('300MiB', '400MiB', 'maxmemory'), kept: /keep their current value \(400 MiB\)/ },
    maxMemoryPolicy: server('volatile-lru', 'allkeys-lfu', 'maxmemory-policy'),
    fsync: server('everysec', 'always', 'appendfsync'),
    snapshots: server('900 1 300 10', '', 'save'),
    backlog: server('8MiB', '16MiB', 'repl-backlog-size'),
    maxClients: server(500, 2_000, 'maxclients'),
    ...Object.fromEntries(
      Object.entries(SETTINGS).map(([key, [a, b]]) => [`settings/${key}`, server(a, b, key.replace(/ .*/, ''))]),
    ),
    alsoAccept: access(secret('one'), secret('two'), 'users', 'sentinelUsers'),
    users: access(
      [{ name: 'app', password: secret('one'), may: '~app:* +@read' }],
      [
        { name: 'app', password: secret('two'), may: '~* +@all -flushall' },
        { name: 'worker', password: secret('one'), alsoAccept: secret('two'), may: '&jobs +@pubsub' },
      ],
      'discovery',
    ),
    'sentinel/downAfterMs': access(8_000, 30_000, 'downAfter'),
    'sentinel/failoverTimeoutMs': access(90_000, 180_000, 'failoverTimeout'),
    'backups/calendar': withoutRestart('monthly', 'weekly', 'calendar'),
    'backups/keep': withoutRestart(2, 3, 'keep'),
    metrics: withoutRestart(true, false, 'exporter'),
  },
  refusals: {
    engine: { a: 'redis', b: 'valkey', message: /valkey/i },
    port: { a: SERVER, b: 6380, message: /cannot change port/ },
    'sentinel/port': { a: SENTINEL, b: 26_380, message: /cannot change sentinel port/ },
    tls: { a: false, b: true, message: /cannot change tls/ },
    'settings/databases': { a: '32', b: '20', message: /set it to at least 32/ },
  },
  reasons: {
    password: 'The client here has a fixed password. redis/changes.long.test.ts covers it.',
    minReplicas: 'A single server allows only 0.',
    'sentinel/quorum': 'A single sentinel allows only 1.',
  },
  freeForm: 'settings',
  pairs: [
    ['maxMemory', 'maxMemoryPolicy'],
    ['fsync', 'snapshots'],
    ['users', 'alsoAccept'],
    ['maxClients', 'metrics'],
    ['sentinel/downAfterMs', 'settings/replica-priority'],
  ],
  scenarios: {
    async 'shows a value from CONFIG SET in the next plan'({ host, site, controller }) {
      const { hz = '' } = await table(host.address, SERVER, 'CONFIG', 'GET', 'hz');
      await ask(host.address, SERVER, 'CONFIG', 'SET', 'hz', '33');
      const plan = await controller('plan', site);
      await ask(host.address, SERVER, 'CONFIG', 'SET', 'hz', hz);
      expect(plan).toMatch(/hz.*is not in effect.*33/);
    },
    async 'undoes a setting that stops the server from starting'({ host, applyWith }) {
      // The trial server does not use the log file, so only the real restart fails.
      const { exitCode, output } = await applyWith({ 'settings/logfile': '/missing/redis.log' });
      expect(output).toContain("Can't open the log file");
      expect(exitCode).toBe(4);
      expect(await ask(host.address, SERVER, 'CONFIG', 'GET', 'logfile')).toContain('/var/log/redis/');
    },
  },
  cachedPackages: ['redis-server', 'redis-sentinel', 'prometheus-redis-exporter'],
  async prepare(fleet) {
    for (const [name, input] of Object.entries(PASSWORDS))
      await succeed(fleet, ['secrets', 'set', `redis/${name}`], { input });
  },
  site: (source) => siteText(['h1'], "import { redis } from '@rolecall/redis';", `redis.on(members, ${source});`),
  installByHand: ({ host }) => out(host, 'sh', '-ec', BY_HAND),
  observe,
  write: ({ host }, item) => ask(host.address, SERVER, 'SADD', 'items', `${item}`),
  read: async ({ host }) => (await ask(host.address, SERVER, 'SMEMBERS', 'items')).split(',').map(Number),
};
