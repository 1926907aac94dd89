import { ControllerError } from '@rolecall/protocol/controller-error';
import { Reader } from '../core/reader.ts';
import { checkUsable, isInstalled, withSession } from './installation.ts';
import { type LeaseState, NOW, READ_LEASE } from './lease.ts';

/** A controller that reached the database this recently counts as running. */
const RUNNING_MS = 10_000;

/** Runs `work` in a transaction that sees the database as of one moment. It does not block the leader. */
export const withSnapshot = <T>(url: string, work: (snapshot: Reader) => Promise<T>): Promise<T> =>
  withSession(url, async (execute) => {
    if (!(await isInstalled(execute)))
      throw new ControllerError('wrong_database', 'the database is empty', { hint: 'Check the database URL.' });
    await execute('BEGIN ISOLATION LEVEL REPEATABLE READ; SET LOCAL idle_in_transaction_session_timeout = 0', []);
    const result = await work(new Reader('postgres', execute));
    await execute('COMMIT', []);
    return result;
  });

/**
 * Stops all controllers from using the database, so that a forgotten standby cannot lead with old data. It must be the
 * first call in a snapshot, and is undone if the snapshot fails.
 * @throws ControllerError `data_in_use`
 */
export async function retire(snapshot: Reader, target: string): Promise<LeaseState> {
  await snapshot.run('LOCK TABLE leader_lease, write_fence IN EXCLUSIVE MODE');
  await checkUsable(snapshot.execute, target);
  const running = await snapshot.all<{ name: string }>(
    `SELECT name FROM controller WHERE NOT stopped AND seen > ${NOW} - ${RUNNING_MS} ORDER BY name`,
  );
  if (running.length > 0) {
    throw new ControllerError(
      'data_in_use',
      `the database is in use by ${running.map(({ name }) => name).join(', ')}`,
      {
        hint: 'Stop all controllers first.',
      },
    );
  }
  await snapshot.run('UPDATE leader_lease SET moved_to = ?, epoch = epoch + 1, holder = NULL', target);
  await snapshot.run('UPDATE write_fence SET epoch = epoch + 1');
  return (await snapshot.get(READ_LEASE)) as LeaseState;
}
