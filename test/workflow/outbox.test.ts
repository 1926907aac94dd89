import type { Endpoint } from '../../packages/controller/src/contract/integrations.ts';
import { destinationOf } from '../../packages/controller/src/run/notify/endpoints.ts';
import { type Destination, Outbox } from '../../packages/controller/src/run/notify/outbox.ts';
import { commit } from '../../packages/controller/src/store/commit.ts';
import type { Database } from '../../packages/controller/src/store/database.ts';
import { openSqlite } from '../../packages/controller/src/store/sqlite/engine.ts';
import { type Receiver, startReceiver } from './receiver.ts';

const { signal } = new AbortController();
const HOUR_MS = 3_600_000;
let receiver: Receiver;
let database: Database;

beforeEach(async () => {
  receiver = await startReceiver();
  database = await openSqlite(':memory:');
});
afterEach(async () => {
  receiver.close();
  await database.close();
});

/** Queues one notice. Each delivery gets a new outbox, as after a restart. */
async function queue(endpoint: Partial<Endpoint>, why = 'down'): Promise<(laterMs: number) => Promise<void>> {
  const destination = destinationOf({ name: 'chat', type: 'webhook', url: receiver.url, ...endpoint });
  const open = () => new Outbox(database, [destination], { error: () => {} });
  await commit(database, ...open().writesFor({ event: 'fetch-failed', follow: 'shop', why }));
  const now = Date.now();
  return (laterMs) => open().deliver(destination, now + laterMs, signal);
}

test('a refused notice is retried after a pause, and delivered once', async () => {
  const deliver = await queue({});
  receiver.status = 503;
  await deliver(0);
  receiver.status = 200;
  await deliver(1);
  expect(receiver.bodies).toEqual([]);
  await deliver(HOUR_MS);
  await deliver(2 * HOUR_MS);
  expect(receiver.bodies.map((body) => JSON.parse(body))).toMatchObject([{ event: 'fetch-failed', why: 'down' }]);
});

test('a notice is given up after a day', async () => {
  const deliver = await queue({});
  receiver.status = 500;
  await deliver(25 * HOUR_MS);
  receiver.status = 200;
  await deliver(26 * HOUR_MS);
  expect(receiver.bodies).toEqual([]);
});

test('an endpoint gets only its events', async () => {
  await (await queue({ events: ['drift'] }))(0);
  expect(receiver.bodies).toEqual([]);
});

test('text for Slack cannot mention anyone or leave its code block', async () => {
  await (await queue({ type: 'slack' }, '``` <!channel>'))(0);
  expect(JSON.parse(receiver.bodies.join())).toEqual({
    text: "```\nRolecall fetch-failed: follow shop: ''' &lt;!channel&gt;\n```",
  });
});

test.each([
  [0, 1_101],
  [1, 1_000],
])('after %i failed attempts, %i notices of a burst arrive, with failures before drift', async (failures, count) => {
  const sent: string[] = [];
  let attempts = 0;
  const destination: Destination = {
    name: 'chat',
    retries: true,
    async send({ notice }) {
      if (attempts++ < failures) throw new Error('down');
      sent.push(notice.event);
    },
  };
  const outbox = new Outbox(database, [destination], { error: () => {} });
  const drift = Array.from({ length: 1_100 }, () => outbox.writesFor({ event: 'drift-unknown', why: 'offline' }));
  await commit(database, ...drift.flat(), ...outbox.writesFor({ event: 'fetch-failed', follow: 'shop', why: 'down' }));
  for (const laterMs of [0, HOUR_MS]) await outbox.deliver(destination, Date.now() + laterMs, signal);
  expect([sent[0], sent.length]).toEqual(['fetch-failed', count]);
});
