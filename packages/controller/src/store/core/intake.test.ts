import { openSqlite } from '../sqlite/engine.ts';
import { afterCommit } from './commit.ts';
import { Intake, type Job } from './intake.ts';
import { defineWrite } from './write.ts';

const [a, b] = [{ host: 'a' }, { host: 'b' }];
const insert = defineWrite((transaction, text: string) => transaction.run('INSERT INTO message VALUES (?)', text));

async function setup() {
  const database = await openSqlite(':memory:');
  await database.run("CREATE TABLE message (text TEXT CHECK (text NOT LIKE '%unstorable'))");
  const events: string[] = [];
  const intake = new Intake<typeof a>(database, {
    refused: ({ host }, error) => events.push(`${host}: ${error}`),
    failed: ({ host }) => events.push(`${host}: failed`),
  });
  const add = (sender: typeof a, what: string, from: Job<typeof a>['from'] = 'agent') => {
    const text = `${sender.host} ${what}`;
    const decide = () => {
      if (what === 'wrong') throw new Error('no');
      return [insert(text), afterCommit(() => events.push(text))];
    };
    intake.add({ sender, from, load: () => decide });
  };
  const stored = async () => {
    await intake.flush();
    return (await database.all<{ text: string }>('SELECT text FROM message')).map(({ text }) => text);
  };
  return { add, stored, events };
}

test("drops a sender's messages after a rejected one, but keeps controller records and other senders' messages", async () => {
  const { add, stored, events } = await setup();
  for (const what of ['1', 'wrong', '2', 'wrong']) add(a, what);
  for (const what of ['1', '2']) add(b, what);
  add(a, 'unlinked', 'controller');
  expect(await stored()).toEqual(['a 1', 'b 1', 'b 2', 'a unlinked']);
  expect(events).toEqual(['a 1', 'b 1', 'b 2', 'a: Error: no', 'a unlinked']);
});

test('stores nothing more from a connection whose commit failed, but accepts the next connection', async () => {
  const { add, stored, events } = await setup();
  add(a, 'unstorable');
  add(b, '1');
  expect(await stored()).toEqual(['b 1']);
  add(a, '2');
  add({ host: 'a' }, 'again');
  expect(await stored()).toEqual(['b 1', 'a again']);
  expect(events).toContain('a: failed');
});
