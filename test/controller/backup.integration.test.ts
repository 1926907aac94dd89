import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import type { RunEventOf, RunId } from '@rolecall/protocol';
import { generateX25519Identity, identityToRecipient } from 'age-encryption';
import { connect } from '../../packages/cli/src/client/client.ts';
import { discardPart, readBackup } from '../../packages/controller/src/content/backup/read.ts';
import { restoreBackup } from '../../packages/controller/src/content/backup/restore.ts';
import { decryptIfSealed, sealingFor } from '../../packages/controller/src/content/backup/sealed.ts';
import { paddingOf, TAR_END, tarHeader } from '../../packages/controller/src/content/tar/header.ts';
import { commit } from '../../packages/controller/src/store/core/commit.ts';
import type { Database } from '../../packages/controller/src/store/core/database.ts';
import { createRun, findRun } from '../../packages/controller/src/store/runs/runs.ts';
import { openSqlite } from '../../packages/controller/src/store/sqlite/engine.ts';
import { takeLease } from '../../packages/controller/src/store/testing/take-lease.ts';
import { enrolled, HELLO, RawAgentConnection } from '../../packages/controller/src/testing/live-agent.ts';
import { errorInResponse, LiveController } from '../../packages/controller/src/testing/live-controller.ts';

let live: LiveController;
let host: Awaited<ReturnType<typeof enrolled>>;
/** A backup taken during concurrent writes. */
let backup: Buffer;
const artifact = Buffer.from('a release that somebody built');
const sha256 = createHash('sha256').update(artifact).digest('hex');
const RUN = '20260101-000000-aaaaa' as RunId;

/** Returns an admin client for any controller that shares the original's CA and tokens. */
const clientOf = ({ url }: LiveController) =>
  connect({ by: 'https', url: new URL(url), token: live.operator, ca: live.ca });
const takeBackup = (withoutArtifacts = false): Promise<Buffer> => buffer(clientOf(live).backup({ withoutArtifacts }));
const stream = async function* (content: Uint8Array, chunkSize = 1_000) {
  for (let at = 0; at < content.length; at += chunkSize) yield content.subarray(at, at + chunkSize);
};
const target = (name: string): string => join(live.folder, name);
const inStore = async <T>(dir: string, work: (database: Database) => T): Promise<T> => {
  const database = await openSqlite(join(dir, 'store.db'));
  try {
    return await work(database);
  } finally {
    await database.close();
  }
};

beforeAll(async () => {
  live = await LiveController.open();
  host = await enrolled(live, 'a');
  await live.call('secrets.set', { name: 'word', value: Buffer.from('xyzzy').toString('base64') });
  await live.call('artifacts.begin', { sha256, size: artifact.length, name: 'tool', version: '1' });
  const headers = { authorization: `Bearer ${live.operator}`, 'upload-offset': 0 };
  await live.ask('PATCH', `/artifacts/${sha256}`, { headers, body: artifact });
  await live.inStore(async (database) => {
    await takeLease(database, 's', RUN);
    await commit(
      database,
      createRun({
        event: 'created',
        intent: { is: 'converge' },
        mode: 'apply',
        site: 's',
        operator: 'ann',
        run: RUN,
      } as RunEventOf<'created'>),
    );
  });
  let done = false;
  const writing = (async () => {
    for (let i = 0; !done; i++) await live.call('secrets.set', { name: 'busy', value: btoa(`number ${i}`) });
  })();
  backup = await takeBackup();
  done = true;
  await writing;
});
afterAll(() => live.close());

test('restores hosts, secrets, artifacts, tokens and the full audit chain', async () => {
  const restored = await restoreBackup(target('whole'), 'b', stream(backup));
  expect(restored).toMatchObject({ hosts: 1, ended: [RUN], missing: [], manifest: { url: live.url, left: 0 } });
  expect(statSync(target('whole')).mode & 0o777).toBe(0o700);
  for (const name of ['secrets.key', 'operator.token', 'ca/ca.key', `blobs/${sha256}`])
    expect(readFileSync(join(target('whole'), name))).toEqual(readFileSync(join(live.data, name)));
  const second = await LiveController.open({ data: target('whole') });
  try {
    const { call } = clientOf(second);
    expect((await call('secrets.list', {})).map(({ name }) => name)).toEqual(['busy', 'word']);
    expect(await call('artifacts.list', {})).toMatchObject({ artifacts: [{ name: 'tool', version: '1' }] });
    expect(await call('audit.verify', {})).toMatchObject({ broken: null });
    expect(await call('status', {})).toMatchObject({ hosts: 1 });
    // Connecting agents receive a newer term, which fences off the original controller.
    for (const max of [5, 6]) {
      const connection = await RawAgentConnection.open({ port: second.port, ca: live.ca }, host);
      connection.send({ ...HELLO, revision: { min: 1, max } });
      expect((await connection.next('welcome')).term ?? 0).toBeGreaterThanOrEqual(max === 5 ? 0 : restored.manifest.at);
      await connection.close();
    }
  } finally {
    await second.close();
  }
});

