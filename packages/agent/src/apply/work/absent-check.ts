import type { Host } from '@rolecall/resources';
import { AgentError } from '../../error.ts';
import type { FromCatalog } from '../../state/ledger/instance-history.ts';
import type { BoundResource } from '../engine/bound.ts';
import { directoriesOf, directoriesOfOthers } from '../leftovers/data-directories.ts';
import { isWithin, linkedInto } from '../leftovers/linked-paths.ts';
import type { PartsHistory } from '../leftovers/release-parts.ts';

/**
 * Stops a recursive `absent` from deleting a declared path. A role may still empty a directory and fill it again, as
 * long as it uses the same name for both.
 */
export function withAbsentChecks(
  resources: readonly BoundResource[],
  history: PartsHistory,
  fromCatalog: FromCatalog,
): readonly BoundResource[] {
  async function refuseDeclaredPaths(host: Host, tree: string): Promise<void> {
    if ((await host.stat(tree))?.type !== 'directory') return;
    const owners = await directoriesOfOthers(history, fromCatalog);
    const others = [...owners.keys()];
    const own = resources.flatMap(({ resource }) => directoriesOf(resource));
    const path = others.find((other) => isWithin(tree, other)) ?? (await linkedInto(host, tree, [...own, ...others]));
    if (path === undefined) return;
    const owner = owners.get(path) ?? 'this role';
    const isLinked = !isWithin(tree, path);
    const problem = `${owner} uses ${path}${isLinked ? ', which a symbolic link puts inside it' : ''}`;
    throw new AgentError('in_the_way', `refusing to delete ${tree}: ${problem}`, {
      hint: `to delete that too, first ${isLinked ? 'point the link elsewhere, or ' : ''}apply ${owner} without it`,
    });
  }

  return resources.map((bound) => {
    const { resource, provider } = bound;
    if (resource.kind !== 'absent' || resource.params.recursive !== true) return bound;
    const foresee: NonNullable<typeof provider.foresee> = async (host, ...rest) => {
      await refuseDeclaredPaths(host, resource.key);
      await provider.foresee?.(host, ...rest);
    };
    const write: typeof provider.write = async (host, changes) => {
      await refuseDeclaredPaths(host, resource.key);
      return provider.write(host, changes);
    };
    return { ...bound, provider: { ...provider, foresee, write } };
  });
}
