// Protects the paths that are in use from removals, from `absent` and from rollbacks.

import type { CatalogResource } from '@rolecall/protocol';
import type { AnyProvider, Host } from '@rolecall/resources';
import { hasHiddenMounts, mountedPaths } from '@rolecall/resources/compose-mounts';
import { MANAGED, pathsOf } from '@rolecall/resources/kind-paths';
import {
  deletionsOf,
  describeUse,
  isTakenOver,
  isWithin,
  KEPT,
  ownUsesAgainst,
  type PathConflict,
  type ResourcePath,
  usesOf,
} from '@rolecall/resources/path-conflicts';
import { AgentError } from '../../error.ts';
import type { FromCatalog } from '../../state/ledger/instance-history.ts';
import { type BoundResource, idOf } from '../engine/bound.ts';
import { fromNeighbours, type Neighbour } from './neighbours.ts';
import { conflictsOnHost } from './path-aliases.ts';
import { formatKeepReason } from './removal-action.ts';
import { keptProvider, UNSEEN } from './removal-providers.ts';

/** The declarations on the host once the run is over. */
export interface Surroundings {
  readonly instance: string;
  readonly declared: readonly CatalogResource[];
  readonly neighbours: readonly Neighbour[];
  readonly select: FromCatalog;
  /** False if the controller did not say what the run does to the neighbours, so they may be about to drop a path. */
  readonly knowsRun: boolean;
}

type Use = ResourcePath & { readonly instance: string };
type Conflict = PathConflict<Use>;

const ownedBy = (instance: string, uses: readonly ResourcePath[]): readonly Use[] =>
  uses.map((use) => ({ ...use, instance }));

/** With `host`, also asks Docker for the mounts that a Compose file does not spell out. */
async function usesAround(
  { instance, declared, neighbours, select }: Surroundings,
  host?: Host,
): Promise<readonly Use[]> {
  const describe = (resource: CatalogResource) => [
    {
      key: resource.key,
      uses: usesOf(resource),
      isPartial: resource.kind === 'compose' && hasHiddenMounts(resource.params),
    },
  ];
  const all = [
    ...declared.flatMap(describe).map((own) => ({ ...own, instance })),
    ...(await fromNeighbours(neighbours, select, describe)),
  ];
  const uses = all.flatMap((it) => ownedBy(it.instance, it.uses));
  for (const { key, instance: owner, isPartial } of all)
    for (const path of host && isPartial ? await mountedPaths(host, key) : [])
      uses.push({ kind: 'compose', key, path, how: 'data', instance: owner });
  return uses;
}

const isByName = ({ deletion, use }: Conflict): boolean => isWithin(deletion.path, use.path);

const byDeleter = (conflicts: readonly Conflict[]): ReadonlyMap<string, readonly Conflict[]> =>
  Map.groupBy(conflicts, ({ deletion }) => `${deletion.kind}:${deletion.key}`);

const explain = (conflict: Conflict): string =>
  `${conflict.use.instance} declares ${describeUse(conflict.use)}` +
  (isByName(conflict) ? '' : `, and a symbolic link or a mount leads from there to ${conflict.deletion.path}`);

function refusal(conflict: Conflict): AgentError {
  const { deletion, use } = conflict;
  const toKeep = deletion.by === 'apply' ? 'remove the `absent`' : "first apply it with `remove: 'keep'`";
  return new AgentError('deletes_used_path', `refusing to delete ${deletion.path}: ${explain(conflict)}`, {
    hint: `to delete it, first apply ${use.instance} without ${use.kind} ${use.key}. To keep it, ${toKeep}`,
  });
}

const kept = (bound: BoundResource, reason: string): BoundResource => ({
  ...bound,
  provider: keptProvider(bound.provider),
  instead: { do: 'keep', reason: formatKeepReason(reason).slice(0, 1_000) },
});

/** Makes each `absent` fail if its path is in use. That is decided at the write, when earlier links are in place. */
export function withAbsentChecks(resources: readonly BoundResource[], around: Surroundings): readonly BoundResource[] {
  let uses: Promise<readonly Use[]> | undefined;
  return resources.map((bound) => {
    const { resource, provider } = bound;
    const deletions = deletionsOf(resource, 'apply');
    if (deletions.length === 0 || !(around.knowsRun || resource.params.recursive === true)) return bound;
    const check = async (host: BoundResource['host']): Promise<void> => {
      uses ??= usesAround(around);
      const inUse = await (resource.params.recursive === true ? usesAround(around, host) : uses);
      const conflict = (await conflictsOnHost(host, deletions, inUse)).find(
        (found) =>
          found.use.instance !== around.instance ||
          !isByName(found) ||
          ownUsesAgainst(resource).includes(found.use.how),
      );
      if (conflict !== undefined) throw refusal(conflict);
    };
    const checked: AnyProvider = {
      ...provider,
      foresee: (host, ...rest) => check(host).then(() => provider.foresee?.(host, ...rest)),
      write: (host, changes) => check(host).then(() => provider.write(host, changes)),
    };
    return { ...bound, provider: checked };
  });
}

