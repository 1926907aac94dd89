import { installModule } from '../harness/redis-builds.ts';
import { type Subject, WITHOUT_ROLE } from './row.ts';

const redis = (more = ''): string => `{ password: secret('redis', { generate: 32 }), metrics: false, ${more} }`;
const ASK = '/usr/local/lib/rolecall/redis-member ask server';
const HAS_ORDER = { probe: `${ASK} get order`, expected: '7' };
const CONFIG = '/etc/redis/redis.conf';
const DATA = '/var/lib/redis';
const MODULE = '/usr/lib/redis/tally.so';
const WITHOUT_MODULES = redis('settings: { loadmodule: [] }');

export const REDIS: Subject = {
  name: 'redis',
  role: 'redis',
  packages: ['redis-server'],
  cached: ['redis-sentinel'],
  prepare: (host) => installModule(host, MODULE),
  rows: [
    {
      advice: "move Valkey's data away, and move, correct and remove a loadmodule line before a take-over",
      provoke: `mount -t tmpfs -o size=2200m,mode=750,uid=redis,gid=redis disk ${DATA}
        echo 'loadmodule ../../..${MODULE} 5' >/etc/redis/modules.conf; echo 'include /etc/redis/modules.conf' >>${CONFIG}
        systemctl start redis-server; redis-cli set order 7; mkdir -p /var/lib/valkey/appendonlydir`,
      site: redis(),
      says: "set engine: 'valkey' to take it over, or move it elsewhere",
      follow: 'mv /var/lib/valkey /srv',
      next: [
        {
          says: `move those loadmodule lines to ${CONFIG}`,
          follow: `cat /etc/redis/modules.conf >>${CONFIG}; : >/etc/redis/modules.conf`,
        },
        {
          says: `use its absolute path in ${CONFIG}`,
          follow: `sed -i 's|^loadmodule ../../..|loadmodule |' ${CONFIG}`,
          corrected: WITHOUT_MODULES,
        },
        {
          says: `or remove the lines from ${CONFIG} and restart redis-server`,
          follow: `sed -i /^loadmodule/d ${CONFIG}; systemctl restart redis-server`,
        },
      ],
      probe: `${ASK} module list | grep tally || ${HAS_ORDER.probe}`,
      expected: '7',
    },
    {
      advice: 'remove alsoAccept before a rotation',
      site: redis("alsoAccept: secret('previous', { generate: 32 })"),
      command: () => ['secrets', 'rotate', 'redis', '-y'],
      says: 'Run "controller secrets rotate redis --abort", and then remove it and apply',
      follow: ({ apply, controller }) =>
        controller('secrets', 'rotate', 'redis', '--abort', '-y').then(() => apply(redis())),
      ...HAS_ORDER,
    },
    {
      advice: 'choose between a dump and an append-only file',
      applied: WITHOUT_ROLE,
      provoke: `systemctl stop redis-server; sed -i '/^appendonly/d; /belong to Rolecall/d' ${CONFIG}; echo 'appendonly no' >>${CONFIG}; rm -f ${DATA}/dump.rdb
        find ${DATA} -type f -exec touch -d '1 hour ago' {} +; systemctl start redis-server; redis-cli set order 8; redis-cli save`,
      site: redis(),
      says: `Run systemctl stop redis-server, move either ${DATA}/dump.rdb or`,
      follow: `systemctl stop redis-server; mv ${DATA}/dump.rdb /srv`,
      ...HAS_ORDER,
    },
    {
      advice: 'free some space before a restore',
      provoke: async ({ apply, controller, run }) => {
        await run(`head -c 2M /dev/urandom | ${ASK} -x set large`);
        await controller('backup', 'redis', '-y');
        await run(`${ASK} set order 8`);
        await apply(WITHOUT_ROLE);
        await run(
          `systemctl disable --now redis-server; fallocate -l $(($(df -k --output=avail ${DATA} | tail -n 1) - 3072))K ${DATA}/filler`,
        );
      },
      site: redis(),
      command: (_, site) => ['restore', 'redis', '--from', 'redis.rdb', '--site', site, '-y'],
      isUnapplied: true,
      says: 'free some space',
      follow: `rm ${DATA}/filler`,
      ...HAS_ORDER,
    },
  ],
};
