import { driftOf } from '../../run/drift/drift.ts';
import { backfillVersions } from '../../run/versions/backfill.ts';
import { bedForEach } from '../../testing/bed.ts';
import { driftLines, Versions } from '../../testing/versions.ts';
import { appliedStateSchema } from './applied-state.ts';
import { driftEditSchema } from './drift-edits.ts';
import { driftWarningSchema } from './run-results.ts';
import { siteVersionSchema } from './site-versions.ts';

const bed = bedForEach();
const versions = new Versions(bed);
const apply = async (version: number, limit: string | null = null, operator = 'ann') =>
  versions.apply({ ...(await versions.of(version)), limit }, { operator });

/** Undoes the migration, then restarts the controller so that it runs again. */
async function upgrade(): Promise<void> {
  const statements = `
    DROP TABLE drift_result; DROP TABLE partial_write; DROP TABLE partial_write_before; DROP INDEX applied_mismatch;
    DROP TABLE instance_change; DROP TABLE instance_version; DROP TABLE deployment; DROP TABLE desired_version;
    DROP TABLE site_version; CREATE TABLE automatic_version (site TEXT, run TEXT);
    ALTER TABLE applied DROP COLUMN mismatch; ALTER TABLE run DROP COLUMN drift_check;
    DELETE FROM migration WHERE id IN ('${siteVersionSchema.id}', '${appliedStateSchema.id}', '${driftEditSchema.id}', '${driftWarningSchema.id}')`;
  for (const statement of statements.split(';')) await bed.controller.database.run(statement);
  await bed.end();
  await backfillVersions((await bed.open()).services);
}

test("an upgrade derives each host's version from limited, failed and rolled-back runs", async () => {
  await apply(1);
  await apply(2, 'a', 'bob');
  await versions.rollback((await apply(3)).run);
  await versions.rollback((await apply(2, 'b')).run);
  bed.agent('c').behaviour.interrupt = () => ({ after: 1, outcome: 'failed' });
  await apply(2, 'c');
  await upgrade();
  expect(await versions.recorded()).toEqual({
    ...{ 'app@a': '2 by bob', 'app@b': '1 by ann', 'app@c': '1 by ann' },
    ...{ 'cron@b': '1 by ann', 'cron@c': '2 by ann' },
  });
  bed.agent('a').alter('file:/etc/app/only-2');
  const drift = await versions.drift();
  expect(driftLines(drift)).toEqual(['app@a update file /etc/app/only-2']);
  expect(drift?.unknown).toMatchObject([{ host: 'c', use: 'app' }]);
});

test('an upgrade keeps the drift that the last plan found', async () => {
  await apply(1);
  bed.agent('b').alter('file:/etc/cron');
  await versions.plan(await versions.of(1));
  await versions.plan(await versions.of(3));
  await upgrade();
  expect(driftLines((await driftOf(bed.controller.database))[0])).toEqual(['cron@b update file /etc/cron']);
});
