import { controllerBackupStatus, controllerBackups } from '../../store/controller-backups.ts';
import type { StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { followedSites, rotationRequests, rotations, schedules } from '../../store/records.ts';

/**
 * Returns the writes that pause a restored store's background work. It would otherwise repeat tasks that have run since
 * the backup, and deploy passwords that have been revoked.
 */
export async function pauseWorkflows(database: Database): Promise<readonly StoreWrite[]> {
  const writes: StoreWrite[] = [];
  for (const site of await followedSites.list(database)) writes.push(followedSites.put({ ...site, paused: true }));
  for (const schedule of await schedules.list(database))
    writes.push(schedules.put({ ...schedule, paused: true, active: undefined, queued: undefined }));
  for (const records of [rotations, rotationRequests]) {
    const open = (await records.list(database)).filter(({ phase }) => phase !== 'done');
    writes.push(
      ...open.map((rotation) => records.put({ ...rotation, error: 'The controller was restored from a backup' })),
    );
  }
  for (const { approved, ...record } of await controllerBackups.list(database))
    writes.push(
      controllerBackups.put({ ...record, approved: approved && { ...approved, paused: true } }),
      controllerBackupStatus.drop(record.name),
    );
  return writes;
}
