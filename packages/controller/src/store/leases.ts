import type { RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';
import { findRun } from './runs.ts';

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
export function nextLease(database: Database, site: string, run: RunId, follows?: RunId): Lease {
  const held = database.get<{ run: RunId }>('SELECT run FROM lease WHERE site = ?', site);
  const holder = held === undefined ? undefined : findRun(database, held.run);
  if (holder !== undefined && holder.finished === null && holder.run !== follows) {
    throw new ControllerError('site_busy', `${holder.operator} is currently applying ${site} in run ${holder.run}`, {
      hint: `follow it with: controller runs show ${holder.run} --follow`,
    });
  }
  return { site, run, term: nextTerm(database) };
}

export const setLease = defineWrite((database: Database, { site, run, term }: Lease): number =>
  database.run(
    'INSERT INTO lease (site, run, term) VALUES (?, ?, ?) ON CONFLICT (site) DO UPDATE SET run = excluded.run, term = excluded.term',
    ...[site, run, term],
  ),
);

/** All sites share one sequence, because a host may belong to more than one site. */
const nextTerm = (database: Database): number => highestTerm(database) + 1;

const highestTerm = (database: Database): number =>
  database.get<{ term: number }>(
    'SELECT max(term, (SELECT coalesce(max(term), 0) FROM lease)) AS term FROM obeyed_term',
  )?.term ?? 0;

/**
 * Upper bound on the number of runs between a backup and its restore. Terms further ahead are ignored, so that a host
 * can't exhaust the sequence.
 */
const MAX_TERMS_AHEAD = 100_000;

/**
 * Advances the term past any that a previous controller could have issued from this store. Using `now` (epoch
 * milliseconds) ensures that an old controller never catches up, since it would have to start a run every millisecond.
 */
export const advanceTermAfterRestore = defineWrite((database: Database, now: number): number =>
  database.run(
    'UPDATE obeyed_term SET term = ?1, restored = ?1',
    Math.max(now, highestTerm(database) + MAX_TERMS_AHEAD + 1),
  ),
);

/** Returns the minimum term since the store was restored, or 0 if it never was. */
export const restoredTerm = (database: Database): number =>
  database.get<{ restored: number }>('SELECT restored FROM obeyed_term')?.restored ?? 0;

/**
 * Returns true if the term is too high to come from this controller, even before a restore. That means another
 * controller has replaced it.
 */
export const isSuccessorTerm = (database: Database, term: number): boolean =>
  term > highestTerm(database) + MAX_TERMS_AHEAD;

/**
 * Records the term that a host has accepted. It can be ahead of ours if the store was restored from an older backup.
 * The next lease gets a higher term, so that the host doesn't reject its work.
 */
export const recordHostTerm = defineWrite((database: Database, term: number): void => {
  const highest = highestTerm(database);
  if (term > highest && term <= highest + MAX_TERMS_AHEAD) database.run('UPDATE obeyed_term SET term = ?', term);
});
