import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { defineSite } from '@rolecall/roles';
import { evaluate } from '@rolecall/roles/testing';
import { java } from './role.ts';

const call = evaluate(
  defineSite({ name: 'test', hosts: { 'app-1': {} }, use: () => void java.on(['app-1'], { version: 17 }) }),
);
const os = { id: 'debian', name: '', version: '12', codename: '', architecture: 'arm64', machineId: '' };
const release = { version: '21.0.5+11', sha256: 'a'.repeat(64) };

interface Declared {
  readonly kind: string;
  readonly key: string;
  readonly params: { readonly target?: string; readonly argv?: readonly string[]; readonly strip?: number };
}
function resources(given: Record<string, unknown>, facts: Record<string, unknown> = { os }): readonly Declared[] {
  const peers = [{ name: 'app-1', address: '10.0.0.1', labels: {}, facts }];
  const params = call({ call: 'params', use: 'java', params: given }) as Record<string, never>;
  const context = { use: 'java', params, peers, record: null, decided: {} };
  return call({ call: 'resources', ...context, host: 'app-1' }) as unknown as readonly Declared[];
}

describe('java role', () => {
  test.each([
    [
      'the distribution package',
      { version: 17 },
      'package:openjdk-17-jre-headless',
      '/usr/lib/jvm/java-17-openjdk-arm64',
    ],
    ['another package', { version: 11, package: { name: 'jre', home: '/usr/jre' } }, 'package:jre', '/usr/jre'],
    ['a release from the artifact store', { version: 21, release }, 'artifact:/opt/jre-21', '/opt/jre-21/current'],
  ])('installs %s and links the home directory to it', (_, given, expectedId, target) => {
    const [installer, symlink] = resources(given);
    expect(`${installer?.kind}:${installer?.key}`).toBe(expectedId);
    expect([symlink?.key, symlink?.params.target]).toEqual([`/opt/java-${given.version}`, target]);
  });

  test('rejects two sources, and requires a package if the OS is unknown', () => {
    expect(() => resources({ release, package: { name: 'jre', home: '/usr/jre' } })).toThrow(
      '`package` or `release`, not both',
    );
    expect(() => resources({}, { os: { unknown: 'no /etc/os-release' } })).toThrow(/platform of app-1: set package/);
  });

  test.each([
    ['13', { version: 17 }, true],
    ['12', { version: 8 }, true],
    ['12', { version: 21 }, true],
    ['13', { version: 21 }, false],
    ['13', { version: 17, release }, false],
    ['13', { version: 17, package: { name: 'jre', home: '/usr/jre' } }, false],
  ])('on Debian %s with %j, requires proof that the package exists: %s', (version, given, expected) => {
    const [first] = resources(given, { os: { ...os, version } });
    expect(first?.kind === 'assert').toBe(expected);
  });

  test('names the versions that the distribution has, and how to get another', () => {
    const [first] = resources({ version: 17 }, { os: { ...os, version: '13' } });
    expect(JSON.stringify(first)).toMatch(
      /debian 13 has Java 21 and 25, but not 17\..*release: { version: '17.0.17\+10' }/,
    );
  });

  test('outputs the home directory without needing host facts', () => {
    const params = call({ call: 'params', use: 'java', params: {} }) as Record<string, never>;
    const context = {
      use: 'java',
      params,
      peers: [{ name: 'app-1', address: '10.0.0.1', labels: {}, facts: {} }],
      record: null,
      decided: {},
    };
    expect(call({ call: 'clusterOutputs', ...context })).toEqual({ home: '/opt/java-17', version: 17 });
  });

  test.each([
    ['openjdk version "17.0.13" 2024-10-15', 17, 0],
    ['openjdk version "1.8.0_432"', 8, 0],
    ['java version "21" 2023-09-19 LTS', 21, 0],
    ['openjdk version "11.0.25" 2024-10-15', 17, 1],
    ['no Java at all', 17, 1],
  ])('checks the output %s against version %i', (output, version, exitCode) => {
    const home = mkdtempSync(join(tmpdir(), 'java-'));
    try {
      mkdirSync(join(home, 'bin'));
      writeFileSync(join(home, 'bin/java'), `#!/bin/sh\necho '${output}' >&2\n`, { mode: 0o755 });
      const argv = resources({ version }).at(-2)?.params.argv ?? [];
      const [program = '', ...args] = argv.map((word) => (word === `/opt/java-${version}` ? home : word));
      expect(spawnSync(program, args).status).toBe(exitCode);
    } finally {
      rmSync(home, { recursive: true, force: true });
    }
  });
});

test('names the processes that still run on another release', () => {
  expect(resources({ version: 21, release }).at(-1)?.kind).toBe('liveSettings');
  const releases = mkdtempSync(join(tmpdir(), 'java-'));
  for (const version of ['1', '2']) execFileSync('install', ['-D', '/bin/sh', join(releases, version, 'java')]);
  const program = spawn(join(releases, '1/java'));
  const printWith = (current: string): string => {
    execFileSync('ln', ['-sfn', current, join(releases, 'current')]);
    return execFileSync('sh', [join(import.meta.dirname, 'print-release.sh'), 'archive', `${releases}/current`], {
      encoding: 'utf8',
      stdio: 'pipe',
      env: { PATH: `${releases}:${process.env.PATH}` },
    });
  };
  // This machine may run other users' Java processes.
  const stubReadlink = (error: string): void => {
    const script = `#!/bin/sh\n[ "$1" = -v ] || exec /bin/readlink "$@"\necho '${error}' >&2\n`;
    writeFileSync(join(releases, 'readlink'), script, { mode: 0o755 });
  };
  try {
    stubReadlink('');
    expect(printWith('1')).toBe('release\tcurrent\n');
    expect(printWith('2')).toBe(`release\tanother\ta restart of these processes: ${program.pid}\n`);
    stubReadlink('Permission denied');
    expect(() => printWith('1')).toThrow(/cannot read \/proc\/\d+\/exe/);
  } finally {
    program.kill();
    rmSync(releases, { recursive: true });
  }
});

test.each([
  ['java-17-openjdk-amd64', 'java-17-openjdk-amd64'],
  ['java-17-openjdk-17.0.1.el9', 'java-17-openjdk-17.0.2.el9'],
])('names the processes that still run after a package replaces %s with %s', (before, after) => {
  expect(resources({ version: 17 }).at(-1)?.kind).toBe('liveSettings');
  const root = mkdtempSync(join(tmpdir(), 'java-'));
  const install = (home: string) => execFileSync('install', ['-D', '/bin/sh', join(root, home, 'bin/java')]);
  const print = (home: string): string =>
    `${spawnSync('sh', [join(import.meta.dirname, 'print-release.sh'), 'package', join(root, home)]).stdout}`;
  install(before);
  const program = spawn(join(root, before, 'bin/java'));
  try {
    expect(print(before)).not.toContain('another');
    rmSync(join(root, before), { recursive: true });
    install(after);
    expect(print(after)).toBe(`release\tanother\ta restart of these processes: ${program.pid}\n`);
  } finally {
    program.kill();
    rmSync(root, { recursive: true });
  }
});
