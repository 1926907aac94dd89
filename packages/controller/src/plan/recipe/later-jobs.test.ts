import { recordJobEnd, recordJobStart } from '../../store/applied/jobs.ts';
import { commit } from '../../store/core/commit.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { backupNotes } from './backup-notes.ts';
import { laterJobWarnings } from './later-jobs.ts';

test("names only the site's keyed jobs that succeeded after the backup", async () => {
  const database = await openSqlite(':memory:');
  const jobs = [
    ['shop', 'migrate', 'v2', 'succeeded'],
    ['shop', 'seed', 'v1', 'failed'],
    ['shop', 'healthy', null, 'succeeded'],
    ['shop', 'backup-keep', '20270103-114532-afc3x', 'succeeded'],
    ['wiki', 'upgrade-schema', 'v1', 'succeeded'],
    ['blog', 'schema', 'v1', 'succeeded'],
  ] as const;
  for (const [site, job, key, state] of jobs) {
    const record = { site, use: 'app', job, key, run: 'r1', host: 'db-1', assignment: null } as never;
    await commit(database, recordJobStart(record), recordJobEnd(record, state));
  }
  expect(await laterJobWarnings({ database }, 'shop', 0)).toEqual([expect.stringContaining('query: app.migrate [')]);
  expect(await laterJobWarnings({ database }, 'wiki', 0)).toEqual([expect.stringContaining('app.upgrade-schema')]);
  expect(await laterJobWarnings({ database }, 'shop', Date.now())).toEqual([]);
  expect(await laterJobWarnings({ database, scope: { sees: () => false } as never }, 'shop', 0)).toEqual([]);
  const notes = async (given: object, recipe = 'restore') =>
    (
      await backupNotes(
        { database } as never,
        { recipe, use: 'db', given } as never,
        { site: 'shop', hosts: [], params: {} } as never,
      )
    ).map(({ note, hint }) => `${note}; ${hint}`);
  expect(await notes({})).toEqual([expect.stringMatching(/may be newer.*app\.migrate \(.*retry app\.migrate$/)]);
  expect(await notes({ time: '2001-01-01T00:00:00Z' })).toEqual([expect.stringContaining('are newer')]);
  expect(await notes({ time: '2999-01-01T00:00:00+01:00' })).toEqual([]);
  expect(await notes({}, 'drill')).toEqual([]);
  await database.close();
});
