import type { CatalogResource, Change } from '@rolecall/protocol';
import { resourceId } from '@rolecall/protocol/id-parts';
import { onlyMarksManual, transactionsOf } from '@rolecall/protocol/package-transaction';
import type { EarlyInstall } from '@rolecall/protocol/preparation';

type Named = Pick<CatalogResource, 'kind' | 'key'>;

/** The resources that an instance can apply ahead of its turn. */
export interface EarlyResources extends Pick<EarlyInstall, 'writable'> {
  readonly resources: readonly CatalogResource[];
}

const SOFTWARE_KINDS = new Set([
  ...['package', 'aptRepository', 'dnfRepository', 'dnfModule', 'artifact', 'git', 'pythonEnv'],
  ...['user', 'group', 'directory', 'file'],
]);

const idOf = ({ kind, key }: Named): string => resourceId(kind, key);

/** Whatever already exists on the host may be in use, so only libraries are upgraded and nothing is replaced. */
const onlyAddsSoftware = (change: Change, { params }: CatalogResource): boolean =>
  SOFTWARE_KINDS.has(change.kind) &&
  (change.action === 'create' || onlyMarksManual(change)) &&
  transactionsOf(change).every(
    ({ steps, unknown }) =>
      !(unknown && params.replaces) && steps.every(({ action }) => action === 'install' || action === 'upgrade'),
  );

/** Selects a role's `stage` and its resources up to the last package, but stops at a change that does more than add software. */
export function earlyResources(
  catalog: readonly CatalogResource[],
  stage: readonly Named[],
  changes: readonly Change[],
): EarlyResources {
  const declared = new Map(catalog.map((resource) => [idOf(resource), resource]));
  const planned = new Map(changes.map((change) => [idOf(change), change]));
  const staged = new Set(stage.map(idOf));
  const allowed: { readonly resource: CatalogResource; readonly change: Change | undefined }[] = [];
  for (const id of new Set([...staged, ...declared.keys()])) {
    const [resource, change] = [declared.get(id), planned.get(id)];
    // A condition may depend on another role, and a resource that is only staged has no plan.
    if (resource === undefined || resource.onlyIf !== undefined || (change && !onlyAddsSoftware(change, resource)))
      break;
    allowed.push({ resource, change });
  }
  const last = allowed.findLastIndex(({ change }) => change && (change.kind === 'package' || staged.has(idOf(change))));
  const chosen = allowed.slice(0, last + 1);
  return {
    resources: chosen.map(({ resource: { parallel: _, ...resource } }) => resource),
    writable: chosen.flatMap(({ change }, index) => (change === undefined ? [] : index)),
  };
}
