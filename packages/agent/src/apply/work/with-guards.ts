import type { Catalog, Stage } from '@rolecall/protocol';
import { appliesResources } from '@rolecall/protocol/id-parts';
import type { HostFor } from '../../host/contract.ts';
import { readPrograms } from '../guards/programs.ts';
import { GuardWriteAccess } from '../guards/write-access.ts';
import type { WorkDeps } from './deps.ts';

/** Returns the programs of the catalogs that are completely applied on this host. A failed apply does not count. */
export function appliedProgramsOf({ instance }: Catalog, parts: WorkDeps): Promise<ReadonlySet<string>> {
  const { journal, applied, catalogs, binding } = parts;
  const hashes = Object.values(journal.state.ledger.instances).flatMap((entry) => entry.catalogs);
  const named = applied?.get(instance);
  return readPrograms(new Set(named === undefined ? hashes : [...hashes, named]), catalogs, binding);
}

export const writeAccessFor = (catalog: Catalog, parts: WorkDeps): GuardWriteAccess =>
  new GuardWriteAccess(catalog.resources, parts.binding, () => appliedProgramsOf(catalog, parts));

export const withHostFor = (parts: WorkDeps, hostFor: HostFor): WorkDeps => ({
  ...parts,
  binding: { ...parts.binding, hostFor },
});

/**
 * Sets up the guards of an assignment, which must behave as they did in its plan. No plan runs the guards of drains and
 * jobs, and there is no record of whether they were applied before, so they keep their write access.
 */
export function withGuards(parts: WorkDeps, catalog: Catalog, stage: Stage): WorkDeps {
  const { hostFor } = parts.binding;
  if (appliesResources(stage)) return withHostFor(parts, writeAccessFor(catalog, parts).wrap(hostFor));
  return withHostFor(parts, (work) => {
    const { guard: _, ...host } = hostFor(work);
    return host;
  });
}
