import { posix } from 'node:path';
import type { CatalogResource } from '@rolecall/protocol';
import type { Host } from '@rolecall/resources';
import { commandFailed, succeeded } from '@rolecall/resources/checked';
import type { InstanceHistory } from '../../state/ledger/instance-history.ts';

const TREE = /^(?:directory|git|pythonEnv|artifact):(\/.*)/s;
const FILE = /^(?:file|guardedFile|certificate|swap):(\/.*)/s;
/** Kinds whose key is a name, and whose directory is a parameter. */
const NAMED = /^(?:user|compose):/;
/** Keeps each command's arguments and output small. */
const BATCH = 200;

export const isTree = (id: string): boolean => TREE.test(id);

export const isWithin = (tree: string, path: string): boolean => `${path}/`.startsWith(`${tree}/`);

function directoriesOfId(id: string): readonly string[] {
  const [tree, file] = [TREE.exec(id)?.[1], FILE.exec(id)?.[1]];
  return tree !== undefined ? [tree] : file !== undefined ? [posix.dirname(file)] : [];
}

/** Returns the directories that hold a resource's data. */
export function directoriesOf({ kind, key, params }: CatalogResource): readonly string[] {
  const id = `${kind}:${key}`;
  if (!NAMED.test(id)) return directoriesOfId(id);
  return [params.home, params.directory].filter((path) => typeof path === 'string');
}

/** Returns the directories that hold the data of the host's other instances. */
export async function directoriesOfOthers(past: InstanceHistory): Promise<readonly string[]> {
  const ids = [...(await past.idsOfOthers())];
  const named = await past.declaredByOthers(new Set(ids.filter((id) => NAMED.test(id))), () => true);
  return [...ids.flatMap(directoriesOfId), ...[...named.values()].flatMap(({ resource }) => directoriesOf(resource))];
}

async function realPaths(host: Host, paths: readonly string[]): Promise<readonly string[]> {
  const real: string[] = [];
  for (let start = 0; start < paths.length; start += BATCH) {
    const argv = ['realpath', '-mz', '--', ...paths.slice(start, start + BATCH)];
    const completed = await host.query(argv);
    if (!succeeded(completed)) throw commandFailed('failed to resolve the declared paths', argv.slice(0, 2), completed);
    real.push(...completed.stdout.split('\0').slice(0, -1));
  }
  return real;
}

/**
 * Returns one of `directories` that a symbolic link puts inside `tree`. The controller refuses the other cases, but it
 * can only compare names.
 */
export async function linkedInto(
  host: Host,
  tree: string,
  directories: readonly string[],
): Promise<string | undefined> {
  const paths = [...new Set(directories)].filter((path) => !isWithin(tree, path));
  if (paths.length === 0) return undefined;
  const [realTree = tree, ...real] = await realPaths(host, [tree, ...paths]);
  return paths[real.findIndex((path) => isWithin(realTree, path))];
}
