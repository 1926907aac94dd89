import type { Reader } from '../core/reader.ts';
import { greatest, overwrite } from '../core/sql.ts';
import { defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';

/**
 * Returns how long history is kept, in milliseconds. Null means forever, and undefined means not set since the upgrade.
 */
export const retentionOf = async ({ query }: Reader): Promise<number | null | undefined> =>
  (await query.selectFrom('retention').select('keep_ms').executeTakeFirst())?.keep_ms;

export const setRetention = defineStatement(({ query }: Transaction, keepMs: number | null) =>
  query
    .insertInto('retention')
    .values({ one: 1, keep_ms: keepMs })
    .onConflict(overwrite(['one'], ['keep_ms'])),
);

/** Returns the highest term of a site that can no longer be rolled back, or -1 if nothing was pruned. */
export const rollbackLimitOf = async ({ query }: Reader, site: string): Promise<number> =>
  (await query.selectFrom('rollback_limit').select('term').where('site', '=', site).executeTakeFirst())?.term ?? -1;

export const raiseRollbackLimit = defineStatement((transaction: Transaction, site: string, term: number) =>
  transaction.query
    .insertInto('rollback_limit')
    .values({ site, term })
    .onConflict((conflict) =>
      conflict.column('site').doUpdateSet({ term: greatest(transaction, 'rollback_limit.term', 'excluded.term') }),
    ),
);
