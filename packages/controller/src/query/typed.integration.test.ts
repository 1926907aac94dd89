import { spawnSync } from 'node:child_process';
import type { Json } from '@rolecall/protocol';
import * as fc from 'fast-check';
import { knownPaths } from '../store/fact-values/paths.ts';
import { type FactType, typeOf } from '../store/fact-values/types.ts';
import { evaluate } from './evaluate.ts';
import { QueryError } from './query-error.ts';
import { checkedQuery, nested } from './select.ts';

/** Evaluates `path CONDITION` for a host that has `value` at that path. */
function answer(path: string, value: Json, condition: string): boolean | undefined | 'refused' {
  try {
    return evaluate(checkedQuery(`${path} ${condition}`), () => nested(path, value as string));
  } catch (error) {
    if (error instanceof QueryError) return 'refused';
    throw error;
  }
}

const SSH = '1:9.2p1-2+deb12u3';
test.each<[string, Json, readonly string[], readonly string[]]>([
  [
    'package.ssh',
    SSH,
    ['< 9.8', '~ "9.2*"', '= 9.2p1', '= 9.2p1-2+deb12u3', `= ${SSH}`, '< 9.2p1-3'],
    ['>= 9.8', '< 0:9.8'],
  ],
  [
    'package.sudo',
    '1.9.13p3-1+deb12u1',
    ['<= 1.9.13p3', '= 1.9.13p3', 'in (1.8, v1.9.13p3)'],
    ['> 1.9.13p3', '!= 1.9.13p3'],
  ],
  ['package.zlib1g', '1:1.2.13.dfsg-1', ['< 1.3.1', '= 1.2.13', '= 1.2.13.dfsg'], ['> 1.2.13']],
  ['package.xz', '5.6.1+really5.4.5-1', ['< 5.6.0', '= 5.4.5', '>= 5.6.1-1'], ['= 5.6.1']],
  ['updates.packages.candidate', SSH, ['< 9.8'], ['< 9.1']],
  ['mem.total', 8 * 2 ** 30, ['< 64gb', '= 8g', '= 8Gi', '= "8 GiB"', '> 512m', '> 8GB'], ['> 64gb']],
  ['usage.uptimeMs', 86_400_000, ['> 30m', '= 1day', '< 2weeks'], ['> 2d']],
  ['net.interfaces.speed', 10_000, ['= 10G', '>= 1Gbit', '= 10000'], ['> 10gbps']],
  ['time.synchronised', true, ['= yes', '= True', '!= off', '= "true"'], ['= no']],
  ['ports.port', 8080, ['= "8080"', '~ 80*'], ['< 1024']],
  ['os.id', 'debian', ['= Debian', '~ Deb*'], ['= ubuntu']],
  ['os.architecture', 'amd64', ['= x86_64'], ['= aarch64']],
  [
    'certificates.expires',
    '2027-02-01T10:00:00Z',
    ['= 2027-02-01', '<= 2027-2-1', '= 2027-02', '> 2027-02-01T9:30'],
    ['> 2027-02-01'],
  ],
  ['certificates.names', '*.example.com', ['= *.example.com'], ['= www.example.com']],
  [
    'net.interfaces.addresses',
    '10.0.0.5/24',
    ['= 10.0.0.5', '= 10.0.0.0/8', '= 10.0.0.5/24'],
    ['= 10.0.0.50', '= fd00::/8'],
  ],
  ['net.address', 'fd00::1', ['= FD00:0::1'], ['= 10.0.0.0/8']],
  ['ports.unit', 'php8.2-fpm.service', ['= php8.2-fpm'], ['= php']],
  ['label.memory', '512MiB', ['< 2GiB'], ['> 1gb']],
  ['mem.total', 3e9, ['< 4 GB and *', 'in (1 GB, 3 GB)'], ['< 2.5 GiB']],
  [
    'certificates.expires',
    new Date(Date.now() + 10 * 86_400_000).toISOString(),
    ['< 30d', '> 9 days'],
    ['< 1w', '< 0d'],
  ],
  ['mounts.options', 'rw,noexec', ['= noexec', '= "noexec,rw"', 'in (ro, rw)'], ['= "noexec,nosuid"', '!= noexec']],
  ['kernel.commandLine', 'ro audit=1 quiet', ['= quiet', '= "audit=1"'], ['= audit']],
  ['local.raid.clean', true, ['= yes'], ['= no']],
])('%s = %j', (path, value, holding, failing) => {
  const answers = (conditions: readonly string[]) =>
    conditions.map((condition) => [condition, answer(path, value, condition)]);
  expect(answers(holding)).toEqual(holding.map((condition) => [condition, true]));
  expect(answers(failing)).toEqual(failing.map((condition) => [condition, false]));
});

