import { ACCOUNT, DATA } from '../../paths.ts';
import type { Context } from '../context.ts';
import type { Change } from './changes.ts';

/** These files list what cassandra-finish must do after a change, as lines of KEYSPACE=COPIES. */
export const REPAIR_DUE = `${DATA}/repair-due`;
export const CLEANUP_DUE = `${DATA}/cleanup-due`;

export const markerOf = ({ keyspace, factor }: Change): string => `${keyspace}=${factor}`;

export const dueRepairs = async ({ files }: Context): Promise<readonly string[]> =>
  (await files.read(REPAIR_DUE))?.split('\n') ?? [];

export async function addMarker({ run }: Context, path: string, change: Change): Promise<void> {
  // The data directory belongs to the cassandra user, so do not write to it as root.
  await run(['runuser', '-u', ACCOUNT, '--', 'tee', '-a', path], { input: `${markerOf(change)}\n` });
  await run(['sync', '-f', DATA], { timeout: '1h' });
}