test('fails open runs, and issues leases newer than any from the original controller', async () => {
  const before = Date.now();
  await restoreBackup(target('runs'), 'b', stream(backup));
  await inStore(target('runs'), async (database) => {
    expect(await findRun(database, RUN)).toMatchObject({ outcome: 'failed', finished: expect.any(Number) });
    expect(await takeLease(database, 's', '20260101-000001-aaaaa' as RunId)).toBeGreaterThan(before);
  });
});

test('the original controller rejects a host that has connected to the restored one', async () => {
  const connection = await RawAgentConnection.open(live, await enrolled(live, 'b'));
  connection.send({ ...HELLO, term: Date.now() });
  expect(await connection.ended).toMatchObject({
    code: 4403,
    reason: expect.stringContaining("restored from this one's backup"),
  });
});

test('can exclude user-added artifacts, and removes their records on restore', async () => {
  const small = await takeBackup(true);
  const { manifest, missing } = await restoreBackup(target('small'), 'b', stream(small));
  expect([manifest.left, missing.map(({ name }) => name)]).toEqual([artifact.length, ['tool']]);
  expect(await inStore(target('small'), async (database) => database.all('SELECT * FROM artifact'))).toEqual([]);
});

test.each([
  ['cut off', (all: Buffer) => all.subarray(0, all.length - 2_000), /is damaged: the file is truncated/],
  [
    'changed',
    (all: Buffer) => Buffer.from(all).fill(1, 100_000, 100_001),
    /is damaged: checksum mismatch for store\.db/,
  ],
  ['longer', (all: Buffer) => Buffer.concat([all, all]), /is damaged: it contains data that is not listed/],
  ['something else', () => Buffer.alloc(5_000, 'x'), /is not a controller backup/],
  ['of another format', () => manifestOf({ schema: 'rolecall/data/2', release: '9.0.0' }), /format rolecall\/data\/2/],
  ['escaping its directory', () => manifestOf(PATH_TRAVERSAL_MANIFEST), /its manifest cannot be read/],
])('leaves nothing behind when the backup is %s', async (_, change, why) => {
  await expect(restoreBackup(target('none'), 'b', stream(change(backup)))).rejects.toThrow(why);
  expect(readdirSync(live.folder).filter((name) => name.startsWith('none'))).toEqual([]);
});

const PATH_TRAVERSAL_MANIFEST = {
  ...{ schema: 'rolecall/data/1', release: '1', at: 0, url: null, left: 0 },
  parts: [{ path: 'ca/../../x', size: 1, sha256 }],
};
const manifestOf = (manifest: object): Buffer => {
  const text = Buffer.from(JSON.stringify(manifest));
  const header = tarHeader({ name: 'backup.json', size: text.length });
  return Buffer.concat([header, text, Buffer.alloc(paddingOf(text.length)), TAR_END]);
};

test('refuses to restore into a directory that is not empty or is in use', async () => {
  mkdirSync(target('full'));
  writeFileSync(join(target('full'), 'x'), 'x');
  await expect(restoreBackup(target('full'), 'b', stream(backup))).rejects.toThrow('full is not empty');
  await expect(restoreBackup(live.data, 'b', stream(backup))).rejects.toThrow('is in use by another controller');
  expect(readdirSync(target('full'))).toEqual(['x']);
});

test('decrypts a backup only with its passphrase or a recipient key', async () => {
  const identity = await generateX25519Identity();
  const recipients = [await identityToRecipient(identity)];
  for (const [encryptTo, right, wrong] of [
    [{ passphrase: 'right' }, { passphrases: ['other', 'right'] }, { passphrases: ['wrong'] }],
    [{ recipients }, { identities: [identity] }, { identities: [await generateX25519Identity()] }],
  ] as const) {
    const { seal, keys } = await sealingFor(encryptTo);
    const sealed = await buffer(await seal(stream(backup)));
    expect(sealed.includes(readFileSync(join(live.data, 'secrets.key')))).toBe(false);
    const read = (by: object, content = sealed) =>
      readBackup('b', decryptIfSealed('b', stream(content), by), discardPart);
    for (const validKeys of [right, keys]) expect(await read(validKeys)).toMatchObject({ url: live.url });
    await expect(read(wrong)).rejects.toThrow(/decrypt b$/);
    await expect(read({})).rejects.toThrow('b is encrypted');
    await expect(read(keys, sealed.subarray(0, 200_000))).rejects.toThrow('b is damaged');
  }
}, 180_000);

test('restricts backups to admins and leaves no snapshot in the data directory', async () => {
  const { token } = await live.call<{ token: string }>('tokens.create', {
    name: 'ops',
    access: 'operate',
    ttlMs: null,
  });
  const refused = await live.ask('GET', '/data', { headers: { authorization: `Bearer ${token}` } });
  expect([refused.status, errorInResponse(refused).message]).toEqual([
    403,
    expect.stringContaining('ops has operate access'),
  ]);
  expect((await live.ask('GET', '/data')).status).toBe(401);
  expect(existsSync(join(live.data, 'snapshot'))).toBe(false);
});
