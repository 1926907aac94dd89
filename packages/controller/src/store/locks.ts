import { excludedBy, type InstanceId, type LockName, type RunId } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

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

interface Row extends Omit<HeldLock, 'kept' | 'open'> {
  readonly kept: number;
  readonly running: number;
  readonly ended: number;
}

/** Returns all locks in effect. Finished runs only hold their kept locks. */
export const heldLocks = (database: Database): readonly HeldLock[] =>
  database
    .all<Row>(
      `SELECT lock.*, (run.finished IS NULL AND run.id IS NOT NULL) AS running FROM lock LEFT JOIN run ON run.id = lock.run
       WHERE kept = 1 OR (run.id IS NOT NULL AND run.finished IS NULL) ORDER BY name, scope`,
    )
    .map(({ kept, running, ended, ...row }) => ({ ...row, kept: kept === 1, open: running === 1 && ended === 0 }));

/** Returns the locks held by other runs, or by holders in this run that have ended. */
export const locksHeldByOthers = (database: Database, run: RunId): readonly HeldLock[] =>
  heldLocks(database).filter((lock) => lock.run !== run || !lock.open);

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

/** Acquires all of the locks or none. Returns false if any is held by someone else. */
export function takeLocks(database: Database, by: Holder, names: readonly LockName[]): boolean {
  if (names.length === 0) return true;
  const held = heldLocks(database);
  if (names.some((name) => conflictingLock(held, name, by) !== undefined)) return false;
  for (const name of names) {
    const scope = scopeOf(by, name);
    // The same holder may have kept the lock under an older release, without a scope.
    database.run(
      'UPDATE OR REPLACE lock SET scope = ? WHERE name = ? AND site = ? AND holder = ?',
      scope,
      name,
      by.site,
      by.holder,
    );
    database.run(
      `INSERT INTO lock (name, scope, site, run, term, holder, since) VALUES (?, ?, ?, ?, ?, ?, ?)
       ON CONFLICT (name, scope) DO UPDATE SET site = excluded.site, run = excluded.run, term = excluded.term, holder = excluded.holder, ended = 0,
         since = CASE WHEN run = excluded.run THEN since ELSE excluded.since END`,
      ...[name, scope, by.site, by.run, by.term, by.holder, Date.now()],
    );
  }
  return true;
}

/** Thrown when another holder acquired a lock first. */
export class LocksTaken extends Error {}

/**
 * Acquires all of the locks.
 * @throws LocksTaken if any is held by someone else, which rolls back the whole commit
 */
export const claimLocks = defineWrite((database: Database, by: Holder, names: readonly LockName[]): void => {
  if (!takeLocks(database, by, names)) throw new LocksTaken(`${names.join(', ')}: already locked`);
});

/**
 * Call when a holder's work is dispatched. Its locks are then kept until the outcome is known, even if the run ends.
 */
export const keepLocks = defineWrite((database: Database, run: RunId, holder: InstanceId): void => {
  database.run('UPDATE lock SET kept = 1 WHERE run = ? AND holder = ?', run, holder);
});

/** Releases all locks of one holder. */
export const dropLocks = defineWrite((database: Database, run: RunId, holder: InstanceId): void => {
  database.run('DELETE FROM lock WHERE run = ? AND holder = ?', run, holder);
});

/** Returns the lock holders of a run that have not ended yet. */
export const openHolders = (database: Database, run: RunId): readonly InstanceId[] =>
  database
    .all<{ holder: InstanceId }>('SELECT DISTINCT holder FROM lock WHERE run = ? AND ended = 0', run)
    .map(({ holder }) => holder);

/**
 * Releases the locks of holders that have ended. Kept locks remain, but are marked as ended so that nothing waits for
 * the holder.
 */
export const releaseLocks = defineWrite((database: Database, run: RunId, holders: readonly InstanceId[]): void => {
  for (const holder of holders) {
    database.run('DELETE FROM lock WHERE run = ? AND holder = ? AND kept = 0', run, holder);
    database.run('UPDATE lock SET ended = 1 WHERE run = ? AND holder = ?', run, holder);
  }
});

/** Releases a finished run's locks, except for the kept ones. */
export const releaseRun = (database: Database, run: RunId): void => {
  database.run('DELETE FROM lock WHERE run = ? AND kept = 0', run);
};

/** Forcibly releases a lock held in `site`. Returns true if it was held. */
export const breakLock = defineWrite(
  (database: Database, name: LockName, site: string): boolean =>
    database.get('DELETE FROM lock WHERE name = ? AND site = ? RETURNING name', name, site) !== undefined,
);

/**
 * Releases a job's kept locks once its outcome is known. A run in which the job is still active continues to hold them.
 */
export const dropKept = defineWrite((database: Database, site: string, holder: InstanceId): void => {
  database.run('UPDATE lock SET kept = 0 WHERE site = ? AND holder = ?', site, holder);
  database.run(
    'DELETE FROM lock WHERE site = ? AND holder = ? AND (ended = 1 OR run IN (SELECT id FROM run WHERE finished IS NOT NULL))',
    ...[site, holder],
  );
});
