import type { RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { overwrite } from '../core/sql.ts';
import { defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite, defineWrite } from '../core/write.ts';

/** A run's exclusive right to write to a site. */
export interface Lease {
  readonly site: string;
  readonly run: RunId;
  /** Monotonically increasing fencing token. Agents reject a term lower than one they have already accepted. */
  readonly term: number;
}

/**
 * Returns the site's lease for a new run. The caller commits it together with the run, and with the end of the run that
 * it `follows`.
 * @throws ControllerError `site_busy`, naming the run that holds the lease
 */
export async function nextLease(reader: Reader, site: string, run: RunId, follows?: RunId): Promise<Lease> {
  const holder = await reader.query
    .selectFrom('lease')
    .innerJoin('run', 'run.id', 'lease.run')
    .select(['lease.run', 'operator'])
    .where('lease.site', '=', site)
    .where('finished', 'is', null)
    .executeTakeFirst();
  if (holder !== undefined && holder.run !== follows) {
    throw new ControllerError('site_busy', `${holder.operator} is currently applying ${site} in run ${holder.run}`, {
      hint: `follow it with: controller runs show ${holder.run} --follow, or stop it with: controller runs cancel ${holder.run}`,
    });
  }
  // All sites share one sequence, because a host may belong to more than one site.
  return { site, run, term: (await highestTerm(reader)) + 1 };
}

export const setLease = defineStatement(({ query }: Transaction, { site, run, term }: Lease) =>
  query
    .insertInto('lease')
    .values({ site, run, term })
    .onConflict(overwrite(['site'], ['run', 'term'])),
);

/** There is only one row, but every connecting agent reads it. */
const termRows = defineLookup(
  ({ query }) =>
    query.selectFrom('obeyed_term').select([
      'term',
      'restored',
      query
        .selectFrom('lease')
        .select(({ fn }) => fn.max('term').as('term'))
        .as('leased'),
    ]),
  () => '',
);

/** Returns a term that is lower than that of every future run. */
export async function highestTerm(reader: Reader): Promise<number> {
  const [row] = await termRows(reader, '');
  return Math.max(row?.term ?? 0, row?.leased ?? 0);
}

/**
 * Upper bound on the number of runs between a backup and its restore. Terms further ahead are ignored, so that a host
 * can't exhaust the sequence.
 */
const MAX_TERMS_AHEAD = 100_000;

/**
 * Advances the term past any that a previous controller could have issued from this store. Using `now` (epoch
 * milliseconds) ensures that an old controller never catches up, since it would have to start a run every millisecond.
 */
export const advanceTermAfterRestore = defineWrite(async (transaction: Transaction, now: number): Promise<void> => {
  const term = Math.max(now, (await highestTerm(transaction)) + MAX_TERMS_AHEAD + 1);
  await transaction.query.updateTable('obeyed_term').set({ term, restored: term }).execute();
});

/** Returns the minimum term since the store was restored, or 0 if it never was. */
export const restoredTerm = async (reader: Reader): Promise<number> => (await termRows(reader, ''))[0]?.restored ?? 0;

/**
 * Returns true if the term is too high to come from this controller, even before a restore. That means another
 * controller has replaced it.
 */
export const isSuccessorTerm = async (reader: Reader, term: number): Promise<boolean> =>
  term > (await highestTerm(reader)) + MAX_TERMS_AHEAD;

/**
 * Records the term that a host has accepted. It can be ahead of ours if the store was restored from an older backup.
 * The next lease gets a higher term, so that the host doesn't reject its work.
 */
export const recordHostTerm = defineBulkWrite(
  { key: (_term: number) => 'term', repeats: true },
  async (transaction, calls) => {
    const before = await highestTerm(transaction);
    let highest = before;
    for (const [term] of calls) if (term > highest && term <= highest + MAX_TERMS_AHEAD) highest = term;
    if (highest > before) await transaction.query.updateTable('obeyed_term').set({ term: highest }).execute();
  },
);
