import type { RunEventOf } from '@rolecall/protocol';
import type { Reader } from '../core/reader.ts';
import { overwrite } from '../core/sql.ts';
import type { Transaction } from '../core/transaction.ts';
import type { Tables } from '../tables/tables.ts';

type Created = RunEventOf<'created'>;

export async function recordRecipeStart({ query }: Transaction, { run, site, mode, intent }: Created): Promise<void> {
  if (mode !== 'apply' || intent.is !== 'recipe') return;
  const { ticket, use, recipe: kind, former } = intent;
  if (ticket) await query.insertInto('unfinished_recipe').values({ run, ticket }).execute();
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
