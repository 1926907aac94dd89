import type { CatalogResource, Fault } from '@rolecall/protocol';
import { isFetchError } from '@rolecall/protocol/fetch-errors';
import { partsOfAssignment } from '@rolecall/protocol/id-parts';
import type { Preparation } from '@rolecall/protocol/preparation';
import type { Host } from '@rolecall/resources';
import { ResourceError } from '@rolecall/resources/error';
import { downloadPackages } from '@rolecall/resources/package-preparation';
import { faultOf } from '../../fault.ts';
import { type ActiveWork, workId } from '../../state/work.ts';
import { type BoundCatalog, bindCatalog } from '../catalog/bind.ts';
import { fetchWithRetries } from '../catalog/fetch-with-retries.ts';
import { declarationsIn } from '../packages/scope.ts';
import type { WorkDeps } from './deps.ts';

/** Downloads run under an index that no resource has, so that they can be terminated without harm to a write. */
export const DOWNLOAD_INDEX = 999_999;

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
  const { commands, binding, packageLists, ran } = parts;
  const { assignment, packages: rules } = work.message;
  const id = workId(assignment, DOWNLOAD_INDEX);
  // A previous agent's download may still be running.
  for (const command of await commands.startedFor(id)) await commands.settle(command, () => {});
  const { resources, hide } = await bindUpcoming(work, wanted.resources, parts);
  const host: Host = binding.hostFor({ id, hide, onOutput: () => {} });
  const lists = rules?.exact ? undefined : packageLists?.of(partsOfAssignment(assignment).run);
  const scope = { declared: declarationsIn(rules), lists };
  const downloads = [
    () => downloadPackages(host, wanted.packages, scope),
    ...resources.map(
      ({ provider, params }) =>
        async () =>
          provider.download?.(host, params).catch(throwAsFetchError),
    ),
  ];
  const faults: Fault[] = [];
  for (const next of downloads)
    if (!work.cancelling) await next().catch((error: unknown) => faults.push(faultOf(error, hide)));
  ran?.take(id);
  await commands.forget(id);
  return faults.find(isFetchError) ?? faults[0];
}
