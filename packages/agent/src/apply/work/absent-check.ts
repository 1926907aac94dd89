import type { Host } from '@rolecall/resources';
import { AgentError } from '../../error.ts';
import type { InstanceHistory } from '../../state/ledger/instance-history.ts';
import type { BoundResource } from '../engine/bound.ts';
import { directoriesOf, directoriesOfOthers, isWithin, linkedInto } from '../leftovers/linked-paths.ts';

/**
 * Stops a recursive `absent` from deleting a declared path. A role may still empty a directory and fill it again, as
 * long as it uses the same name for both.
 */
export function withAbsentChecks(resources: readonly BoundResource[], past: InstanceHistory): readonly BoundResource[] {
  async function refuseDeclaredPaths(host: Host, tree: string): Promise<void> {
    if ((await host.stat(tree))?.type !== 'directory') return;
    const others = await directoriesOfOthers(past);
    const own = resources.flatMap(({ resource }) => directoriesOf(resource));
    const path = others.find((other) => isWithin(tree, other)) ?? (await linkedInto(host, tree, [...own, ...others]));
    if (path === undefined) return;
    throw new AgentError('in_the_way', `refusing to delete ${tree}: that would delete ${path}, which a role uses`, {
      hint: `to delete it too, first apply that role without its resources in ${path}`,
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
