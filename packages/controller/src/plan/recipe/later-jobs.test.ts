import { recordJobEnd, recordJobStart } from '../../store/applied/jobs.ts';
import { commit } from '../../store/core/commit.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { laterJobWarnings } from './later-jobs.ts';

test("names only the site's keyed jobs that succeeded after the backup", async () => {
  const database = await openSqlite(':memory:');
  const jobs = [
    ['shop', 'migrate', 'v2', 'succeeded'],
    ['shop', 'seed', 'v1', 'failed'],
    ['shop', 'healthy', null, 'succeeded'],
    ['shop', 'backup-keep', 'v1', 'succeeded'],
    ['blog', 'schema', 'v1', 'succeeded'],
  ] as const;
  for (const [site, job, key, state] of jobs) {
    const record = { site, use: 'app', job, key, run: 'r1', host: 'db-1', assignment: null } as never;
    await commit(database, recordJobStart(record), recordJobEnd(record, state));
  }
  expect(await laterJobWarnings({ database }, 'shop', 0)).toEqual([expect.stringContaining('query: app.migrate. ')]);
  expect(await laterJobWarnings({ database }, 'shop', Date.now())).toEqual([]);
  expect(await laterJobWarnings({ database, scope: { sees: () => false } as never }, 'shop', 0)).toEqual([]);
  await database.close();
});
