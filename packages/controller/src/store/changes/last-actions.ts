import type { HostName } from '@rolecall/protocol';
import type { Reader } from '../core/reader.ts';

/** Returns the last action on each resource that a retained run has changed on a host, by `KIND KEY`. */
export async function lastActionsOn({ query }: Reader, host: HostName): Promise<ReadonlyMap<string, string>> {
  const rows = await query
    .selectFrom('changed_host')
    .innerJoin('made_change', 'id', 'change')
    .select(({ fn }) => ['resource', 'action', fn.max('at').as('latest')])
    .where('host', '=', host)
    .groupBy(['resource', 'action'])
    .orderBy('latest')
    .execute();
  return new Map(rows.map(({ resource, action }) => [resource, action]));
}
