import { createHash, randomBytes } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import type { HostName, InstanceId, RunId, Sha256 } from '@rolecall/protocol';
import * as fc from 'fast-check';
import { noteApplied } from '../../store/applied/applied.ts';
import { Audit } from '../../store/audit-log/audit.ts';
import { noteUpload, recordCatalogArtifacts, uploadOf } from '../../store/content/artifacts.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { Blobs } from '../blobs/blobs.ts';
import { Artifacts } from './artifacts.ts';
import type { Limits } from './storage-limits.ts';

let dir: string;
let database: Database;
let blobs: Blobs;
beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-artifacts-'));
  database = await openSqlite(':memory:');
  blobs = new Blobs(database, join(dir, 'blobs'));
});
afterEach(async () => {
  await database.close();
  rmSync(dir, { recursive: true });
});

const open = (limits: Limits = { quota: 10_000_000, keptFree: 0 }): Promise<Artifacts> =>
  Artifacts.open({ database, blobs, folder: join(dir, 'uploads'), limits });
const hashOf = (content: Uint8Array): Sha256 => createHash('sha256').update(content).digest('hex') as Sha256;
const uploadRequest = (content: Uint8Array, more: { name?: string; version?: string | null } = {}) => ({
  sha256: hashOf(content),
  size: content.length,
  name: 'tool',
  version: null,
  ...more,
});
const stream = (...chunks: Uint8Array[]): AsyncIterable<Uint8Array> => Readable.from(chunks);

async function add(artifacts: Artifacts, content: Uint8Array, more: { name?: string; version?: string | null } = {}) {
  await artifacts.begin(uploadRequest(content, more), 'ann');
  return artifacts.append(hashOf(content), 0, stream(content));
}

/** Yields the chunks and then throws, like a dropped connection. */
async function* interrupted(...chunks: Uint8Array[]): AsyncGenerator<Uint8Array> {
  yield* chunks;
  throw new Error('cut');
}

test.each(['a rel', 'a RELEASE'])(
  'adding an artifact again repairs a stored file that has become "%s"',
  async (damaged) => {
    const [artifacts, content] = [await open({ quota: 15, keptFree: 0 }), Buffer.from('a release')];
    await add(artifacts, content);
    const path = await blobs.pathOf(hashOf(content));
    writeFileSync(path, damaged);
    await add(artifacts, content);
    expect(readFileSync(path, 'utf8')).toBe('a release');
    expect(await artifacts.list()).toMatchObject({ artifacts: [{ size: 9 }], uploads: [], used: 9 });
  },
);

test('completes an upload despite any sequence of interruptions and controller crashes', async () => {
  const cuts = fc.array(fc.record({ at: fc.nat(5_000), dies: fc.boolean(), tears: fc.boolean() }), { maxLength: 8 });
  await fc.assert(
    fc.property(fc.uint8Array({ minLength: 1, maxLength: 5_000 }), cuts, async (content, breaks) => {
      const sha256 = hashOf(content);
      let artifacts = await open();
      for (const { at, dies, tears } of breaks) {
        const { stored, offset } = await artifacts.begin(uploadRequest(content), 'ann');
        if (stored) break;
        await artifacts.append(sha256, offset, interrupted(content.subarray(offset, offset + at))).catch(() => {});
        expect((await artifacts.list()).artifacts.every((artifact) => artifact.sha256 !== sha256)).toBe(
          !(await blobs.has(sha256)),
        );
        if (dies) artifacts = await open();
        const part = join(dir, 'uploads', sha256);
        if (tears && existsSync(part)) truncateSync(part, Math.floor(readFileSync(part).length / 2));
      }
      const { stored, offset } = await artifacts.begin(uploadRequest(content), 'ann');
      if (!stored) await artifacts.append(sha256, offset, stream(content.subarray(offset)));
      expect(Buffer.from((await blobs.get(sha256)) ?? [])).toEqual(Buffer.from(content));
      expect(readdirSync(join(dir, 'uploads'))).toEqual([]);
    }),
    { numRuns: 60 },
  );
});

