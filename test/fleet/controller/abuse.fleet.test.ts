import { kinds } from '@rolecall/resources';
import { shardOf } from '../../runner/select-long.ts';
import { install } from '../harness/install.ts';
import type { Programs } from '../kinds/kinds.entry.ts';
import { KindsHost, REPEAT_MS } from '../kinds/kinds-host.ts';
import { ATTACKS, type Attack, program } from './attacks/attacker.ts';
import { TARGETS, type Target } from './attacks/targets.ts';

/** Rounds per attack: a few by default, and a thousand in `npm run test:long`. */
const ROUNDS = Number(process.env.ABUSE_ROUNDS ?? 8);
const IS_LONG = process.env.ABUSE_ROUNDS !== undefined;
/** Minimum number of operations per round. See `repeat`, which reads, writes, captures, restores and removes. */
const OPERATIONS_PER_ROUND = 4;

const PACKAGES = ['nftables', 'sudo', 'cron', 'logrotate', 'locales'];

let kindsHost: KindsHost;
beforeAll(async () => {
  kindsHost = await KindsHost.boot('abuse-1', PACKAGES);
  await install(kindsHost.host, PACKAGES);
  // Stub out slow programs that write elsewhere. They don't affect where our files end up.
  for (const program of ['/usr/bin/podman', '/usr/sbin/locale-gen', '/usr/bin/apt-get'])
    await kindsHost.host.writeFile(program, '#!/bin/sh\nexit 0\n', '755');
  await kindsHost.sh('useradd -m mallory');
  await kindsHost.sh('mkdir /root/kept; cp -a /etc/hosts /etc/hostname /etc/localtime /etc/locale.gen /root/kept');
}, 600_000);
afterAll(() => kindsHost?.lab.remove());

/**
 * Returns a script that creates the victim files. Anyone can list their directories and so link to them, but only root
 * can read them.
 */
const victims = ({
  name,
}: Target): string => `rm -rf /etc/victim /etc/victim-folder; mkdir -p /etc/victim '/etc/victim-folder/${name}'
for f in '/etc/victim/${name}' /etc/victim/other '/etc/victim-folder/${name}/precious'; do echo precious-5e1 >"$f"; chmod 600 "$f"; done`;

const place = ({ folder, above, setUp = '' }: Target): string => {
  const parent = folder.slice(0, folder.lastIndexOf('/'));
  const own = above
    ? `rm -rf ${folder} ${parent}/vault ${parent}/aside; install -d -o mallory -g mallory ${parent} ${folder}`
    : `mkdir -p ${folder}; chown mallory ${folder}`;
  return `${own}; ${setUp}`;
};

const clear = ({ folder, above, name }: Target): string =>
  above
    ? `rm -rf /srv/m /dev/shm/m /home/mallory/.ssh /home/mallory/vault /home/mallory/aside`
    : `chown root: ${folder}; cd ${folder} && rm -rf '${name}' .other secret-file secret-folder; cp -a /root/kept/* /etc`;

/** Snapshots everything that must not change: contents, owners, modes, times, inodes and mounts. */
const snapshot = (): Promise<string> =>
  kindsHost.sh(
    'find /etc/victim /etc/victim-folder -printf "%p %U %G %m %T@ %i\n"; find /etc/victim* -type f -exec cat {} +; cut -d" " -f5 /proc/self/mountinfo | grep -E "victim|/m/"; getent passwd victoria',
  );

/** Lists copies of root-only content that another user could read. */
const leaks = (): Promise<string> =>
  kindsHost.sh(
    'find /srv /home /dev/shm /etc -xdev -type f \\( ! -user root -o -perm /077 \\) -exec grep -ls precious-5e1 {} + ; cat /run/attack/harm 2>/dev/null',
  );

