import { execFile } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { hashOf } from '@rolecall/compiler/hash';
import { generateX25519Identity } from 'age-encryption';
import { errorInResponse, LiveController } from '../../packages/controller/src/testing/live-controller.ts';

const BIN = join(import.meta.dirname, '../../packages/controller/bin/controller.js');
const artifact = Buffer.from('a release');
const sha256 = hashOf(artifact);

let live: LiveController;
const authorization = () => `Bearer ${live.operator}`;
beforeAll(async () => {
  live = await LiveController.open();
  await live.call('secrets.set', { name: 'word', value: btoa('xyzzy') });
  await live.call('artifacts.begin', { sha256, size: artifact.length, name: 'tool', version: '1' });
  const headers = { authorization: authorization(), 'upload-offset': 0 };
  await live.ask('PATCH', `/artifacts/${sha256}`, { headers, body: artifact });
});
afterAll(() => live.close());

/** Replaces or deletes a file in the data directory until the result is disposed. */
function change(path: string, content?: string | Buffer): Disposable {
  const file = join(live.data, path);
  const write = (next?: string | Buffer) => (next === undefined ? rmSync(file) : writeFileSync(file, next));
  const original = existsSync(file) ? readFileSync(file) : undefined;
  write(content);
  return { [Symbol.dispose]: () => write(original) };
}

const cli = (...args: string[]) => promisify(execFile)(process.execPath, [BIN, 'data', ...args], { cwd: live.folder });
const deleted = () => undefined;
const otherKey = () => readFileSync(join(live.data, 'ca/server.key'));
const requestBackup = (query = '') => live.ask('GET', `/data${query}`, { headers: { authorization: authorization() } });

test.each<[string, string, () => Promise<string> | Buffer | undefined]>([
  ['ca/ca.key', 'ca/ca.key is missing', deleted],
  ['ca/ca.key', 'does not match ca/ca.crt', otherKey],
  ['services-ca/signing', 'services-ca/signing is missing', deleted],
  ['services-ca/1.crt', 'the signing certificate in services-ca is missing', deleted],
  ['services-ca/1.key', 'services-ca/1.key is missing', deleted],
  ['services-ca/1.key', 'does not match services-ca/1.crt', otherKey],
  ['services-ca/1.key', '1.key is missing or does not match', () => Buffer.alloc(0)],
  ['secrets.key', 'secrets.key cannot decrypt the stored secrets', generateX25519Identity],
  [`blobs/${sha256}`, `blobs/${sha256} is missing`, deleted],
  ['ca/ca.key~', '"ca/ca.key~" is an unknown file', otherKey],
])('a backup fails after a change to %s: %s', async (path, message, content) => {
  using _ = change(path, await content());
  expect(errorInResponse(await requestBackup()).message).toContain(message);
});

test('an excluded artifact may be missing', async () => {
  using _ = change(`blobs/${sha256}`);
  expect((await requestBackup('?without=artifacts')).status).toBe(200);
  await cli('backup', 'slim', '--data', live.data, '--without', 'artifacts');
  expect((await cli('check', 'slim')).stderr).not.toContain('warning: ');
});

test('--allow-incomplete writes a backup that can be restored', async () => {
  using _missing = change(`blobs/${sha256}`);
  using _unknown = change('ca/ca.key~', otherKey());
  await expect(cli('backup', 'file', '--data', live.data)).rejects.toThrow('pass --allow-incomplete');
  expect((await cli('backup', 'file', '--data', live.data, '--allow-incomplete')).stderr).toContain('was not checked');
  const stderr = expect.stringContaining(`the backup is incomplete: it lacks blobs/${sha256} [backup_lacks_files]`);
  expect(await cli('check', 'file')).toMatchObject({ stderr });
  expect(await cli('restore', 'file', '--data', 'restored')).toEqual({
    stdout: expect.stringContaining('not in the backup: 1 artifact'),
    stderr,
  });
});

test('a damaged blob fails the backup with a pointer to the log', async () => {
  using _ = change(`blobs/${sha256}`, 'corrupted');
  await expect(cli('backup', 'damaged', '--data', live.data)).rejects.toThrow('search its log for "the backup failed"');
  expect(existsSync(join(live.folder, 'damaged'))).toBe(false);
});
