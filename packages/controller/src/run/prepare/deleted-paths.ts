import type { CatalogResource } from '@rolecall/protocol';

type Resource = Pick<CatalogResource, 'kind' | 'key' | 'params'>;

/** Kinds whose key may be a path, but which keep nothing there. */
const WITHOUT_CONTENT: ReadonlySet<string> = new Set(['absent', 'command', 'exclusive', 'selinuxFileContext']);

/** The parameter that holds the path, for kinds whose key is a name. */
const PATH_PARAMETERS: Readonly<Record<string, string>> = { compose: 'directory', user: 'home' };

/** Returns the directories that removing a resource deletes with their contents. */
export function deletedTrees({ kind, key, params: { version } }: Resource): readonly string[] {
  if (kind === 'artifact') return [`${key}/current`, ...(typeof version === 'string' ? [`${key}/${version}`] : [])];
  return kind === 'directory' || kind === 'git' || kind === 'pythonEnv' ? [key] : [];
}

/** Whether deleting `tree` destroys something that `resource` declares. */
export function isDeletedWith(tree: string, { kind, key, params }: Resource): boolean {
  const parameter = PATH_PARAMETERS[kind];
  const path = parameter === undefined ? key : params[parameter];
  if (WITHOUT_CONTENT.has(kind) || typeof path !== 'string') return false;
  // At the tree's own path, a `directory` only sets the owner and mode, and a `link` replaces the tree.
  return path.startsWith(`${tree}/`) || (path === tree && kind !== 'directory' && kind !== 'link');
}
