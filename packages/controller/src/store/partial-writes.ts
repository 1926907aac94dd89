import type { InstanceId, RunId, Sha256 } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';
import { recordInstanceOwner } from './instance-owners.ts';

/** A write by a run that has not succeeded for the instance, so the applied catalog does not describe it. */
export interface PartialWrite {
  readonly site: string;
  readonly instance: InstanceId;
  /** `KIND:KEY`, or `anyResource(run)` until the host has reported the end of its work. */
  readonly resource: string;
  /** 0 if the write failed or was not confirmed: the resource may be in its earlier state or in the new one. */
  readonly done: 0 | 1;
  /** The catalog that describes the new state. Null if the run removes the instance. */
  readonly catalog: Sha256 | null;
  readonly run: RunId;
}

type Key = Pick<PartialWrite, 'site' | 'instance' | 'run'>;

export const anyResource = (run: RunId): string => `*${run}`;
export const isAnyResource = (resource: string): boolean => resource.startsWith('*');

const COLUMNS = 'site, instance, resource, done, catalog, run';

export const partialWrites = (database: Database, site: string, instance?: InstanceId): readonly PartialWrite[] =>
  instance === undefined
    ? database.all(`SELECT ${COLUMNS} FROM partial_write WHERE site = ?`, site)
    : database.all(`SELECT ${COLUMNS} FROM partial_write WHERE site = ? AND instance = ?`, site, instance);

/**
 * Records that a catalog was sent to its host, and saves the earlier partial writes in case this run is rolled back.
 */
export const beginWrites = defineWrite((database: Database, write: Omit<PartialWrite, 'resource' | 'done'>): void => {
  database.run(
    `INSERT OR IGNORE INTO partial_write_before (run, instance, resource, done, catalog, written_by)
     SELECT ?1, instance, resource, done, catalog, run FROM partial_write WHERE site = ?2 AND instance = ?3 AND run <> ?1`,
    ...[write.run, write.site, write.instance],
  );
  recordWrite({ ...write, resource: anyResource(write.run), done: 0 }).applyTo(database);
});

export const recordWrite = defineWrite(
  (database: Database, { site, instance, resource, done, catalog, run }: PartialWrite): void => {
    if (done === 1) dropUnconfirmed(database, site, instance, resource);
    database.run(
      `INSERT OR REPLACE INTO partial_write (${COLUMNS}) VALUES (?, ?, ?, ?, ?, ?)`,
      ...[site, instance, resource, done, catalog, run],
    );
  },
);

/** Records that the host has reported all of its writes. */
export const endWrites = defineWrite((database: Database, { site, instance, run }: Key): number =>
  dropUnconfirmed(database, site, instance, anyResource(run)),
);

const dropUnconfirmed = (database: Database, site: string, instance: InstanceId, resource: string): number =>
  database.run(
    'DELETE FROM partial_write WHERE site = ? AND instance = ? AND resource = ? AND done = 0',
    ...[site, instance, resource],
  );

export const clearWrites = (database: Database, site: string, instance: InstanceId): number =>
  database.run('DELETE FROM partial_write WHERE site = ? AND instance = ?', site, instance);

/** Returns the catalog from which an earlier failed run wrote the resource before `run` began, if any. */
export const writtenBefore = (database: Database, { instance, run }: Key, resource: string) =>
  database.get<Pick<PartialWrite, 'catalog'>>(
    'SELECT catalog FROM partial_write_before WHERE run = ? AND instance = ? AND resource = ? AND done = 1',
    ...[run, instance, resource],
  );

const byInstance = (rows: readonly Pick<PartialWrite, 'instance' | 'run'>[]): ReadonlyMap<InstanceId, RunId> =>
  new Map(rows.map(({ instance, run }) => [instance, run]));

/** Returns the latest run that left partial writes on each of a site's instances. */
export const lastWriters = (database: Database, site: string): ReadonlyMap<InstanceId, RunId> =>
  byInstance(
    database.all(
      'SELECT instance, run FROM partial_write JOIN run ON id = run WHERE partial_write.site = ? ORDER BY started',
      site,
    ),
  );

/** Like `lastWriters`, at the time when `run` began. */
export const writersBefore = (database: Database, run: RunId): ReadonlyMap<InstanceId, RunId> =>
  byInstance(
    database.all(
      'SELECT instance, id AS run FROM partial_write_before JOIN run ON id = written_by WHERE run = ? ORDER BY started',
      run,
    ),
  );

/** Restores the partial writes that the instance had before `run`. Call it when `run` is rolled back. */
export const restoreWrites = defineWrite((database: Database, { site, instance, run }: Key): void => {
  const restored = database.run(
    `INSERT OR REPLACE INTO partial_write (${COLUMNS})
     SELECT ?, instance, resource, done, catalog, written_by FROM partial_write_before WHERE run = ? AND instance = ?`,
    ...[site, run, instance],
  );
  if (restored > 0) recordInstanceOwner({ instance, site, run }).applyTo(database);
});
