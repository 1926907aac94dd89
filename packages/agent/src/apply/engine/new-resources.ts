import { partsOfAssignment } from '@rolecall/protocol/id-parts';
import type { Ledger } from '../../state/ledger/ledger.ts';
import type { ActiveWork } from '../../state/work.ts';
import { type BoundResource, idOf } from './bound.ts';

/**
 * Returns a predicate for the resources that exist only because of this instance, if it has never been fully applied.
 * They were absent when the assignment began, or when its packages were staged.
 */
export function createdByNewInstance(
  { message, beyond }: ActiveWork,
  { instances, made }: Ledger,
): (bound: BoundResource) => boolean {
  const { instance, stage } = partsOfAssignment(message.assignment);
  const { catalogs = [], others = {} } = instances[instance] ?? {};
  if (stage !== 'converge' || catalogs.length > 0) return () => false;
  const created = new Set([...Object.keys(beyond?.absent ?? {}), ...Object.keys(others).filter((id) => made[id])]);
  return (bound) => bound.instead === undefined && created.has(idOf(bound));
}
