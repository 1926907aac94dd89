import { createPrivateKey } from 'node:crypto';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { HostId, HostName } from '@rolecall/protocol';
import { makeSealingKeys, openSealed } from '@rolecall/protocol/sealed-box';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { enrolHost } from '../../store/hosts/hosts.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { Secrets } from './secrets.ts';

let dir: string;
let database: Database;
beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-secrets-'));
  database = await openSqlite(join(dir, 'store.db'));
});
afterEach(async () => {
  await database.close();
  rmSync(dir, { recursive: true });
});
const open = () => Secrets.open(database, join(dir, 'secrets.key'));
const host = 'db-1' as HostName;

test('seals a value so that its host can open it, even after a restart', async () => {
  const keys = makeSealingKeys();
  await commit(
    database,
    enrolHost(host, {}, { id: 'x' as HostId, serial: '1', notAfter: 0, sealingKey: keys.publicKey }),
  );
  expect(await (await open()).set('redis/password', 'hunter2')).toBe(1);
  const [sealed] = await (await open()).sealFor(host, ['redis/password']);
  expect(sealed).toMatchObject({ name: 'redis/password', version: 1 });
  expect(openSealed(createPrivateKey(keys.privateKey), sealed?.box ?? '')).toBe('hunter2');
});

test('keeps plaintext off the disk, and makes the key readable only by its owner', async () => {
  await (await open()).set('canary', 'CANARY-7f3a');
  for (const name of readdirSync(dir)) expect(readFileSync(join(dir, name)).includes('CANARY-7f3a')).toBe(false);
  expect(statSync(join(dir, 'secrets.key')).mode & 0o777).toBe(0o600);
});

test('increments the version only when the value changes, and never reuses one', async () => {
  const secrets = await open();
  expect([await secrets.set('a', '1'), await secrets.set('a', '1'), await secrets.set('a', '2')]).toEqual([1, 1, 2]);
  expect(await secrets.remove('a')).toBe(true);
  expect(() => secrets.versions(['a'])).toThrow('the secret a is not set');
  await expect(secrets.sealFor(host, ['a'])).rejects.toThrow();
  const again = await open();
  expect(() => again.versions(['a'])).toThrow('the secret a is not set');
  expect(await again.set('a', '1')).toBe(3);
});

test('generates a secret once, even under concurrent requests', async () => {
  const secrets = await open();
  const specs = [{ name: 'g', length: 32 }];
  await Promise.all([secrets.ensureGenerated(specs), secrets.ensureGenerated(specs)]);
  await secrets.set('own', 'mine');
  await secrets.ensureGenerated([{ name: 'own', length: 8 }]);
  expect(secrets.versions(['g', 'own'])).toEqual([
    { name: 'g', version: 1 },
    { name: 'own', version: 1 },
  ]);
});

test('rejects empty and oversized values, and reports a wrong key file', async () => {
  const secrets = await open();
  await expect(secrets.set('a', '')).rejects.toThrow('is 0 bytes');
  await expect(secrets.set('a', 'x'.repeat(32_769))).rejects.toThrow('32769');
  await secrets.set('a', 'x');
  await expect(Secrets.open(database, join(dir, 'other.key'))).rejects.toThrow('cannot decrypt secret a');
});

test('redacts values longest first, and ignores very short ones', async () => {
  const secrets = await open();
  for (const [name, value] of [
    ['a', 'hunter2'],
    ['b', 'hunter2-and-more'],
    ['c', 'abc'],
  ] as const)
    await secrets.set(name, value);
  expect(secrets.hide('login hunter2-and-more hunter2 abc')).toBe('login *** *** abc');
});
