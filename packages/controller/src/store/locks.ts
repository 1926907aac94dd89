import { excludedBy, type InstanceId, type LockName, type RunId } from '@rolecall/protocol';
import type { Database } from './database.ts';

/** A lock that somebody holds. */
export interface HeldLock {
  readonly name: LockName;
  /** The site whose cluster it locks. Empty for a lock that holds across all sites. */
  readonly scope: string;
  readonly site: string;
  readonly run: RunId;
  /** The fencing number under which the run writes. */
  readonly term: number;
  /** A job, or `USE@-` for members of a use that are changed. */
  readonly holder: InstanceId;
  /** Milliseconds since 1970. */
  readonly since: number;
  /** What it is held for was begun and is not known to have ended: it outlasts its run. */
  readonly kept: boolean;
  /** Whether its holder goes on: its run does, and it has not ended there. */
  readonly open: boolean;
}

export interface Holder extends Pick<HeldLock, 'site' | 'run' | 'term' | 'holder'> {
  /** The scope of each lock that it wants. A lock that is not listed holds across all sites. */
  readonly scopes?: Readonly<Record<LockName, string>>;
}

export const scopeOf = ({ scopes }: Holder, name: LockName): string => scopes?.[name] ?? '';

interface Row extends Omit<HeldLock, 'kept' | 'open'> {
  readonly kept: number;
  readonly running: number;
  readonly ended: number;
}

/** Every lock that counts: a run that has ended holds nothing but what it kept. */
export const heldLocks = (database: Database): readonly HeldLock[] =>
  database
    .all<Row>(
      `SELECT lock.*, (run.finished IS NULL AND run.id IS NOT NULL) AS running FROM lock LEFT JOIN run ON run.id = lock.run
       WHERE kept = 1 OR (run.id IS NOT NULL AND run.finished IS NULL) ORDER BY name, scope`,
    )
    .map(({ kept, running, ended, ...row }) => ({ ...row, kept: kept === 1, open: running === 1 && ended === 0 }));

/** What is held beside those that go on in a run: by other runs, and for those of its own that have ended. */
export const heldBeside = (database: Database, run: RunId): readonly HeldLock[] =>
  heldLocks(database).filter((lock) => lock.run !== run || !lock.open);

/** Whether a lock is held by the same: one holder of a run, or the same job of a later run, once it has ended in the former. */
export const isSameHolder = (held: HeldLock, by: Holder): boolean =>
  held.holder === by.holder && held.site === by.site && (held.run === by.run || !held.open);

/** The lock that somebody else holds and that keeps this one from being taken; nothing where it may be. */
export const inTheWay = (held: readonly HeldLock[], name: LockName, by: Holder): HeldLock | undefined => {
  const excluded = excludedBy(name);
  const scope = scopeOf(by, name);
  const overlaps = (other: HeldLock): boolean => scope === '' || other.scope === '' || other.scope === scope;
  return held.find((other) => excluded.includes(other.name) && overlaps(other) && !isSameHolder(other, by));
};

/** Takes all of these or none; false where somebody else has one. */
export function takeLocks(database: Database, by: Holder, names: readonly LockName[]): boolean {
  if (names.length === 0) return true;
  const held = heldLocks(database);
  if (names.some((name) => inTheWay(held, name, by) !== undefined)) return false;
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

/** Somebody was faster to take a lock. */
export class LocksTaken extends Error {}

/** Takes all of these. @throws LocksTaken where somebody else has one: nothing that is written with it is written then */
export function claimLocks(database: Database, by: Holder, names: readonly LockName[]): void {
  if (!takeLocks(database, by, names)) throw new LocksTaken(`${names.join(', ')}: held by somebody else`);
}

/** Its work is handed out: its locks stay until that is known to have ended, whatever becomes of the run. */
export const keepLocks = (database: Database, run: RunId, holder: InstanceId): void => {
  database.run('UPDATE lock SET kept = 1 WHERE run = ? AND holder = ?', run, holder);
};

/** Lets go of what one holder has. */
export const dropLocks = (database: Database, run: RunId, holder: InstanceId): void => {
  database.run('DELETE FROM lock WHERE run = ? AND holder = ?', run, holder);
};

/** For whom a run has locks, but for those that have ended in it. */
export const openHolders = (database: Database, run: RunId): readonly InstanceId[] =>
  database
    .all<{ holder: InstanceId }>('SELECT DISTINCT holder FROM lock WHERE run = ? AND ended = 0', run)
    .map(({ holder }) => holder);

/** These have ended in a run: what it has for them is free. What is kept for one of them stays, and nobody waits for that one. */
export function releaseLocks(database: Database, run: RunId, holders: readonly InstanceId[]): void {
  for (const holder of holders) {
    database.run('DELETE FROM lock WHERE run = ? AND holder = ? AND kept = 0', run, holder);
    database.run('UPDATE lock SET ended = 1 WHERE run = ? AND holder = ?', run, holder);
  }
}

/** A run has ended: what it did not keep is free. */
export const releaseRun = (database: Database, run: RunId): void => {
  database.run('DELETE FROM lock WHERE run = ? AND kept = 0', run);
};

/** Takes a lock from its holder in `site`. Returns whether there was one. */
export const breakLock = (database: Database, name: LockName, site: string): boolean =>
  database.get('DELETE FROM lock WHERE name = ? AND site = ? RETURNING name', name, site) !== undefined;

/** What was kept for a job is let go once it is known what became of it; a run that goes on with it still holds it. */
export function dropKept(database: Database, site: string, holder: InstanceId): void {
  database.run('UPDATE lock SET kept = 0 WHERE site = ? AND holder = ?', site, holder);
  database.run(
    'DELETE FROM lock WHERE site = ? AND holder = ? AND (ended = 1 OR run IN (SELECT id FROM run WHERE finished IS NOT NULL))',
    ...[site, holder],
  );
}
