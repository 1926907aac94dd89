import { lastBackup } from '../last-backup.ts';
import { openSqlite } from '../sqlite/engine.ts';
import { lastBackupSchema } from './last-backup.ts';

const UNCONFIRMED = 'data.backup:all, to be confirmed';

test.each([
  [[UNCONFIRMED], null],
  [[UNCONFIRMED, 'data.backup.stored:', UNCONFIRMED], 2],
  [[UNCONFIRMED, 'data.restore:a backup'], 1],
  [[UNCONFIRMED, 'data.restore:a database'], null],
  [['data.backup:all', 'data.backup:all', 'secrets.set:', 'data.backup.failed:all'], 1],
])('after the audit entries %j, the last backup is number %s', async (entries, expected) => {
  const database = await openSqlite(':memory:');
  const insert = "INSERT INTO audit (seq, at, verb, subject, operator, hash) VALUES (?, ?, ?, ?, 'ann', '')";
  for (const [index, entry] of entries.entries()) await database.run(insert, index + 1, index + 1, ...entry.split(':'));
  await database.run(lastBackupSchema.sql);
  expect(await lastBackup(database).finally(() => database.close())).toBe(expected);
});
