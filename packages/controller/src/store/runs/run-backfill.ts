import { hasFailed } from '@rolecall/protocol/run-result';
import { commit } from '../core/commit.ts';
import type { Database } from '../core/database.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineWrite } from '../core/write.ts';
import { positions } from '../records.ts';
import { createdOf, finishOf } from './run-events.ts';
import { settleFailures } from './run-failures.ts';
import { queueNotice } from './run-results.ts';

const PENDING = 'result-backfill';
/** How far release 0.2.0 had announced failed runs. */
const ANNOUNCED = 'failed-runs';

const replayResults = defineWrite(
  async (transaction: Transaction, announced: Awaited<ReturnType<typeof positions.get>>) => {
    const { query } = transaction;
    await query.deleteFrom('instance_failure').execute();
    const applies = query.selectFrom('run').select(['id', 'site', 'finished', 'outcome']).where('mode', '=', 'apply');
    const failedSites = new Set<string>();
    for (const { id, site, finished: at, outcome } of await applies.orderBy('finished').orderBy('id').execute()) {
      if (hasFailed(outcome)) failedSites.add(site);
      if (!failedSites.has(site)) continue;
      const [created, finished] = [await createdOf(transaction, id), await finishOf(transaction, id)];
      if (created === undefined || finished === undefined || at === null) continue;
      await settleFailures(transaction, { created, finished, at });
      if (announced !== undefined && at > announced.at && !announced.seen?.includes(id))
        await queueNotice(transaction, { created, finished, at });
    }
  },
);

/** Completes the migration of an older store, by deriving its open failures and unsent notices from its runs. */
export async function backfillResults(database: Database): Promise<void> {
  if ((await positions.get(database, PENDING)) === undefined) return;
  const announced = await positions.get(database, ANNOUNCED);
  await commit(database, replayResults(announced), positions.drop(PENDING), positions.drop(ANNOUNCED));
}
