import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { recordAuditEntry } from '../access/audit.ts';
import { commit } from '../core/commit.ts';
import type { Database } from '../core/database.ts';
import { TestPostgres } from '../testing/postgres.ts';
import { openPostgres } from './open.ts';

let postgres: TestPostgres;
const opened: Database[] = [];
beforeAll(async () => {
  postgres = await TestPostgres.open();
});
afterEach(() => Promise.all(opened.splice(0).map((database) => database.close())));
afterAll(() => postgres.close());

async function open(url: string): Promise<Database> {
  const database = await openPostgres(url);
  opened.push(database);
  return database;
}

const record = (database: Database, subject: string) =>
  commit(database, recordAuditEntry({ operator: 'ann', verb: 'test', subject }));
const subjects = async (database: Database) =>
  (await database.all<{ subject: string }>('SELECT subject FROM audit ORDER BY seq')).map(({ subject }) => subject);

test('rejects the writes of a process after another one has opened the store', async () => {
  const url = await postgres.createDatabase();
  const first = await open(url);
  await record(first, 'before');
  const second = await open(url);
  await expect(record(first, 'after')).rejects.toMatchObject({ code: 'store_closed' });
  expect(await subjects(second)).toEqual(['before']);
});

test('completes a commit that was made while the server was down', async () => {
  const database = await open(await postgres.createDatabase());
  await postgres.stop('fast');
  await Promise.all([record(database, 'during'), postgres.start()]);
  expect(await subjects(database)).toEqual(['during']);
});

test.each([-1, 1])('stops writing to a database whose commits are off by %i', async (difference) => {
  const database = await open(await postgres.createDatabase());
  await database.run('UPDATE write_fence SET commits = commits + ?', difference);
  await expect(record(database, 'after')).rejects.toMatchObject({ code: 'store_closed' });
});

test('stores a commit once if the reply to it is lost', async () => {
  let repliesToDrop = 0;
  const proxy = createServer((client) => {
    const server = connect(postgres.port, '127.0.0.1');
    client
      .on('error', () => {})
      .on('close', () => server.destroy())
      .pipe(server);
    server
      .on('error', () => {})
      .on('data', (data) => {
        if (repliesToDrop === 0 || !data.includes('COMMIT')) return void client.write(data);
        repliesToDrop--;
        client.destroy();
      });
  }).unref();
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const url = new URL(await postgres.createDatabase());
  url.port = String((proxy.address() as AddressInfo).port);
  const database = await open(url.href);
  repliesToDrop = 1;
  await record(database, 'once');
  await record(database, 'next');
  expect([repliesToDrop, await subjects(database)]).toEqual([0, ['once', 'next']]);
  proxy.close();
});