async function attack(target: Target, how: readonly Attack[]): Promise<void> {
  await kindsHost.host.writeFile('/opt/attack.py', program(how, target.folder, target.name));
  await kindsHost.sh(`rm -rf /run/attack; mkdir /run/attack; ${victims(target)}; ${place(target)}`);
  await kindsHost.sh('systemd-run -q --collect --unit=attack python3 /opt/attack.py');
  await kindsHost.until('test -e /run/attack/ready');
}

let attacked: Target | undefined;
afterEach(async () => {
  await kindsHost.sh(`systemctl kill -s KILL attack; sleep 0.1; ${attacked === undefined ? '' : clear(attacked)}`);
});

/** Returns the attacks that mallory can mount against a target. */
const attacksFor = ({ above, without = [] }: Target): readonly Attack[] =>
  (Object.keys(ATTACKS) as Attack[]).filter(
    (how) => !without.includes(how) && (above || ATTACKS[how].needs === 'folder'),
  );

const targets = Object.entries(TARGETS).flatMap(([kind, attacked]) =>
  'spared' in attacked
    ? []
    : Object.entries(attacked.ways).map(([way, target]) => [`${kind} ${way}`.trim(), target] as const),
);

interface Case {
  readonly what: string;
  readonly swapped: string;
  readonly target: Target;
  readonly how: readonly Attack[];
  readonly rounds: number;
  readonly programs: Programs;
}

/**
 * Builds a target's test cases. A normal run combines all attacks in one case, and a long run tests each separately.
 * Slow targets go through systemd in only a tenth of the rounds, but their file operations run in every round.
 */
function casesOf(what: string, target: Target): readonly Case[] {
  const isSlow = target.slow === true;
  const all = attacksFor(target);
  const perAttack = (programs: Programs): readonly Case[] =>
    all.map((swapped) => ({ what, swapped, target, how: [swapped], rounds: ROUNDS, programs }));
  const rounds = isSlow ? Math.ceil(ROUNDS / 10) : ROUNDS;
  const swapped = 'what can be swapped';
  const inTurn = (programs: Programs): Case => ({ what, swapped, target, how: all, rounds, programs });
  if (!IS_LONG) return [inTurn('in units')];
  return isSlow ? [inTurn('directly'), ...perAttack('directly, for files alone')] : perAttack('directly');
}

const cases = shardOf(targets, process.env.ABUSE_SHARD).flatMap(([what, target]) => casesOf(what, target));

test('every kind is either attacked or exempted with a reason', () => {
  expect(Object.keys(TARGETS).sort()).toEqual(Object.keys(kinds).sort());
});

/** Logs progress during the long run, in which one case can take many minutes. */
const logProgress = (line: string): void => void (IS_LONG && process.stderr.write(`${line}\n`));

test.each(cases)(
  '$what neither changes nor exposes other files while its user swaps $swapped',
  async ({ what, swapped, target, how, rounds, programs }) => {
    attacked = target;
    const startedAt = performance.now();
    await attack(target, how);
    const before = await snapshot();
    const counts = await kindsHost.repeat(target.wanted, { rounds, turns: ROUNDS, programs });
    expect(await kindsHost.sh('systemctl is-active attack')).toBe('active');
    expect(Object.values(counts).reduce((sum, count) => sum + count, 0)).toBeGreaterThanOrEqual(
      rounds * OPERATIONS_PER_ROUND,
    );
    await kindsHost.sh('touch /run/attack/stop');
    await kindsHost.until('! systemctl -q is-active attack');
    expect({ victims: await snapshot(), leaks: await leaks() }).toEqual({ victims: before, leaks: '' });
    expect(await kindsHost.sh(`cat ${target.folder}/.other`)).toMatch(/^(kept)?$/);
    const turns = await kindsHost.sh('cat /run/attack/turns');
    const seconds = Math.round((performance.now() - startedAt) / 1000);
    logProgress(`${what}, while its user swaps ${swapped}: ${turns} turns in ${seconds} s, ${JSON.stringify(counts)}`);
  },
  REPEAT_MS,
);
