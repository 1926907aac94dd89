// The rule against deleting a path that is in use. The controller applies it by name, and the agent also resolves
// links and mounts.
import { listPaths, type PathUse, type WithPaths } from './kind-paths.ts';

/** A path, and the resource that uses or deletes it. */
export interface ResourcePath {
  readonly kind: string;
  readonly key: string;
  readonly path: string;
  readonly how: PathUse;
}

/** A path is deleted by removing its resource (a drop or a destroy), by applying it (`absent`), or by a rollback. */
export interface Deletion extends ResourcePath {
  readonly by: 'removal' | 'apply' | 'rollback';
}

export interface PathConflict<Use, Deleted = Deletion> {
  readonly deletion: Deleted;
  readonly use: Use;
}

/** Every way of using a path that its deletion would break. */
export const IN_USE: readonly PathUse[] = ['files', 'trees', 'edits', 'data', 'needs'];
/** The paths that stay in use when a resource is kept. */
export const KEPT: readonly PathUse[] = ['files', 'trees', 'edits', 'data'];

export const isWithin = (tree: string, path: string): boolean => `${path}/`.startsWith(`${tree}/`);

export const usesOf = (resource: WithPaths, uses = IN_USE): readonly ResourcePath[] =>
  listPaths(resource, uses).map((listed) => ({ kind: resource.kind, key: resource.key, ...listed }));

export const deletionsOf = (resource: WithPaths, by: Deletion['by']): readonly Deletion[] =>
  usesOf(resource, by === 'apply' ? ['clears'] : ['files', 'trees']).map((deleted) => ({ ...deleted, by }));

/**
 * Returns the uses that are protected from an `absent` in the same role. A role may create a path and delete it later, or
 * empty a directory and fill it again. Only an unconditional deletion of data is certain to be a mistake.
 */
export const ownUsesAgainst = ({ onlyIf }: { readonly onlyIf?: unknown }): readonly PathUse[] =>
  onlyIf === undefined ? ['data'] : [];

/** Whether other resources now write all the files that removing `resource` would delete. They are then left in place. */
export const isTakenOver = (resource: WithPaths, uses: readonly ResourcePath[]): boolean =>
  usesOf(resource, ['files', 'trees']).every(
    ({ path, how }) => how === 'files' && uses.some((use) => use.path === path && ['files', 'edits'].includes(use.how)),
  );

function isExempt({ kind, key, path, how }: Deletion, use: ResourcePath): boolean {
  // The last role that declares a shared resource removes it.
  if (kind === use.kind && key === use.key) return true;
  // At a tree's own path, a `directory` only sets the owner and mode, and a `link` replaces the tree.
  return how === 'trees' && use.key === path && use.path === path && (use.kind === 'directory' || use.kind === 'link');
}

/**
 * Returns each use at or below a deleted path. Deleting something inside a used directory is no conflict.
 * @param placesOf Returns every name of a path. A deletion does not follow a link at its own path, but a use does.
 */
export function findConflicts<Use extends ResourcePath, Deleted extends Deletion>(
  deletions: readonly Deleted[],
  uses: readonly Use[],
  placesOf: (path: string, follows: boolean) => readonly string[] = (path) => [path],
): readonly PathConflict<Use, Deleted>[] {
  const deleted = Map.groupBy(
    deletions.flatMap((deletion) => placesOf(deletion.path, false).map((place) => ({ place, deletion }))),
    ({ place }) => place,
  );
  return uses.flatMap((use) => {
    const found = new Set<Deleted>();
    // A link may be about to get another target, which it declares separately.
    for (const place of new Set(placesOf(use.path, use.kind !== 'link' || use.how === 'needs')))
      for (let end = place.length; end > 0; end = place.lastIndexOf('/', end - 1))
        for (const { deletion } of deleted.get(place.slice(0, end)) ?? []) found.add(deletion);
    return [...found].filter((deletion) => !isExempt(deletion, use)).map((deletion) => ({ deletion, use }));
  });
}

/** Names a use in a message, such as `container shop, which uses /srv/shop/data`. */
export const describeUse = ({ kind, key, path }: ResourcePath, place = ''): string =>
  `${kind} ${key}${place}${path === key ? '' : `, which uses ${path}`}`;
