import { readAll, type Seen } from '../engine/batch-reader.ts';
import { type Bound, idOf } from '../engine/bound.ts';

/** What one look finds of those whose kinds leave something. What cannot be read is left out. */
export async function readLasting(resources: readonly Bound[]): Promise<Seen> {
  const leaving = resources.filter(({ provider }) => provider.leavesNothing !== true && provider.action !== 'run');
  const kinds = [...Map.groupBy(leaving, ({ provider }) => provider).values()];
  const seen = await Promise.all(kinds.map((ofOneKind) => readAll(ofOneKind)));
  return new Map(seen.flatMap((observed) => [...observed]));
}

const among = (seen: Seen, are: 'present' | 'absent'): readonly Bound[] =>
  [...seen].flatMap(([bound, { is }]) => (is === are ? [bound] : []));

/** Those of kinds that leave something of which it is known that they are there, or that they are not. */
export async function thoseThat(are: 'present' | 'absent', resources: readonly Bound[]): Promise<readonly Bound[]> {
  return among(await readLasting(resources), are);
}

/** Ids of what is not there. Of what cannot be read nobody knows that it is not. */
export const absentAmong = (seen: Seen): Readonly<Record<string, true>> =>
  Object.fromEntries(among(seen, 'absent').map((bound) => [idOf(bound), true as const]));
