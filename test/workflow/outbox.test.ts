import type { Endpoint } from '../../packages/controller/src/contract/integrations.ts';
import { destinationOf } from '../../packages/controller/src/run/notify/endpoints.ts';
import { type Destination, Outbox } from '../../packages/controller/src/run/notify/outbox.ts';
import { commit } from '../../packages/controller/src/store/core/commit.ts';
import type { Database } from '../../packages/controller/src/store/core/database.ts';
import { unaddressedNotices } from '../../packages/controller/src/store/runs/run-results.ts';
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

test('notices are given up after a day, and their number is reported', async () => {
  await queue({});
  const deliver = await queue({ events: ['fetch-failed'] });
  receiver.status = 500;
  for (let minutes = 0; minutes < 10; minutes++) await deliver(25 * HOUR_MS + minutes * 60_000);
  receiver.status = 200;
  await deliver(26 * HOUR_MS);
  expect(receiver.bodies.map((body) => JSON.parse(body))).toMatchObject([{ event: 'notifications-dropped', count: 2 }]);
});

test.each([
  ['seconds', '3600'],
  ['a date', new Date(Date.now() + HOUR_MS).toUTCString()],
])('Retry-After with %s pauses the whole queue', async (_, value) => {
  await queue({}, 'first');
  const deliver = await queue({}, 'second');
  Object.assign(receiver, { status: 429, headers: { 'retry-after': value } });
  await deliver(0);
  receiver.status = 200;
  await deliver(HOUR_MS / 2);
  expect(receiver.bodies).toEqual([]);
  await deliver(2 * HOUR_MS);
  expect(receiver.bodies.map((body) => JSON.parse(body).why).sort()).toEqual(['first', 'second']);
});

test('a recurring problem is announced once', async () => {
  const destination = destinationOf({ name: 'chat', type: 'webhook', url: receiver.url });
  const outbox = new Outbox(database, [destination], { error: () => {} });
  for (const why of ['a', 'a', 'b', 'a']) outbox.notify({ event: 'automatic-blocked', site: 'shop', why });
  await commit(database, ...outbox.writesFor({ event: 'expiry-blocked', why: 'last' }));
  await outbox.deliver(destination, Date.now(), signal);
  expect(receiver.bodies.map((body) => JSON.parse(body).why)).toEqual(['a', 'b', 'last']);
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

test.each([0, 1])('after %i failed attempts, a whole burst arrives, with failures before drift', async (failures) => {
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
  expect([sent[0], sent.length]).toEqual(['fetch-failed', 1_101]);
});

test.each([
  ['chat', []],
  ['pager', [expect.stringContaining('notifications queued for chat')]],
])(
  'a controller with the endpoint %s reports the queues that it cannot deliver, and keeps them',
  async (name, errors) => {
    const deliver = await queue({});
    const notice = { event: 'run-waiting', site: 'shop', run: 'run', why: 'it has no destination yet' } as const;
    await commit(database, unaddressedNotices.put({ name: 'run', notice }));
    const logged: unknown[] = [];
    const destination = destinationOf({ name, type: 'webhook', url: receiver.url });
    const outbox = new Outbox(database, [destination], { error: (message: unknown) => void logged.push(message) });
    const stop = outbox.start(() => async () => {});
    await stop();
    await deliver(0);
    expect([logged, receiver.bodies.length]).toEqual([errors, 1]);
  },
);