test('discards an upload whose checksum does not match', async () => {
  const artifacts = await open();
  const [declared, sent] = [randomBytes(1_000), randomBytes(1_000)];
  await artifacts.begin(uploadRequest(declared), 'ann');
  await expect(artifacts.append(hashOf(declared), 0, stream(sent))).rejects.toMatchObject({
    code: 'wrong_hash',
    message: `checksum mismatch for tool: expected ${hashOf(declared)}, got ${hashOf(sent)}`,
  });
  expect([
    await blobs.has(hashOf(declared)),
    readdirSync(join(dir, 'uploads')),
    (await artifacts.list()).uploads,
  ]).toEqual([false, [], []]);
});

test('rejects more bytes than the declared size', async () => {
  const artifacts = await open();
  const content = randomBytes(1_000);
  await artifacts.begin(uploadRequest(content), 'ann');
  const more = artifacts.append(hashOf(content), 0, stream(content, Buffer.from('x')));
  await expect(more).rejects.toMatchObject({ code: 'too_large' });
  expect(await blobs.has(hashOf(content))).toBe(false);
});

test('rejects a chunk at the wrong offset, for an unknown upload, or during another chunk', async () => {
  const artifacts = await open();
  const content = randomBytes(1_000);
  const [half, rest] = [content.subarray(0, 500), content.subarray(500)];
  await expect(artifacts.append(hashOf(content), 0, stream(half))).rejects.toMatchObject({ code: 'not_begun' });
  await artifacts.begin(uploadRequest(content), 'ann');
  await expect(artifacts.append(hashOf(content), 7, stream(half))).rejects.toMatchObject({ code: 'wrong_offset' });
  const first = artifacts.append(hashOf(content), 0, stream(half));
  await expect(artifacts.append(hashOf(content), 0, stream(half))).rejects.toMatchObject({ code: 'upload_busy' });
  expect(await first).toEqual({ stored: false, offset: 500 });
  expect(await artifacts.append(hashOf(content), 500, stream(rest))).toEqual({ stored: true, offset: 1_000 });
});

test('rejects an upload up front if it would exceed the quota or fill the disk', async () => {
  const content = randomBytes(3_000);
  const artifacts = await open({ quota: 4_000, keptFree: 0 });
  await artifacts.begin(uploadRequest(content), 'ann');
  const other = uploadRequest(randomBytes(1_001));
  await expect(async () => artifacts.begin(other, 'ann')).rejects.toThrow(
    'adding 1001 B would exceed the artifact quota (2.9 KiB of 3.9 KiB used)',
  );
  await expect(async () => (await open({ quota: 1e9, keptFree: 1e18 })).begin(other, 'ann')).rejects.toThrow(
    "the controller's disk has",
  );
});

test('allows one checksum per name and version, and does not re-upload stored content', async () => {
  const artifacts = await open();
  const [content, other] = [randomBytes(10), randomBytes(10)];
  await add(artifacts, content, { name: 'etcd', version: '3.5' });
  await expect(async () =>
    artifacts.begin(uploadRequest(other, { name: 'etcd', version: '3.5' }), 'ann'),
  ).rejects.toThrow(`etcd 3.5 is already stored with a different checksum: ${hashOf(content)}`);
  expect((await artifacts.begin(uploadRequest(content, { name: 'etcd', version: '3.5.1' }), 'bob')).stored).toBe(true);
  expect((await artifacts.list()).artifacts).toMatchObject([
    { name: 'etcd', version: '3.5.1', size: 10, operator: 'ann' },
  ]);
  expect((await new Audit(database).list(9)).map(({ operator, verb, subject }) => [operator, verb, subject])).toEqual([
    ['bob', 'artifacts.add', `etcd 3.5.1 (${hashOf(content)})`],
    ['ann', 'artifacts.add', `etcd 3.5 (${hashOf(content)})`],
  ]);
});

test('beginAnew moves the version from the previous content to the new one', async () => {
  const artifacts = await open();
  const [before, now] = [randomBytes(10), randomBytes(10)];
  for (const content of [before, now]) {
    await artifacts.beginAnew(uploadRequest(content, { name: 'etcd.db', version: 'a-ticket' }), 'host a');
    await artifacts.append(hashOf(content), 0, stream(content));
  }
  const kept = new Map((await artifacts.list()).artifacts.map(({ sha256, version }) => [sha256, version]));
  expect([kept.get(hashOf(before)), kept.get(hashOf(now))]).toEqual([null, 'a-ticket']);
});

