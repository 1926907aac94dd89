import type { RunEventOf } from '@rolecall/protocol';
import type { Reader } from '../core/reader.ts';
import { overwrite } from '../core/sql.ts';
import type { Transaction } from '../core/transaction.ts';
import { applyWrite } from '../core/write.ts';
import { Records } from '../records.ts';
import type { Tables } from '../tables/tables.ts';

type Created = RunEventOf<'created'>;

/** The origin of each backup, by its ticket. Its files name only the use, which several sites may have. */
export const backupTickets = new Records<{
  readonly name: string;
  readonly site: string;
  readonly use: string;
  readonly scheduled: boolean;
  readonly at: number;
}>('backup-ticket');

export async function recordRecipeStart(
  transaction: Transaction,
  { run, site, mode, intent, cause }: Created,
): Promise<void> {
  const { query } = transaction;
  if (mode !== 'apply' || intent.is !== 'recipe') return;
  const { ticket, use, recipe: kind, former } = intent;
  if (ticket) await query.insertInto('unfinished_recipe').values({ run, ticket }).execute();
  if (ticket && kind === 'backup')
    await applyWrite(
      transaction,
      backupTickets.put({ name: ticket, site, use, scheduled: cause === 'schedule', at: Date.now() }),
    );
  // A drill that follows an unfinished one only cleans up.
  if (kind === 'backup' || (kind === 'drill' && former === 'none'))
    await query
      .insertInto('last_backup_run')
      .values({ site, use, kind, run })
      .onConflict(overwrite(['site', 'use', 'kind'], ['run']))
      .execute();
}

/** Completes the recipe for all runs that share its ticket. */
export async function recordRecipeSuccess({ query }: Transaction, { intent }: Created): Promise<void> {
  if (intent.is === 'recipe' && intent.ticket)
    await query.deleteFrom('unfinished_recipe').where('ticket', '=', intent.ticket).execute();
}

/** Returns the last backup and the last drill of each cluster. */
export const lastBackupRuns = ({ query }: Reader): Promise<readonly Tables['last_backup_run'][]> =>
  query.selectFrom('last_backup_run').selectAll().orderBy('run').execute();