/**
 * Keeps the leftovers whose paths are in use under another name, or that another resource has taken over. Any other
 * conflict stays in the plan for the controller to refuse, and fails its write if the controller did not know of it.
 */
export async function withoutUsedPaths(
  leftovers: readonly BoundResource[],
  around: Surroundings,
): Promise<readonly BoundResource[]> {
  const deletions = withAction(leftovers, 'remove').flatMap((resource) => deletionsOf(resource, 'removal'));
  const host = leftovers[0]?.host;
  if (deletions.length === 0 || host === undefined) return leftovers;
  const staying = new Set(withAction(leftovers, 'keep').flatMap((it) => ownedBy(around.instance, usesOf(it, KEPT))));
  const links = around.declared.filter(({ kind, onlyIf }) => kind === 'link' && onlyIf === undefined);
  const targets = new Map(links.map((link) => [link.key, pathsOf(link, ['needs'])[0] ?? link.key]));
  // Removing a file must stay possible while Docker is down, because it may be what repairs Docker.
  const inUse = await usesAround(around, deletions.some(({ how }) => how === 'trees') ? host : undefined);
  const found = await conflictsOnHost(host, deletions, [...inUse, ...staying], targets);
  const conflicts = byDeleter(found.filter((conflict) => !staying.has(conflict.use) || !isByName(conflict)));
  return leftovers.map((bound) => {
    const own = conflicts.get(idOf(bound)) ?? [];
    const named = own.find(isByName);
    if (named === undefined) return own[0] === undefined ? bound : kept(bound, explain(own[0]));
    const takenOver = own.find(({ use }) => isTakenOver(bound.resource, [use])) ?? named;
    if (
      isTakenOver(
        bound.resource,
        own.map(({ use }) => use),
      )
    )
      return kept(bound, explain(takenOver));
    if (!around.knowsRun) return bound;
    return { ...bound, provider: { ...bound.provider, write: () => Promise.reject(refusal(named)) } };
  });
}

const withAction = (leftovers: readonly BoundResource[], action: 'remove' | 'keep'): readonly CatalogResource[] =>
  leftovers.flatMap(({ instead, resource }) => (instead?.do === action ? [resource] : []));

/**
 * Reports as removed the leftovers that would be kept, but that go with a directory or an `absent`. The controller
 * refuses the plan if it would still delete a kept resource.
 */
export async function withDeletedContents(
  leftovers: readonly BoundResource[],
  { declared, neighbours, select }: Surroundings,
): Promise<readonly BoundResource[]> {
  if (withAction(leftovers, 'keep').every((resource) => pathsOf(resource, MANAGED).length === 0)) return leftovers;
  const cleared = (resource: CatalogResource) => (resource.onlyIf ? [] : deletionsOf(resource, 'apply'));
  const inRun = neighbours.filter(({ sibling }) => sibling !== undefined);
  const named = declared.flatMap(cleared);
  const all = [
    ...named,
    ...(await fromNeighbours(inRun, select, cleared)),
    ...withAction(leftovers, 'remove').flatMap((resource) => usesOf(resource, ['trees'])),
  ];
  return leftovers.map((bound) => {
    const paths = bound.instead?.do === 'keep' ? pathsOf(bound.resource, MANAGED) : [];
    const deleted = bound.resource.remove === 'keep' ? named : all;
    if (paths.length === 0 || !paths.every((path) => deleted.some((tree) => isWithin(tree.path, path)))) return bound;
    const provider: AnyProvider = {
      ...bound.provider,
      write: async () => {},
      provable: () => false,
      leavesNothing: true,
    };
    return { ...bound, provider, instead: { do: 'remove' } };
  });
}

/** Makes a rollback keep the new resources whose paths a neighbour uses. */
export async function withoutUsedPathsInRollback(
  restorers: readonly BoundResource[],
  around: Surroundings,
): Promise<readonly BoundResource[]> {
  const isNew = ({ instead }: BoundResource): boolean => instead?.do === 'restore' && !instead.there;
  const deletions = restorers.filter(isNew).flatMap(({ resource }) => deletionsOf(resource, 'rollback'));
  const host = restorers[0]?.host;
  if (deletions.length === 0 || host === undefined) return restorers;
  const conflicts = byDeleter(await conflictsOnHost(host, deletions, await usesAround(around)));
  return restorers.map((bound) => {
    const [conflict] = conflicts.get(idOf(bound)) ?? [];
    return conflict === undefined ? bound : { ...kept(bound, explain(conflict)), provider: UNSEEN };
  });
}
