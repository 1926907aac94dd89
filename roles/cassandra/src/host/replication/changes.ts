import { ProgramError } from '@rolecall/roles/program';
import type { Context } from '../context.ts';
import { select } from '../cql/queries.ts';

export interface Change {
  readonly keyspace: string;
  readonly factor: number;
  /** `reassign` may take replicas away: it lowers the factor, or replaces the strategy or the datacenters. */
  readonly kind: 'create' | 'grow' | 'reassign';
}

/** Returns the replication factor, unless the keyspace has another strategy or other datacenters. */
function localFactor(replication: string, datacenter: string): string | undefined {
  const options = replication.split(' ');
  if (options.length !== 2 || !options.some((option) => /^class=.*NetworkTopologyStrategy$/.test(option)))
    return undefined;
  return options.find((option) => option.startsWith(`${datacenter}=`))?.slice(datacenter.length + 1);
}

/** Compares the arguments, each KEYSPACE=COPIES, with the cluster. Keyspaces that match are omitted. */
export async function pendingChanges({ args, settings, connect }: Context): Promise<readonly Change[]> {
  using session = await connect();
  const rows = await select(session, ['keyspace_name', 'replication'], 'system_schema.keyspaces');
  if (rows.length === 0) throw new ProgramError(`Cassandra lists no keyspaces on ${settings.name}.`);
  return args.flatMap((argument): Change[] => {
    const [, keyspace, desired] = /^(\w+)=(\d+)$/.exec(argument) ?? [];
    if (keyspace === undefined) throw new ProgramError(`invalid argument "${argument}". Use, for example, app=3.`);
    const factor = Number(desired);
    const row = rows.find(({ keyspace_name }) => keyspace_name === keyspace);
    if (row === undefined) return [{ keyspace, factor, kind: 'create' }];
    const current = localFactor(row.replication, settings.datacenter);
    if (current === desired) return [];
    return [{ keyspace, factor, kind: current !== undefined && Number(current) < factor ? 'grow' : 'reassign' }];
  });
}
