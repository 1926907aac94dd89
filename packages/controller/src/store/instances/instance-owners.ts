import type { HostName, InstanceId, RunId } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { hostOfInstance, inChunks, isIn } from '../core/sql.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite } from '../core/write.ts';
import { instanceKey } from './instance-rows.ts';

/** The site that owns an instance. Ownership starts when the instance is first dispatched to its host. */
export interface InstanceOwner {
  readonly instance: InstanceId;
  readonly site: string;
  /** The run that first dispatched it. */
  readonly run: RunId;
  /** Epoch milliseconds. */
  readonly since: number;
}

type NewOwner = Omit<InstanceOwner, 'since'>;

/** Records the owner unless there already is one. The first owner remains until the instance is removed. */
export const recordInstanceOwner = defineBulkWrite(
  { key: ({ instance }: NewOwner) => instanceKey(instance) },
  (transaction, calls) => addOwners(transaction, calls.flat()),
);

/** Performs `recordInstanceOwner` as part of another write. */
export async function addOwners({ query }: Transaction, owners: readonly NewOwner[]): Promise<void> {
  const rows = owners.map(({ instance, site, run }) => ({ instance, site, run, since: Date.now() }));
  await inChunks(rows, (chunk) =>
    query
      .insertInto('instance_owner')
      .values(chunk)
      .onConflict((conflict) => conflict.doNothing()),
  );
}

/** Returns the instances of all sites on a host. */
export const ownedOn: (reader: Reader, host: HostName) => Promise<readonly InstanceOwner[]> = defineLookup(
  (reader, hosts) =>
    reader.query
      .selectFrom('instance_owner')
      .selectAll()
      .where(isIn(reader, hostOfInstance(reader), hosts))
      .orderBy('instance'),
  ({ instance }) => partsOfInstance(instance).host,
);

/** Returns every instance owned by a site other than `site`. */
export async function ownedByOthers({ query }: Reader, site: string): Promise<ReadonlyMap<InstanceId, InstanceOwner>> {
  const owners = await query
    .selectFrom('instance_owner')
    .selectAll()
    .where('site', '<>', site)
    .orderBy('instance')
    .execute();
  return new Map(owners.map((owner) => [owner.instance, owner]));
}

export const unappliedOwners = ({ query }: Reader) =>
  query
    .selectFrom('instance_owner as owner')
    .where(({ not, exists, selectFrom }) =>
      not(
        exists(
          selectFrom('applied')
            .select('applied.site')
            .whereRef('applied.site', '=', 'owner.site')
            .whereRef('applied.instance', '=', 'owner.instance'),
        ),
      ),
    );

/**
 * Returns the instances that were dispatched but never came up. They don't count as applied, but may have left
 * resources on the host.
 */
export const unappliedInstances = (reader: Reader, site: string): Promise<readonly InstanceOwner[]> =>
  unappliedOwners(reader).selectAll().where('site', '=', site).orderBy('instance').execute();
