import { excludedBy, type InstanceId, type LockName, type RunId } from '@rolecall/protocol';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { isIn } from '../core/sql.ts';
import { defineConditional, defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineWrite, NO_WRITE, type StoreWrite } from '../core/write.ts';

/** A lock that is currently held. */
export interface HeldLock {
  readonly name: LockName;
  /** The site whose cluster it locks. Empty for a lock that applies to all sites. */
  readonly scope: string;
  readonly site: string;
  readonly run: RunId;
  /** The run's fencing token. */
  readonly term: number;
  /** A job, or `USE@-` when the members of a use are being changed. */
  readonly holder: InstanceId;
  /** Epoch milliseconds. */
  readonly since: number;
  /** True if the protected work has started and its outcome is unknown. Such a lock outlives its run. */
  readonly kept: boolean;
  /** True if the run is still active and the holder has not ended in it. */
  readonly open: boolean;
}

export interface Holder extends Pick<HeldLock, 'site' | 'run' | 'term' | 'holder'> {
  /** The scope of each requested lock. Locks that are not listed apply to all sites. */
  readonly scopes?: Readonly<Record<LockName, string>>;
}

export const scopeOf = ({ scopes }: Holder, name: LockName): string => scopes?.[name] ?? '';

/** A lookup without a key, so that concurrent callers share one query. */
const lockRows = defineLookup(
  ({ query }) =>
    query
      .selectFrom('lock')
      .leftJoin('run', (join) => join.onRef('run.id', '=', 'lock.run').on('run.finished', 'is', null))
      .selectAll('lock')
      .select('run.id as openRun')
      .where((eb) => eb('kept', '=', 1).or('run.id', 'is not', null))
      .orderBy('name')
      .orderBy('scope'),
  () => '',
);

/** Returns all locks in effect. Finished runs only hold their kept locks. */
export const heldLocks = async (reader: Reader): Promise<readonly HeldLock[]> =>
  (await lockRows(reader, '')).map(({ kept, openRun, ended, ...row }) => ({
    ...row,
    kept: kept === 1,
    open: openRun !== null && ended === 0,
  }));

/** Returns the locks held by other runs, or by holders in this run that have ended. */
export const locksHeldByOthers = async (reader: Reader, run: RunId): Promise<readonly HeldLock[]> =>
  (await heldLocks(reader)).filter((lock) => lock.run !== run || !lock.open);

/**
 * Returns true if `by` is the lock's holder: either in the same run, or in a later run once it has ended in the earlier
 * one.
 */
export const isSameHolder = (held: HeldLock, by: Holder): boolean =>
  held.holder === by.holder && held.site === by.site && (held.run === by.run || !held.open);

/** Returns another holder's lock that conflicts with `name`, or undefined if the lock is available. */
export const conflictingLock = (held: readonly HeldLock[], name: LockName, by: Holder): HeldLock | undefined => {
  const excluded = excludedBy(name);
  const scope = scopeOf(by, name);
  const overlaps = (other: HeldLock): boolean => scope === '' || other.scope === '' || other.scope === scope;
  return held.find((other) => excluded.includes(other.name) && overlaps(other) && !isSameHolder(other, by));
};

async function putLock({ query }: Transaction, by: Holder, name: LockName): Promise<void> {
  const { site, run, term, holder } = by;
  const scope = scopeOf(by, name);
  // The same holder may have kept the lock under an older release, without a scope.
  const replaced = await query
    .deleteFrom('lock')
    .where('name', '=', name)
    .where((eb) => eb('scope', '=', scope).or(eb.and({ site, holder })))
    .returningAll()
    .execute();
  const since = replaced.find((lock) => lock.run === run)?.since ?? Date.now();
  const kept = Number(replaced.some((lock) => lock.kept === 1));
  await query.insertInto('lock').values({ name, scope, site, run, term, holder, since, kept }).execute();
}

/** Acquires all of the locks or none. */
const takeLocks = defineWrite(
  async (transaction: Transaction, by: Holder, names: readonly LockName[]): Promise<void> => {
    const held = await heldLocks(transaction);
    if (names.some((name) => conflictingLock(held, name, by) !== undefined))
      throw new LocksTaken(`${names.join(', ')}: already locked`);
    for (const name of names) await putLock(transaction, by, name);
  },
);

/** Thrown when another holder acquired a lock first. */
export class LocksTaken extends Error {}

/**
 * Acquires all of the locks.
 * @throws LocksTaken if any is held by someone else, which rolls back the whole commit
 */
export const claimLocks = (by: Holder, names: readonly LockName[]): StoreWrite<void> =>
  names.length === 0 ? NO_WRITE : takeLocks(by, names);

/**
 * Call when a holder's work is dispatched. Its locks are then kept until the outcome is known, even if the run ends.
 */
export const keepLocks = defineStatement(({ query }: Transaction, run: RunId, holder: InstanceId) =>
  query.updateTable('lock').set({ kept: 1 }).where('run', '=', run).where('holder', '=', holder),
);

/** Releases all locks of one holder. */
export const dropLocks = defineStatement(({ query }: Transaction, run: RunId, holder: InstanceId) =>
  query.deleteFrom('lock').where('run', '=', run).where('holder', '=', holder),
);

const holderRows = defineLookup(
  (reader, runs) =>
    reader.query
      .selectFrom('lock')
      .select(['run', 'holder'])
      .distinct()
      .where(isIn(reader, 'run', runs))
      .where('ended', '=', 0)
      .orderBy('holder'),
  ({ run }) => run,
);

/** Returns the lock holders of a run that have not ended yet. */
export const openHolders = async (reader: Reader, run: RunId): Promise<readonly InstanceId[]> =>
  (await holderRows(reader, run)).map(({ holder }) => holder);

/**
 * Releases the locks of holders that have ended. Kept locks remain, but are marked as ended so that nothing waits for
 * the holder.
 */
export const releaseLocks = defineWrite(
  async (transaction: Transaction, run: RunId, holders: readonly InstanceId[]): Promise<void> => {
    const hasEnded = isIn(transaction, 'holder', holders);
    await transaction.query.deleteFrom('lock').where('run', '=', run).where(hasEnded).where('kept', '=', 0).execute();
    await transaction.query.updateTable('lock').set({ ended: 1 }).where('run', '=', run).where(hasEnded).execute();
  },
);

/** Releases a finished run's locks, except for the kept ones. */
export const releaseRun = defineStatement(({ query }: Transaction, run: RunId) =>
  query.deleteFrom('lock').where('run', '=', run).where('kept', '=', 0),
);

/** Forcibly releases a lock held in `site`. Returns true if it was held. */
export const breakLock = defineConditional(({ query }: Transaction, name: LockName, site: string) =>
  query.deleteFrom('lock').where('name', '=', name).where('site', '=', site),
);

/**
 * Releases a job's kept locks once its outcome is known. A run in which the job is still active continues to hold them.
 */
export const dropKept = defineWrite(async ({ query }: Transaction, site: string, holder: InstanceId): Promise<void> => {
  await query.updateTable('lock').set({ kept: 0 }).where('site', '=', site).where('holder', '=', holder).execute();
  await query
    .deleteFrom('lock')
    .where('site', '=', site)
    .where('holder', '=', holder)
    .where((eb) =>
      eb('ended', '=', 1).or(eb.selectFrom('run').select('finished').whereRef('id', '=', 'lock.run'), 'is not', null),
    )
    .execute();
});
