import { createHash, randomBytes } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Fleet, out, startFleet } from './harness/fleet.ts';

const CONTENT = randomBytes(3_000_000);
let fleet: Fleet;
let directory: string;

const local = (path: string) => join(directory, path);
const cp = (...args: readonly string[]) => fleet.cli(['cp', ...args]);

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), 'copy-'));
  writeFileSync(local('data'), CONTENT);
  writeFileSync(local('empty'), '');
  fleet = await startFleet({ hosts: ['a', 'b'] });
}, 900_000);
afterAll(async () => {
  await fleet?.remove();
  rmSync(directory, { recursive: true });
});

test('copies a file to all hosts and back, and an existing file keeps its owner and mode', async () => {
  await out(fleet.host('a'), 'install', '-o', 'daemon', '-m', '640', '/etc/hostname', '/root/data');
  expect(await cp(local('data'), '*:/root/')).toMatchObject({ exitCode: 0 });
  expect(await out(fleet.host('a'), 'sha256sum', '/root/data')).toContain(
    createHash('sha256').update(CONTENT).digest('hex'),
  );
  expect(await out(fleet.host('a'), 'stat', '-c', '%U %a', '/root/data')).toBe('daemon 640\n');
  expect(await out(fleet.host('b'), 'stat', '-c', '%U %a', '/root/data')).toBe('root 644\n');
  expect(await cp('*:/root/data', local('back'))).toMatchObject({ exitCode: 0 });
  for (const host of ['a', 'b']) expect(readFileSync(local(`back/${host}/data`)).equals(CONTENT)).toBe(true);
});

test('a missing file fails only its own host, and empty files work', async () => {
  expect(await cp(local('empty'), 'a:/root/only', '--mode', '600')).toMatchObject({ exitCode: 0 });
  expect(await cp('*:/root/only', local('back'))).toMatchObject({
    exitCode: 4,
    stdout: 'a: copied\n',
    stderr: expect.stringContaining('b: not copied: /root/only is missing'),
  });
  expect([existsSync(local('back/a/only')), existsSync(local('back/b/only'))]).toEqual([true, false]);
  expect((await cp(local('data'), 'a:/missing/')).stderr).toContain('is not a directory');
});

test('an operator who may not download artifacts cannot send one to a host', async () => {
  const { stdout } = await fleet.cli(['tokens', 'create', 'limited', '--role', 'operate', '--on', 'a']);
  writeFileSync(local('token'), stdout);
  const remote = ['--controller', `https://127.0.0.1:${fleet.controller.port}`, '--token', local('token')];
  const asLimited = [...remote, '--ca', join(fleet.controller.data, 'ca/ca.crt')];
  expect(await fleet.cli([...asLimited, 'run', 'a', '--', 'true'])).toMatchObject({ exitCode: 0 });
  expect(await fleet.cli([...asLimited, 'cp', local('data'), 'a:/root/other'])).toMatchObject({ exitCode: 1 });
});