test.each([
  ['db-1 and mem.total < 30d', 10, 'invalid value "30d" for mem.total: expected a size, such as 512MiB or 64GB'],
  ['cpu.count > 4GiB', 1, 'a number without a unit'],
  ['count(disks) > 1TB', 7, 'a number without a unit'],
  ['any(disks, size > big)', 12, 'for disks.size: expected a size'],
  ['memory < 4', 10, 'memory needs a unit'],
  ['mem > 4GiB', 1, 'mem is a group of facts'],
  ['package.nginx < latest', 1, 'expected a version'],
  ['package.nginx = 1.22*', 1, 'does not expand the pattern'],
  ['os.codename >= jammy', 1, 'cannot be compared with >='],
  ['os.version >= jammy', 1, 'expected a version'],
  ['certificates.expires = 30d', 1, 'expected a date'],
  ['certificates.expires < 30', 1, 'expected a date'],
  ['certificates.expires < 3m', 1, 'expected a date'],
  ['any(mounts, options ~ *discard*)', 13, 'do not report the mount option "discard"'],
  ['mounts.options != soft', 1, 'do not report the mount option'],
  ['label.speed > 100 Mbit', 19, 'found "Mbit"'],
  ['updates.lists < 30d', 1, 'expected a date'],
  ['db-1 and package.libc* exists', 10, 'cannot be a pattern'],
  ['certificates.expires < 2027-02-30', 1, 'expected a date'],
  ['ports.transport in (tcp, sctp)', 1, 'one of tcp, udp'],
  ['net.address = 10.0.0', 1, 'an address or a network'],
  ['linked=maybe,role=redis', 1, 'true or false'],
])('rejects %s at column %i', (query, column, problem) => {
  expect(() => checkedQuery(query)).toThrow(
    expect.objectContaining({ column, message: expect.stringContaining(problem) }),
  );
});

test('reads cpus as a fact, except in the short form of a label', () => {
  expect(checkedQuery('cpus = 2')).toMatchObject({ path: 'cpu.count' });
  expect(checkedQuery('cpus=2')).toMatchObject({ path: 'label.cpus' });
});

test('reads memory as a fact in a comparison of size, and as a label otherwise', () => {
  expect(checkedQuery('memory < 4 GB')).toMatchObject({ path: 'mem.total', value: { number: 4e9 } });
  expect(checkedQuery('memory=high')).toMatchObject({ path: 'label.memory' });
});

test('treats an incomparable local fact as unknown, even when negated', () => {
  expect(['< many', '!= many'].map((condition) => answer('local.place.rack', 12, condition))).toEqual([
    undefined,
    undefined,
  ]);
});