test('recovers an upload that was stored but not registered before a crash', async () => {
  const content = randomBytes(10);
  await blobs.put(content);
  await commit(database, noteUpload({ ...uploadRequest(content), at: Date.now(), operator: 'ann' }));
  const artifacts = await open();
  expect(await artifacts.begin(uploadRequest(content), 'ann')).toEqual({ stored: true, offset: 10 });
  expect([(await artifacts.list()).uploads, (await artifacts.list()).used]).toEqual([[], 10]);
});

test('drops abandoned uploads after a week', async () => {
  const content = randomBytes(10);
  mkdirSync(join(dir, 'uploads'));
  await commit(database, noteUpload({ ...uploadRequest(content), at: Date.now() - 8 * 86_400_000, operator: 'ann' }));
  await open();
  expect(await uploadOf(database, hashOf(content))).toBeUndefined();
});

test('does not prune artifacts used by an applied instance, an open run or a recent plan', async () => {
  const artifacts = await open();
  const [used, running, planned, free] = [1, 2, 3, 4].map((n) => Buffer.alloc(10, n)) as [
    Buffer,
    Buffer,
    Buffer,
    Buffer,
  ];
  for (const [i, content] of [used, running, planned, free].entries()) await add(artifacts, content, { name: `a${i}` });
  await database.run('UPDATE artifact SET added = ?', Date.now() - 3_600_000);
  const catalog = await blobs.put(Buffer.from('a catalog'));
  await commit(database, recordCatalogArtifacts(catalog, [hashOf(used)]));
  const instance = 'app@h' as InstanceId;
  await commit(database, noteApplied({ site: 's', instance, catalog, after: [], run: 'r' as RunId }));
  const grantAt = async (content: Buffer, at: number) => {
    await blobs.grant('h' as HostName, hashOf(content));
    await database.run('UPDATE blob_grant SET at = ? WHERE hash = ?', at, hashOf(content));
  };
  const hour = 3_600_000;
  await database.run(
    "INSERT INTO run (id, mode, site, operator, started) VALUES ('r', 'apply', 's', 'ann', ?)",
    Date.now() - 10 * hour,
  );
  await grantAt(running, Date.now() - 9 * hour);
  await grantAt(planned, Date.now());
  expect((await artifacts.list()).artifacts[0]).toMatchObject({ uses: 1, usedBy: [{ site: 's', instance }] });
  const all = [used, running, planned, free].map(hashOf);
  expect(await artifacts.unused(2 * hour)).toEqual([]);
  expect((await artifacts.unused(1_000)).map(({ name }) => name)).toEqual(['a3']);
  expect(await artifacts.prune(all, 1_000, 'ann')).toEqual({ removed: [hashOf(free)], freed: 10 });
  expect(await Promise.all(all.map(async (sha256) => blobs.has(sha256)))).toEqual([true, true, true, false]);
  await database.run('UPDATE run SET finished = 1');
  await database.run('DELETE FROM applied');
  await grantAt(planned, Date.now() - 2 * hour);
  expect((await artifacts.prune(all, 1_000, 'ann')).removed).toHaveLength(3);
  expect((await artifacts.list()).used).toBe(0);
});

test('keeps the newest host upload of each name, and the files uploaded with it', async () => {
  const artifacts = await open();
  const given: readonly (readonly [name: string, version: string])[] = [
    ['db.a.tar', 'first'],
    ['db.b.tar', 'first'],
    ['db.backup', 'first'],
    ['db.a.tar', 'second'],
    ['db.b.tar', 'second'],
    ['db.backup', 'second'],
    // This backup was never completed.
    ['db.a.tar', 'third'],
  ];
  for (const [at, [name, version]] of given.entries()) {
    const content = Buffer.from(`${name} ${version}`);
    await artifacts.begin(uploadRequest(content, { name, version }), 'host a');
    await artifacts.append(hashOf(content), 0, stream(content));
    await database.run('UPDATE artifact SET added = ? WHERE sha256 = ?', Date.now() - 10_000 + at, hashOf(content));
  }
  expect(new Set((await artifacts.unused(1_000)).map(({ version }) => version))).toEqual(new Set(['first']));
});
