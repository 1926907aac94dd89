import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir, userInfo } from 'node:os';
import { dirname, join } from 'node:path';
import { readInstallation } from './installation.ts';
import {
  DEBIAN_SCRIPTS,
  extraModulesScript,
  IS_WRITABLE_PROGRAM,
  MAKE_WRITABLE_PROGRAM,
  type Script,
} from './programs.ts';

let root: string;
const CONFIG = '/etc/redis/redis.conf';
const rooted = (text: string): string => text.replace(/\/etc\/|\/var\/lib\/|\/usr\/local\//g, (path) => root + path);

function write(path: string, content: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), Buffer.from(rooted(content), 'latin1'), { mode: 0o755 });
}

/** Runs a host script with its system directories under `root`. */
function run(script: Script, ...args: readonly string[]) {
  const env = { PATH: `${root}/bin:${process.env.PATH}` };
  const { status, stdout, stderr } = spawnSync('sh', ['-c', rooted(script('redis')), 'sh', ...args], {
    env,
    encoding: 'utf8',
  });
  return { exitCode: status ?? -1, stdout: stdout.replaceAll(root, ''), stderr: stderr.replaceAll(root, '') };
}

function packages(installed: Readonly<Record<string, string>>, candidate: string): void {
  for (const [name, version] of Object.entries(installed)) write(`dpkg/${name}`, `installed ${version}\n`);
  write('bin/dpkg-query', `#!/bin/sh\ncat "${root}/dpkg/$3"`);
  write('bin/apt-cache', `#!/bin/sh\necho '  Candidate: ${candidate}'`);
}

const PASSES = { exitCode: 0, stderr: '' };
const failsWith = (message: string) => ({ exitCode: 1, stderr: expect.stringContaining(message) });
const [REDIS_6, REDIS_7, REDIS_8] = ['5:6.0.16-1ubuntu1', '5:7.0.15-1~deb12u10', '6:8.8.0-1rl1~bookworm1'];

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'rolecall-redis-'));
});
afterEach(() => rmSync(root, { recursive: true }));

describe('installing the packages', () => {
  const check = (data: string) => run(DEBIAN_SCRIPTS.upgradeCheck, '5:7', data);

  test('is refused if Sentinel would upgrade the server', () => {
    packages({ 'redis-server': REDIS_7 }, REDIS_8);
    expect(check('kept')).toMatchObject(failsWith("'Pin: version 5:7.0.*'"));
    packages({}, '5:7.0.15-1~deb12u11');
    expect(check('kept')).toMatchObject(PASSES);
    packages({ 'redis-sentinel': REDIS_7 }, REDIS_8);
    expect(check('kept')).toMatchObject(PASSES);
  });

  test('upgrades an unsupported server only if it has no data', () => {
    packages({ 'redis-server': REDIS_6 }, REDIS_8);
    for (const data of ['kept', 'replaced']) expect(check(data)).toMatchObject(failsWith(`${REDIS_6} is too old`));
    expect(check('none')).toMatchObject(PASSES);
  });

  test('is refused over data of an older major version, until it has been copied', () => {
    packages({}, REDIS_7);
    write('/var/lib/redis/appendonlydir/a.1.base.rdb', 'REDIS0010\xfa\x09redis-ver\x067.0.15\xfa\x0aredis-bits');
    expect(check('kept')).toMatchObject(PASSES);
    packages({}, REDIS_8);
    expect(check('kept')).toMatchObject(failsWith('cp -a /var/lib/redis /var/lib/redis.version-7'));
    expect(check('replaced')).toMatchObject(PASSES);
    write('/var/lib/redis.version-7/dump.rdb', '');
    expect(check('kept')).toMatchObject(PASSES);
  });
});

test('a host reports both versions, settings in nested includes, and missing modules', () => {
  packages({ 'redis-server': REDIS_7 }, REDIS_8);
  write(CONFIG, 'databases 16\nloadmodule /opt/a.so 5\ninclude "/etc/redis/conf.d/*.conf"\n');
  write('/etc/redis/conf.d/a.conf', 'databases 24\ninclude /etc/redis/nested\n');
  write('/etc/redis/nested', 'DATABASES 32\r\nloadmodule /opt/b.so\n');
  write('/etc/systemd/system/redis-server.service.d/a.conf', 'ExecStart=redis-server --loadmodule /opt/c.so\n');
  expect(readInstallation(run(DEBIAN_SCRIPTS.installation, 'valkey', '/bin/sh', '/no/such.so'))).toEqual({
    version: REDIS_7,
    candidate: REDIS_8,
    installed: true,
    isOpen: true,
    member: false,
    modules: ['/opt/a.so 5'],
    included: ['/etc/redis/nested', '/etc/systemd/system/redis-server.service.d/a.conf'],
    missing: ['/no/such.so'],
    bound: ['*'],
    databases: 32,
    other: null,
  });
});

test('reports the names of module settings', () => {
  packages({}, REDIS_8);
  write(CONFIG, 'Tally.size 5\n# other.size 1\nbind 10.0.0.1\n');
  expect(readInstallation(run(DEBIAN_SCRIPTS.installation, 'valkey'))?.moduleSettings).toEqual(['tally.size']);
});

test("a joining host may load only the primary's modules", () => {
  write(CONFIG, 'loadmodule "/opt/a.so" 5\nloadmodule /opt/b.so\n');
  expect(run(extraModulesScript, 'a.so')).toMatchObject(failsWith('loads /opt/b.so, but the primary does not'));
  expect(run(extraModulesScript, 'b.so', 'a.so')).toMatchObject(PASSES);
});

test.each([
  ['redis:redis:drwxrws---', 0],
  ['redis:root:drwxr-x---', 0],
  ['root:redis:drwxrws---', 0],
  ['redis:redis:dr-xrwx---', 1],
  ['root:root:drwxr-xr-x', 1],
  ['root:redis:drwxr-x---', 1],
  ['deploy:deploy:drwxrwxr-x', 1],
])('the check that Redis can write to a directory with %s exits with %d', (ownership, exitCode) => {
  write('bin/stat', `#!/bin/sh\necho ${ownership}`);
  expect(run(() => IS_WRITABLE_PROGRAM, root, 'redis').exitCode).toBe(exitCode);
});

test('a directory that its owner cannot write to is repaired, and others keep their access', () => {
  const directory = join(root, 'read-only');
  const args = [directory, userInfo().username];
  mkdirSync(directory, { mode: 0o555 });
  expect(run(() => IS_WRITABLE_PROGRAM, ...args).exitCode).toBe(1);
  expect(run(() => MAKE_WRITABLE_PROGRAM, ...args, `${userInfo().gid}`)).toMatchObject(PASSES);
  expect(run(() => IS_WRITABLE_PROGRAM, ...args).exitCode).toBe(0);
  expect(statSync(directory).mode & 0o777).toBe(0o755);
});