/** For each type, `SAMPLES` gives the nth value as a host reports it, followed by the ways to write it in a query. */
const day = (n: number) => new Date(Date.UTC(2027, 0, n)).toISOString().slice(0, 10);
const SAMPLES: Record<Exclude<FactType, 'group' | 'any'>, (n: number) => readonly [Json, ...string[]]> = {
  size: (n) => [n * 2 ** 30, `${n}GiB`, `${n}g`, `${n * 1024}mib`, `"${n} Gi"`],
  duration: (n) => [n * 3_600_000, `${n}h`, `${n * 60}min`, `${n}hours`],
  speed: (n) => [n * 1000, `${n}G`, `${n * 1000}`],
  number: (n) => [n, `${n}`, `"${n}"`],
  boolean: (n) => (n % 2 === 1 ? [true, 'true', 'yes'] : [false, 'false', 'No']),
  version: (n) => [`2:1.${n}-3+deb12u1`, `1.${n}`, `2:1.${n}`, `1.${n}-3+deb12u1`],
  release: (n) => [`6.${n}`, `6.${n}`],
  time: (n) => [`${day(n)}T10:00:00Z`, day(n)],
  address: (n) => [`10.0.0.${n}`, `10.0.0.${n}`],
  unit: (n) => [`app${n}.service`, `app${n}`, `app${n}.service`],
  keyword: (n) => [`word${n}`, `word${n}`, `Word${n}`],
  text: (n) => [`text-${n}`, `text-${n}`],
};
const OPERATORS: Record<string, (a: number, b: number) => boolean> = {
  '=': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '~': (a, b) => a === b,
  in: (a, b) => a === b,
};

const rank = fc.integer({ min: 1, max: 12 });
const cases = [...knownPaths, 'package.openssl'].flatMap((path) =>
  Object.keys(OPERATORS).map((how) => [path, how] as const),
);

test('evaluates or rejects every operator on every fact, and accepts every spelling with =', async () => {
  for (const [path, how] of cases) {
    const type = typeOf(path);
    await fc.assert(
      fc.property(rank, rank, fc.nat(), (a, b, form) => {
        if (type === 'group' || type === 'any')
          return expect(answer(path, 1, how === 'in' ? 'in (1)' : `${how} 1`)).toBe('refused');
        const [[value], [, ...forms]] = [SAMPLES[type](a), SAMPLES[type](b)];
        // A glob must match the full text.
        const typed =
          how === '~' && (type === 'time' || type === 'unit') ? SAMPLES[type](b)[0] : forms[form % forms.length];
        const got = answer(path, value, how === 'in' ? `in (${typed})` : `${how} ${typed}`);
        const hasChoices = /transport|engine|password|^mounts.options$/.test(path);
        if (got === 'refused' && (how !== '=' || hasChoices)) return;
        const [x, y] = type === 'boolean' ? [a % 2, b % 2] : [a, b];
        expect([path, how, typed, got]).toEqual([path, how, typed, OPERATORS[how]?.(x, y)]);
      }),
      { numRuns: 12 },
    );
  }
});

test('rejects a value of the wrong type for every strictly typed fact', () => {
  const strict = [...knownPaths].filter((path) =>
    ['size', 'duration', 'speed', 'number', 'boolean', 'time'].includes(typeOf(path)),
  );
  expect(strict.length).toBeGreaterThan(30);
  for (const path of strict) {
    const foreign = ['banana', '1.2.3', typeOf(path) === 'size' ? '3d' : '3GiB'];
    expect([path, ...foreign.map((text) => answer(path, 1, `= ${text}`))]).toEqual([
      path,
      'refused',
      'refused',
      'refused',
    ]);
  }
});

test('orders full versions as dpkg does', () => {
  const versions = [SSH, '1:9.2p1-2', '1:9.2p1-2~bpo1', '2:1.0-1', '1:1.2.13.dfsg-1', '1:9.10-1'];
  for (const [a, b] of versions.flatMap((version) => versions.map((other) => [version, other] as const))) {
    const isLess = spawnSync('dpkg', ['--compare-versions', a, 'lt', b]).status === 0;
    expect([a, b, answer('package.x', a, `< ${b}`)]).toEqual([a, b, isLess]);
  }
});
