import * as fc from 'fast-check';
import { openSqlite, SqliteEngine } from '../sqlite/engine.ts';
import { commit, commitBatched } from './commit.ts';
import { Database } from './database.ts';
import { defineBulkWrite, defineWrite } from './write.ts';

async function setup() {
  const database = await openSqlite(':memory:');
  await database.run('CREATE TABLE number (value INTEGER PRIMARY KEY)');
  const statements: number[] = [];
  const add = defineBulkWrite({ key: (value: number) => `${value}` }, async (transaction, calls) => {
    statements.push(calls.length);
    await transaction.run('INSERT INTO number SELECT value FROM json_each(?)', calls.flat());
  });
  const stored = async () => (await database.all<{ value: number }>('SELECT * FROM number')).map(({ value }) => value);
  return { database, statements, add, stored };
}

const fail = defineWrite(async () => {
  throw new Error('no');
});

test('merges the writes of one event-loop turn into one statement', async () => {
  const { database, statements, add, stored } = await setup();
  await Promise.all([1, 2, 3].map((value) => commitBatched(database, add(value))));
  expect([statements, await stored()]).toEqual([[3], [1, 2, 3]]);
});

test('rolls back and rejects only the commit that throws', async () => {
  const { database, add, stored } = await setup();
  const commits = [[add(1)], [add(2), fail()], [add(3)]].map((writes) => commitBatched(database, ...writes));
  expect((await Promise.allSettled(commits)).map(({ status }) => status)).toEqual([
    'fulfilled',
    'rejected',
    'fulfilled',
  ]);
  expect(await stored()).toEqual([1, 3]);
});

test('does not show uncommitted rows to a concurrent read', async () => {
  const { database, add, stored } = await setup();
  let seen: Promise<number[]> | undefined;
  const read = defineWrite(async () => {
    seen = stored();
  });
  await expect(commit(database, add(1), read(), fail())).rejects.toThrow('no');
  expect(await seen).toEqual([]);
});

test('yields to the event loop between the groups of a long queue', async () => {
  const { database, statements, add } = await setup();
  const commits = Array.from({ length: 2_500 }, (_, value) => commitBatched(database, add(value)));
  const seen = await new Promise((resolve) => setImmediate(() => resolve(statements.length)));
  await Promise.all(commits);
  expect([seen, statements]).toEqual([1, [1_000, 1_000, 500]]);
});

test('keeps the order of the writes of each key, and never moves a write past an ordinary one', async () => {
  const { database } = await setup();
  const call = fc.tuple(fc.constantFrom('once', 'repeats', 'ordinary'), fc.constantFrom('a', 'b', 'c'));
  await fc.assert(
    fc.property(fc.array(call, { maxLength: 30, size: 'max' }), async (calls) => {
      const order: number[] = [];
      const bulk = (repeats: boolean) =>
        defineBulkWrite({ key: (key: string, _index: number) => key, repeats }, async (_, merged) => {
          if (!repeats) expect(new Set(merged.map(([key]) => key)).size).toBe(merged.length);
          order.push(...merged.map(([, index]) => index));
          return merged.map(([, index]) => index);
        });
      const ordinary = defineWrite(async (_, _key: string, index: number) => order.push(index) && index);
      const kinds = { once: bulk(false), repeats: bulk(true), ordinary };
      const results = await commit(database, ...calls.map(([kind, key], index) => kinds[kind](key, index)));
      expect(results).toEqual([...calls.keys()]);
      for (const key of 'abc') {
        const related = order.filter((index) => calls[index]?.[0] === 'ordinary' || calls[index]?.[1] === key);
        expect(related).toEqual(related.toSorted((x, y) => x - y));
      }
    }),
  );
});

test('does not retry the commits of a group whose transaction cannot begin', async () => {
  const engine = new SqliteEngine(':memory:');
  const database = await Database.open(engine);
  let attempts = 0;
  engine.transact = () => Promise.reject(new Error(`database is locked (${++attempts})`));
  const results = await Promise.allSettled([1, 2, 3].map(() => commitBatched(database, fail())));
  expect([attempts, results.map(({ status }) => status)]).toEqual([1, ['rejected', 'rejected', 'rejected']]);
});

test('does not move a write past another operation with the same scope', async () => {
  const { database } = await setup();
  const order: string[] = [];
  const define = () =>
    defineBulkWrite<[string]>({ key: (key) => key, scope: () => 'shared' }, async (_, calls) => {
      order.push(calls.join());
    });
  const [forget, record] = [define(), define()];
  await commit(database, forget('a'), forget('b'), record('c'), forget('d'));
  expect(order).toEqual(['a,b', 'c', 'd']);
});
