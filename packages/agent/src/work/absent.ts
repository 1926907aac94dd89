import { readAll, type Seen } from '../engine/batch-reader.ts';
import { type Bound, idOf } from '../engine/bound.ts';

/** Reads the resources that leave something on the host, one call for each kind. Those that cannot be read are left out. */
export async function readLasting(resources: readonly Bound[]): Promise<Seen> {
  const leaving = resources.filter(({ provider }) => provider.leavesNothing !== true && provider.action !== 'run');
  const kinds = [...Map.groupBy(leaving, ({ provider }) => provider).values()];
  const seen = await Promise.all(kinds.map((ofOneKind) => readAll(ofOneKind)));
  return new Map(seen.flatMap((observed) => [...observed]));
}

/** The ids of the absent resources. One that could not be read does not count as absent. */
export const absentAmong = (seen: Seen): Readonly<Record<string, true>> =>
  Object.fromEntries([...seen].filter(([, { is }]) => is === 'absent').map(([bound]) => [idOf(bound), true as const]));
