import type { HostName, InstanceId, RunId } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

/** The site that owns an instance. Ownership starts when the instance is first dispatched to its host. */
export interface InstanceOwner {
  readonly instance: InstanceId;
  readonly site: string;
  /** The run that first dispatched it. */
  readonly run: RunId;
  /** Epoch milliseconds. */
  readonly since: number;
}

/** Records the owner unless there already is one. The first owner remains until the instance is removed. */
export const recordInstanceOwner = defineWrite(
  (database: Database, { instance, site, run }: Omit<InstanceOwner, 'since'>): number =>
    database.run(
      'INSERT INTO instance_owner (instance, site, run, since) VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING',
      ...[instance, site, run, Date.now()],
    ),
);

export const forgetOwner = (database: Database, site: string, instance: InstanceId): number =>
  database.run('DELETE FROM instance_owner WHERE site = ? AND instance = ?', site, instance);

/** Returns the instances of all sites on a host. */
export const ownedOn = (database: Database, host: HostName): readonly InstanceOwner[] =>
  database.all<InstanceOwner>(
    "SELECT instance, site, run, since FROM instance_owner WHERE substr(instance, instr(instance, '@') + 1) = ?",
    host,
  );

/** Returns every instance owned by a site other than `site`. */
export const ownedByOthers = (database: Database, site: string): ReadonlyMap<InstanceId, InstanceOwner> =>
  new Map(
    database
      .all<InstanceOwner>('SELECT instance, site, run, since FROM instance_owner WHERE site <> ?', site)
      .map((owner) => [owner.instance, owner]),
  );

/**
 * Returns the instances that were dispatched but never came up. They don't count as applied, but may have left
 * resources on the host.
 */
export const unappliedInstances = (database: Database, site: string): readonly InstanceOwner[] =>
  database.all<InstanceOwner>(
    `SELECT instance, site, run, since FROM instance_owner AS owner WHERE site = ? AND NOT EXISTS (
       SELECT 1 FROM applied WHERE applied.site = owner.site AND applied.instance = owner.instance) ORDER BY instance`,
    site,
  );
