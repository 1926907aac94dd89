import * as fc from 'fast-check';
import { recordAuditEntry } from '../access/audit.ts';
import { commit } from '../core/commit.ts';
import type { Database } from '../core/database.ts';
import { defineWrite } from '../core/write.ts';
import { openSqlite } from '../sqlite/engine.ts';
import { Audit } from './audit.ts';

let database: Database;
let audit: Audit;
beforeEach(async () => {
  database = await openSqlite(':memory:');
  audit = new Audit(database);
});
afterEach(async () => database.close());

const record = async (count: number) => {
  for (let i = 1; i <= count; i++) await audit.record({ operator: 'anna', verb: 'apply', subject: `site ${i}` });
};
const empty = async () => database.run('DELETE FROM audit');

test('verifies an untouched chain and returns its last hash', async () => {
  expect(await audit.verify()).toEqual({ rows: 0, head: '0'.repeat(64), broken: null });
  await record(2_500);
  const [last] = await audit.list(1);
  expect(await audit.verify()).toEqual({ rows: 2_500, head: last?.hash, broken: null });
});

test.each(['at = at + 1', "operator = 'bert'", "verb = 'plan'", "subject = 'another'", "hash = upper(hash) || 'x'"])(
  'detects and identifies an edited row: %s',
  async (edit) => {
    await record(20);
    await database.run(`UPDATE audit SET ${edit} WHERE seq = 7`);
    const why = 'the row was modified or moved';
    expect(await audit.verify()).toMatchObject({ rows: 6, broken: { seq: 7, why } });
  },
);

test('identifies one or more deleted rows', async () => {
  await record(20);
  await database.run('DELETE FROM audit WHERE seq = 7');
  expect((await audit.verify()).broken).toEqual({ seq: 8, why: 'row 7 is missing' });
  await database.run('DELETE FROM audit WHERE seq BETWEEN 7 AND 12');
  expect((await audit.verify()).broken).toEqual({ seq: 13, why: 'rows 7 to 12 are missing' });
});

test('detects swapped rows, whether all columns or only one were swapped', async () => {
  const swap = async (columns: string) => {
    await empty();
    await record(20);
    const [a, b] = await Promise.all(
      [7, 8].map(async (seq) => database.get<Record<string, string>>('SELECT * FROM audit WHERE seq = ?', seq)),
    );
    for (const [row, seq] of [[a, 8] as const, [b, 7] as const]) {
      const names = columns.split(', ');
      const set = names.map((name) => `${name} = ?`).join(', ');
      await database.run(`UPDATE audit SET ${set} WHERE seq = ?`, ...names.map((name) => row?.[name] ?? ''), seq);
    }
  };
  for (const columns of ['operator, verb, subject, at, hash', 'subject']) {
    await swap(columns);
    expect((await audit.verify()).broken).toEqual({
      seq: 7,
      why: 'the row was modified or moved',
    });
  }
});

test('identifies the modified row for any change to a column', async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 30 }),
      fc.constantFrom('operator', 'verb', 'subject', 'hash'),
      fc.string(),
      async (seq, column, text) => {
        await empty();
        await record(30);
        const before = (await database.get<Record<string, string>>('SELECT * FROM audit WHERE seq = ?', seq))?.[column];
        await database.run(`UPDATE audit SET ${column} = ? WHERE seq = ?`, text, seq);
        const { broken } = await audit.verify();
        if (before === text) expect(broken).toBeNull();
        else expect(broken?.seq).toBe(seq);
      },
    ),
  );
});

test('detects a truncated or rebuilt chain using a previously recorded hash', async () => {
  await record(10);
  const { head } = await audit.verify();
  await record(5);
  expect((await audit.verify(head)).broken).toBeNull();
  await database.run('DELETE FROM audit WHERE seq >= 10');
  expect((await audit.verify()).broken).toBeNull();
  expect((await audit.verify(head)).broken?.why).toContain('no row has the expected hash');
  await empty();
  await record(15);
  await database.run('UPDATE audit SET at = at + 1 WHERE seq = 15');
  expect((await audit.verify(head)).broken).not.toBeNull();
});

test('rolls back an entry together with its transaction', async () => {
  const fail = defineWrite(() => Promise.reject(new Error('it did not work')));
  const entry = recordAuditEntry({ operator: 'ann', verb: 'test', subject: '' });
  await expect(commit(database, entry, fail())).rejects.toThrow('it did not work');
  expect(await audit.list(10)).toEqual([]);
});
