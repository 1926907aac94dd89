import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { unaddressedNotices } from '../../store/runs/run-results.ts';
import type { Outbox } from './outbox.ts';

/** Moves the notices that were queued with the events of runs to the queues of their destinations. */
export async function addressNotices(database: Database, outbox: Pick<Outbox, 'writesFor'>): Promise<void> {
  for (const { name, notice } of await unaddressedNotices.list(database))
    await commit(database, unaddressedNotices.drop(name), ...outbox.writesFor(notice));
}
