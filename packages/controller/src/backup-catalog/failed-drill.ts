import type { BackupProblem } from '@rolecall/protocol/api/backups';
import { hasFailed } from '@rolecall/protocol/run-result';
import { realSiteName } from '../drill-site.ts';
import type { Database } from '../store/core/database.ts';
import { lastBackupRuns } from '../store/runs/recipe-runs.ts';
import { findRun } from '../store/runs/runs.ts';
import type { Subject } from '../stored-backups/records.ts';

/** A backup stays complete in the list even if a drill has found it damaged. */
export async function failedDrill(database: Database, subject: Subject): Promise<readonly BackupProblem[]> {
  const last = (await lastBackupRuns(database)).find(
    ({ site, use, kind }) => realSiteName(site) === subject.site && use === subject.use && kind === 'drill',
  );
  const run = last && (await findRun(database, last.run));
  if (run === undefined || !hasFailed(run.outcome)) return [];
  return [{ kind: 'drill-failed', message: `its last drill failed: see controller runs show ${run.run}` }];
}
