import { execFile } from 'node:child_process';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { hashOf } from '@rolecall/compiler/hash';
import type { Output } from '@rolecall/protocol';
import { addArtifact, removeArtifact } from '../../packages/controller/src/store/content/artifacts.ts';
import { commit } from '../../packages/controller/src/store/core/commit.ts';
import { lastBackup } from '../../packages/controller/src/store/last-backup.ts';
import { openSqlite } from '../../packages/controller/src/store/sqlite/engine.ts';
import { LiveController } from '../../packages/controller/src/testing/live-controller.ts';
import { examineBackups } from '../../packages/protocol/src/problems/backups.ts';

const BIN = join(import.meta.dirname, '../../packages/controller/bin/controller.js');

let live: LiveController;
beforeEach(async () => {
  live = await LiveController.open();
});
afterEach(() => live.close());

const cli = async (...args: string[]) =>
  (await promisify(execFile)(process.execPath, [BIN, '--data', live.data, ...args], { cwd: live.folder })).stdout;

async function upload(name: string, content: string) {
  const body = Buffer.from(content);
  const artifact = { sha256: hashOf(body), size: body.length, name, version: null };
  await live.call('artifacts.begin', artifact);
  const headers = { authorization: `Bearer ${live.operator}`, 'upload-offset': 0 };
  expect((await live.ask('PATCH', `/artifacts/${artifact.sha256}`, { headers, body })).status).toBe(200);
  return artifact;
}

test('a backup counts only once the client has stored it', async () => {
  const backedUp = async () => (await live.call<Output<'data.status'>>('data.status', {})).store?.backedUp;
  mkdirSync(join(live.folder, 'directory'));
  await expect(cli('data', 'backup', 'directory')).rejects.toThrow('cannot write');
  expect(await backedUp()).toBeNull();
  writeFileSync(join(live.folder, 'phrase'), 'a long example passphrase');
  await cli('data', 'backup', 'file', '--passphrase-file', 'phrase');
  const first = await backedUp();
  expect(first).toEqual(expect.any(Number));
  await cli('data', 'backup', '-');
  expect(await backedUp()).toBeGreaterThan(Number(first));
});

test('blobs on their own file system are stored, backed up and restored', async () => {
  const parent = statSync('/dev/shm').dev === statSync(live.data).dev ? '/var/tmp' : '/dev/shm';
  const disk = mkdtempSync(join(parent, 'rolecall-blobs-'));
  using _ = { [Symbol.dispose]: () => rmSync(disk, { recursive: true }) };
  expect(statSync(disk).dev).not.toBe(statSync(live.data).dev);
  mkdirSync(join(disk, 'lost+found'));
  rmSync(join(live.data, 'blobs'), { recursive: true });
  symlinkSync(disk, join(live.data, 'blobs'));
  const { sha256 } = await upload('tool', 'a release');
  await cli('data', 'backup', 'file');
  await cli('data', 'restore', 'file', '--data', 'restored');
  expect(readFileSync(join(live.folder, 'restored/blobs', sha256), 'utf8')).toBe('a release');
  const restored = await openSqlite(join(live.folder, 'restored/store.db'));
  expect(await lastBackup(restored).finally(() => restored.close())).toEqual(expect.any(Number));
  expect(readdirSync(disk).filter((name) => name.startsWith('.'))).toEqual([]);
});

test('pruning holds the last backup before a worse one, until it is released', async () => {
  const manifest = (identity: string, position: number, rows: number) =>
    `format 1\nidentity ${identity}\nposition ${position}\ncount rows ${rows}\ncount bytes 9000\n`;
  const changes = [
    ['other', manifest('a', 5, 100), manifest('b', 6, 100), 'is from another data set'],
    ['older', manifest('a', 5, 100), manifest('a', 4, 100), 'is from an older copy'],
    ['fewer', manifest('a', 5, 100), manifest('a', 6, 49), 'is much smaller (rows: 49 instead of 100)'],
    ['shorter', 'x'.repeat(100), 'x', 'is much smaller (bytes: '],
    ['unknown', 'x', manifest('a', 6, 100), 'cannot be compared'],
  ] as const;
  for (const [use, good, bad] of changes) {
    for (const [added, content] of [good, good, bad, bad, bad].entries()) {
      const version = `${use}-${added}`;
      const stored = await upload(`${use}.manifest`, `${content}note run ${version}\n`);
      const fromHost = addArtifact({ ...stored, version, added, operator: 'host a' });
      await live.inStore((database) => commit(database, removeArtifact(stored.sha256), fromHost));
    }
  }
  const stored = async () => (await live.call<Output<'artifacts.list'>>('artifacts.list', {})).artifacts;
  const versions = async () => (await stored()).map(({ version }) => version);

  await live.call('artifacts.prune', { hashes: (await stored()).map(({ sha256 }) => sha256), olderThanMs: 0 });
  const output = await cli('artifacts', 'prune', '--yes');
  for (const [use, , , reason] of changes) expect(output).toContain(`${use}-1: the next backup (${use}-2) ${reason}`);
  const kept = changes.flatMap(([use]) => [`${use}-1`, `${use}-2`, `${use}-4`]).sort();
  expect(await versions()).toEqual(kept);

  await cli('artifacts', 'prune', '--yes', '--release', 'older-1');
  expect(await versions()).toEqual(kept.filter((version) => version !== 'older-1'));

  for (const [hours, version] of ['latest', 'today'].entries()) {
    const recent = await upload('recent.db', version);
    const fromHost = addArtifact({ ...recent, version, added: Date.now() - hours * 3_600_000, operator: 'host a' });
    await live.inStore((database) => commit(database, removeArtifact(recent.sha256), fromHost));
  }
  await cli('artifacts', 'prune', '--yes', '--release', 'today');
  expect(await versions()).not.toContain('today');
});

test("doctor's command for a held backup removes no other backup", async () => {
  for (const [day, size] of [100, 101, 1, 2].entries()) {
    const stored = await upload('ledger.backup', 'x'.repeat(size));
    const added = Date.now() - (30 - day) * 86_400_000;
    const fromHost = addArtifact({ ...stored, version: `day-${day}`, added, operator: 'host a' });
    await live.inStore((database) => commit(database, removeArtifact(stored.sha256), fromHost));
  }
  const use = { site: 'shop', use: 'ledger' };
  const { findings } = examineBackups({
    backups: [{ ...use, id: 'day-1', storage: 'controller' }],
    uses: [{ ...use, configured: true, problems: [{ kind: 'held', message: 'it is held', backup: 'day-1' }] }],
  } as never);
  await cli(...(findings[0]?.todo.split('run: controller ')[1] ?? '').split(' '), '--yes');
  const { artifacts } = await live.call<Output<'artifacts.list'>>('artifacts.list', {});
  expect(artifacts.map(({ version }) => version)).toEqual(['day-0', 'day-2', 'day-3']);
});
