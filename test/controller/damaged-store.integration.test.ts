import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { cpSync, existsSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import type { RunEventOf } from '@rolecall/protocol';
import { connect } from '../../packages/cli/src/client/client.ts';
import { restoreBackup } from '../../packages/controller/src/content/backup/restore.ts';
import { verifyBackup } from '../../packages/controller/src/content/backup/verify.ts';
import { streamBackup } from '../../packages/controller/src/content/backup/write.ts';
import { paddingOf, TAR_END, tarHeader } from '../../packages/controller/src/content/tar/header.ts';
import { startController } from '../../packages/controller/src/server/start.ts';
import { commit } from '../../packages/controller/src/store/core/commit.ts';
import { lastBackup } from '../../packages/controller/src/store/last-backup.ts';
import { createRun } from '../../packages/controller/src/store/runs/runs.ts';
import { enrolled } from '../../packages/controller/src/testing/live-agent.ts';
import { LiveController } from '../../packages/controller/src/testing/live-controller.ts';

const BIN = join(import.meta.dirname, '../../packages/controller/bin/controller.js');
const PAGE = 4_096;
const run = promisify(execFile);

/** A stopped controller with one host and a run whose first event spans several pages. */
let original: LiveController;
let copies = 0;

beforeAll(async () => {
  original = await LiveController.open();
  await enrolled(original, 'a');
  const created = {
    event: 'created',
    mode: 'plan',
    intent: { is: 'converge' },
    site: 's',
    operator: 'ann',
    run: 'run-1',
    limit: 'x'.repeat(20_000),
  };
  await original.inStore(async (database) => commit(database, createRun(created as RunEventOf<'created'>)));
  await original.stop();
});
afterAll(() => original.close());

function copyOfData(): { readonly data: string; readonly store: string } {
  const data = join(original.folder, `copy-${++copies}`);
  cpSync(original.data, data, { recursive: true });
  return { data, store: join(data, 'store.db') };
}

/** Zeroes the last page that matches. Another process writes, because closing the file here would drop SQLite's locks. */
async function zeroPage(store: string, where: string): Promise<void> {
  const sqlite = new DatabaseSync(store);
  sqlite.exec('PRAGMA wal_checkpoint(TRUNCATE)');
  const page = Number(sqlite.prepare(`SELECT pageno FROM dbstat WHERE ${where} ORDER BY path DESC`).get()?.pageno);
  sqlite.close();
  await run('dd', ['if=/dev/zero', `of=${store}`, `bs=${PAGE}`, `seek=${page - 1}`, 'count=1', 'conv=notrunc']);
}

const DAMAGES: readonly [string, (store: string) => unknown][] = [
  ['is empty', (store) => truncateSync(store, 0)],
  ['is missing', (store) => rmSync(store)],
  ['is truncated', (store) => truncateSync(store, statSync(store).size - 8 * PAGE)],
  ['is not a database', (store) => writeFileSync(store, 'x'.repeat(PAGE))],
  ['has a zeroed table page', (store) => zeroPage(store, "name = 'host'")],
  ['has a zeroed index page', (store) => zeroPage(store, "name = 'run_order'")],
  ['has a zeroed end of a long value', (store) => zeroPage(store, "name = 'run_event' AND pagetype = 'overflow'")],
  [
    'is a blank database',
    (store) => {
      rmSync(store);
      const sqlite = new DatabaseSync(store);
      sqlite.exec('PRAGMA journal_mode = WAL');
      sqlite.close();
    },
  ],
];

const REFUSAL = { code: 'damaged_store', hint: expect.stringContaining('controller data restore --data') };
const backUp = (data: string) =>
  buffer(streamBackup(data, { release: '1', url: null, withoutArtifacts: false, madeAgain: new Set() }));

async function startOn(data: string): Promise<void> {
  const agentFiles = async () => original.files;
  await (await startController({ data, port: 0, advertise: '127.0.0.1', logLevel: 'silent', agentFiles })).close();
}

test.each(DAMAGES)('refuses to start with a store that %s, and does not modify it', async (_, damage) => {
  const { data, store } = copyOfData();
  await damage(store);
  const content = () => (existsSync(store) ? readFileSync(store, 'base64') : undefined);
  const before = content();
  await expect(startOn(data)).rejects.toMatchObject(REFUSAL);
  expect(content()).toBe(before);
});

test.each(DAMAGES.filter(([name]) => name !== 'is missing'))(
  'refuses to back up a store that %s',
  async (_, damage) => {
    const { data, store } = copyOfData();
    await damage(store);
    await expect(backUp(data)).rejects.toMatchObject(REFUSAL);
  },
);

test('does not report an intact store on a full disk as damaged', async () => {
  const { data } = copyOfData();
  // With this limit on file sizes, SQLite cannot create its shared-memory file.
  const limited = ['-c', 'ulimit -f 1 && exec "$@"', 'sh', process.execPath, BIN, 'data', 'compact', '--data', data];
  await expect(run('sh', limited)).rejects.toMatchObject({ stderr: expect.stringContaining('Free some space') });
  await startOn(data);
});

test.each(['ca', 'services-ca'])(
  'a controller with hosts refuses to start if the CA in %s is missing',
  async (name) => {
    const { data } = copyOfData();
    rmSync(join(data, name), { recursive: true });
    await expect(startOn(data)).rejects.toMatchObject({ code: 'missing_key' });
    expect(existsSync(join(data, name))).toBe(false);
  },
);

test('a first start that was interrupted before it created keys starts again', async () => {
  const { data, store } = copyOfData();
  for (const name of ['ca', 'secrets.key', 'operator.token']) rmSync(join(data, name), { recursive: true });
  truncateSync(store, 0);
  await startOn(data);
  expect(statSync(store).size).toBeGreaterThan(0);
});

/** Builds a backup with valid checksums but no integrity check of the store, like those written by earlier releases. */
function uncheckedBackup(data: string): Readable {
  const files = ['store.db', 'secrets.key', 'ca/ca.key'].map((path) => ({
    path,
    bytes: readFileSync(join(data, path)),
  }));
  const parts = files.map(({ path, bytes }) => {
    return { path, size: bytes.length, sha256: createHash('sha256').update(bytes).digest('hex') };
  });
  const manifest = { schema: 'rolecall/data/1', release: '1', at: 0, url: null, left: 0, parts };
  const members = [{ path: 'backup.json', bytes: Buffer.from(JSON.stringify(manifest)) }, ...files].flatMap(
    ({ path, bytes }) => [tarHeader({ name: path, size: bytes.length }), bytes, Buffer.alloc(paddingOf(bytes.length))],
  );
  return Readable.from([Buffer.concat([...members, TAR_END])]);
}

test('an existing backup of a damaged store fails the check and is not restored', async () => {
  const { data, store } = copyOfData();
  await expect(verifyBackup('b', uncheckedBackup(data))).resolves.toMatchObject({ release: '1' });
  await zeroPage(store, "name = 'host'");
  await expect(verifyBackup('b', uncheckedBackup(data))).rejects.toThrow('b contains a damaged store');
  const target = join(original.folder, 'restored');
  await expect(restoreBackup(target, 'b', uncheckedBackup(data))).rejects.toThrow('b contains a damaged store');
  expect(existsSync(target)).toBe(false);
});

test('damage under a running controller is reported by doctor, and the refused backup does not count', async () => {
  const { data, store } = copyOfData();
  const live = await LiveController.open({ data });
  try {
    const client = connect({ by: 'https', url: new URL(live.url), token: original.operator, ca: original.ca });
    await zeroPage(store, "name = 'enroll_use'");
    await expect(buffer(client.backup())).rejects.toMatchObject({ code: 'damaged_store' });
    expect(await live.inStore(lastBackup)).toBeNull();
    await expect(run(process.execPath, [BIN, '--data', data, 'doctor'])).rejects.toMatchObject({
      stdout: expect.stringMatching(/^the controller's store is damaged: .*\n.*controller data restore --data/),
    });
  } finally {
    await live.close();
  }
});
