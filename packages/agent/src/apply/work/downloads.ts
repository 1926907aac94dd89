import type { CatalogResource, Fault } from '@rolecall/protocol';
import { isFetchError } from '@rolecall/protocol/fetch-errors';
import { partsOfAssignment } from '@rolecall/protocol/id-parts';
import type { Preparation } from '@rolecall/protocol/preparation';
import { ResourceError } from '@rolecall/resources/error';
import { downloadPackages } from '@rolecall/resources/package-preparation';
import { faultOf } from '../../fault.ts';
import type { ActiveWork } from '../../state/work.ts';
import { type BoundCatalog, bindCatalog } from '../catalog/bind.ts';
import { fetchWithRetries } from '../catalog/fetch-with-retries.ts';
import { declarationsIn } from '../packages/scope.ts';
import type { WorkDeps } from './deps.ts';
import { withOwnCommands } from './own-commands.ts';

async function bindUpcoming(
  { message }: ActiveWork,
  indexes: readonly number[],
  parts: WorkDeps,
): Promise<BoundCatalog> {
  const { prepares } = await parts.catalogs.get(message.catalog);
  if (prepares === undefined || indexes.length === 0) return { resources: [], hide: [] };
  const catalog = await fetchWithRetries(() => parts.catalogs.get(prepares));
  const resources = indexes.flatMap((index): CatalogResource | [] => catalog.resources[index] ?? []);
  return bindCatalog({ ...catalog, resources }, message.sealed, message.assignment, parts.binding);
}

/** Container engines report a failed pull like any other failure. */
function throwAsFetchError(error: unknown): never {
  if (!(error instanceof ResourceError) || error.code !== 'command_failed') throw error;
  const { message, command, lastLines, hint } = error;
  throw new ResourceError('not_fetched', message, { command, lastLines, hint });
}

/** Downloads as much as it can, and returns the most serious error. */
export async function download(work: ActiveWork, wanted: Preparation, parts: WorkDeps): Promise<Fault | undefined> {
  const { assignment, packages: rules } = work.message;
  const { resources, hide } = await bindUpcoming(work, wanted.resources, parts);
  const lists = rules?.exact ? undefined : parts.packageLists?.of(partsOfAssignment(assignment).run);
  const faults: Fault[] = [];
  const record = (error: unknown): unknown => faults.push(faultOf(error, hide));
  await withOwnCommands(assignment, hide, parts, async (host) => {
    if (!work.cancelling)
      await downloadPackages(host, wanted.packages, { declared: declarationsIn(rules), lists }).catch(record);
    for (const { provider, params } of resources)
      if (!work.cancelling) await provider.download?.(host, params).catch(throwAsFetchError).catch(record);
  });
  return faults.find(isFetchError) ?? faults[0];
}
