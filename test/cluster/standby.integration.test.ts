import { hash, randomBytes } from 'node:crypto';
import { existsSync, globSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { generateX25519Identity } from 'age-encryption';
import { connect } from '../../packages/cli/src/client/client.ts';
import {
  migrateToPostgres,
  migrateToSqlite,
  restoreBackup,
  streamBackup,
} from '../../packages/controller/src/content/backup/index.ts';
import { query, TestPostgres } from '../../packages/controller/src/store/testing/postgres.ts';
import { ConnectedTestAgent } from '../../packages/controller/src/testing/connected-agent.ts';
import { enrolled, RawAgentConnection } from '../../packages/controller/src/testing/live-agent.ts';
import { LiveController } from '../../packages/controller/src/testing/live-controller.ts';
import { until } from '../fleet/harness/fleet.ts';

/** Long enough that a busy machine causes no takeover. */
const takeoverMs = 120_000;
const artifact = randomBytes(2.5 * 1024 ** 2);
const sha256 = hash('sha256', artifact) as never;

let postgres: TestPostgres;
let database: string;
let cleanup: AsyncDisposableStack;
beforeAll(async () => {
  postgres = await TestPostgres.open();
});
beforeEach(async () => {
  cleanup = new AsyncDisposableStack();
  database = await postgres.createDatabase();
});
afterEach(() => cleanup.disposeAsync());
afterAll(() => postgres.close());

const closing = (live: LiveController) => cleanup.adopt(live, () => live.close());
const open = async (options = {}) => closing(await LiveController.open({ database, takeoverMs, ...options }));
const clientOf = (live: LiveController) =>
  connect({ by: 'https', url: new URL(live.url), token: live.operator, ca: live.ca });
const leads = async (live: LiveController) => (await live.ask('GET', '/health/leader')).status === 200;
const tablesOf = (url: string) => query(url, "SELECT tablename FROM pg_tables WHERE schemaname = 'public'");

async function addStandby(leader: LiveController) {
  const standby = closing(leader.sibling());
  await standby.start();
  await until('the leader knows it', async () =>
    JSON.stringify(await leader.call('cluster.status', {})).includes(standby.url),
  );
  return standby;
}

async function addArtifact(live: LiveController) {
  await live.call('artifacts.begin', { sha256, size: artifact.length, name: 'tool', version: '1' });
  await live.ask('PATCH', `/artifacts/${sha256}`, {
    headers: { authorization: `Bearer ${live.operator}`, 'upload-offset': 0 },
    body: artifact,
  });
}

/** Stores one of each kind of data, and returns a function that checks another controller for it. */
async function fill(live: LiveController) {
  const host = await enrolled(live, 'a');
  await live.call('secrets.set', { name: 'word', value: btoa('xyzzy') });
  await live.call('authority.change', { step: 'prepare' });
  await addArtifact(live);
  const read = (from: LiveController) =>
    Promise.all([
      from.call('authority.show', {}),
      from.call('secrets.show', { name: 'word' }),
      from.call('artifacts.list', {}),
    ]);
  const before = await read(live);
  return async (other: LiveController) => {
    const connection = await RawAgentConnection.greeted(other, host);
    expect(await read(other)).toEqual(before);
    expect(hash('sha256', await buffer(clientOf(other).blob(sha256)))).toBe(sha256);
    await connection.close();
  };
}

describe('a standby', () => {
  test('needs only secrets.key, and has all data and agents after a handover', async () => {
    const first = await open();
    const check = await fill(first);
    cleanup.adopt(await ConnectedTestAgent.enrolled(first, 'b'), (agent) => agent.stop());
    await until('b is connected', async () => (await clientOf(first).call('status', {})).linked === 1);
    await expect(first.call('cluster.handover', {})).rejects.toThrow('no standby is ready');
    const second = await addStandby(first);
    expect([await leads(first), await leads(second)]).toEqual([true, false]);
    await expect(second.call('status', {})).rejects.toThrow(`The leader is ${first.url}`);
    await clientOf(second).call('cluster.handover', {});
    await until('the standby leads', () => leads(second));
    expect(await leads(first)).toBe(false);
    expect(await clientOf(first).call('hosts.list', {})).toContainEqual(
      expect.objectContaining({ name: 'b', linked: true }),
    );
    await check(second);
  });

  test('does not serve a blob that was changed in the database, until it is added again', async () => {
    const first = await open();
    await fill(first);
    const second = await addStandby(first);
    await query(
      database,
      "UPDATE blob_chunk SET content = overlay(content PLACING 'changed' FROM 1) WHERE hash = $1",
      sha256,
    );
    await first.stop();
    await expect(buffer(clientOf(second).blob(sha256))).rejects.toMatchObject({ code: 'damaged' });
    await addArtifact(second);
    const chunks = await query(database, 'SELECT content FROM blob_chunk WHERE hash = $1 ORDER BY start', sha256);
    expect(hash('sha256', Buffer.concat(chunks.map(({ content }) => content as Buffer)))).toBe(sha256);
    expect(hash('sha256', await buffer(clientOf(second).blob(sha256)))).toBe(sha256);
  });

  test('replaces the admin token on all controllers if it starts without one', async () => {
    const first = await open();
    const old = first.operator;
    const second = await addStandby(first);
    await second.stop();
    rmSync(join(second.data, 'operator.token'));
    await second.start();
    await until(
      'the new token works',
      async () => first.operator !== old && Boolean(await clientOf(first).call('status', {})),
    );
    for (const live of [first, second]) await expect(live.call('status', {}, old)).rejects.toThrow(/401|503/);
  });
});

test('treats a database that has lost commits as restored, and then refuses the superseded database', async () => {
  const live = await open();
  await live.stop();
  const earlier = await postgres.createDatabase(database);
  await live.start();
  await live.call('authority.change', { step: 'prepare' });
  await live.stop();
  const lastSeen = Date.now();
  await live.start(0, { database: earlier });
  const restores = (url: string) => query(url, "SELECT FROM audit WHERE verb = 'data.restore'");
  expect([(await restores(database)).length, (await restores(earlier)).length]).toEqual([0, 1]);
  expect(globSync(join(live.data, 'services-ca.before-*/*.key'))).toHaveLength(2);
  // A backup that was restored elsewhere while this controller was stopped has a higher term, and keeps its hosts.
  expect(await query(earlier, `SELECT FROM obeyed_term WHERE restored BETWEEN 1 AND ${lastSeen}`)).toHaveLength(1);

  await live.stop();
  await expect(live.start(0, { database })).rejects.toThrow('a restored one has replaced it');
  expect(await restores(database)).toEqual([]);
  const consent = join(live.data, 'accept-older-database');
  writeFileSync(consent, '');
  await live.start(0, { database });
  expect([(await restores(database)).length, existsSync(consent)]).toEqual([1, false]);
});

describe('refuses to start, and changes nothing,', () => {
  const changed = (fields: object) => ({ database: Object.assign(new URL(database), fields).href });

  test('with a wrong URL or a missing privilege', async () => {
    await query(database, "CREATE USER guest PASSWORD 'guest'");
    await expect(open({ database: 'mysql://127.0.0.1/x' })).rejects.toThrow('not a PostgreSQL URL');
    await expect(open(changed({ search: 'ssl_mode=require' }))).rejects.toThrow('unknown option "ssl_mode"');
    await expect(open(changed({ password: 'hunter2' }))).rejects.toThrow(
      /^(?!.*hunter2).*password authentication failed/,
    );
    await expect(open(changed({ username: 'guest', password: 'guest' }))).rejects.toThrow(
      'guest may not create tables',
    );
    expect(await tablesOf(database)).toEqual([]);
  });

  test('with a wrong key, the wrong database or a newer schema', async () => {
    const live = await open();
    await live.stop();
    const state = () => query(database, 'SELECT * FROM leader_lease, write_fence, key_file, controller ORDER BY path');
    const before = await state();
    const other = closing(live.sibling());
    writeFileSync(join(other.data, 'secrets.key'), await generateX25519Identity());
    await expect(other.start()).rejects.toMatchObject({ code: 'wrong_key' });
    rmSync(join(other.data, 'secrets.key'));
    await expect(other.start()).rejects.toMatchObject({ code: 'missing_key' });
    expect(readdirSync(other.data)).toEqual(['controller.pid', 'lock.db']);
    await expect(live.start(0, { database: undefined })).rejects.toThrow('uses PostgreSQL');
    await expect(live.start(0, { database: await postgres.createDatabase() })).rejects.toThrow('the database is empty');
    await query(database, "INSERT INTO migration VALUES ('future-1', 0)");
    await expect(live.start()).rejects.toMatchObject({ code: 'newer_store' });
    expect(await state()).toEqual(before);
  });
});

test('migrates to PostgreSQL, and back on another machine', async () => {
  const live = await open({ database: undefined });
  const check = await fill(live);
  await check(live);
  await expect(migrateToPostgres(live.data, database)).rejects.toMatchObject({ code: 'data_in_use' });
  await live.stop();
  await expect(live.start(0, { database })).rejects.toThrow('has an SQLite store');
  // This leaves the directory as an interruption before the commit would.
  await migrateToPostgres(live.data, await postgres.createDatabase());
  await migrateToPostgres(live.data, database);
  await live.start(0, { database });
  await check(live);
  const other = closing(live.sibling());
  await expect(migrateToSqlite(other.data, database)).rejects.toMatchObject({ code: 'data_in_use' });
  await live.stop();
  await migrateToSqlite(other.data, database);
  await other.start();
  await check(other);
  await expect(live.start(0, { database })).rejects.toThrow('its data was moved to SQLite');
  await expect(migrateToSqlite(live.data, database)).rejects.toThrow(other.data);
  const backup = streamBackup(live.data, {
    database,
    release: '',
    url: null,
    withoutArtifacts: false,
    madeAgain: new Set(),
  });
  await expect(buffer(backup)).rejects.toThrow('its data was moved to SQLite');
});

test('a migration that fails leaves both sides unchanged', async () => {
  const live = await open({ database: undefined });
  await fill(live);
  await live.stop();
  const store = () => hash('sha256', readFileSync(join(live.data, 'store.db')));
  const before = store();
  writeFileSync(join(live.data, 'blobs', sha256), 'damaged');
  await expect(migrateToPostgres(live.data, database)).rejects.toMatchObject({ code: 'damaged' });
  expect([store(), await tablesOf(database)]).toEqual([before, []]);
});

test.each(['SQLite', 'PostgreSQL'])('a backup of PostgreSQL restores to %s', async (kind) => {
  const live = await open();
  const check = await fill(live);
  rmSync(join(live.data, 'blobs', sha256));
  const other = closing(live.sibling());
  rmSync(other.data, { recursive: true });
  await expect(restoreBackup(other.data, 'backup', clientOf(live).backup(), database)).rejects.toMatchObject({
    code: 'not_empty',
  });
  const target = kind === 'SQLite' ? undefined : await postgres.createDatabase();
  await restoreBackup(other.data, 'backup', clientOf(live).backup(), target);
  expect(existsSync(join(other.data, 'store.db'))).toBe(kind === 'SQLite');
  await other.start(0, { database: target });
  await check(other);
});
