import { type Change, type Fault, showSource } from '@rolecall/protocol';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { Services } from '../../contract/services.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';
import { isDeletedWith } from './deleted-paths.ts';
import { hostInstances } from './host-instances.ts';

export const isAbsentDirectory = ({ kind, differences }: Change): boolean =>
  kind === 'absent' && differences.some((difference) => difference.how === 'value' && difference.from === 'directory');

export const absentDirectoriesOf = ({ planned }: InstanceState): readonly string[] =>
  planned?.changes.filter(isAbsentDirectory).map(({ key }) => key) ?? [];

/** Refuses a recursive `absent` that would delete a path of another role. */
export async function whyNotDeleteAbsent(
  { database, blobs }: Pick<Services, 'database' | 'blobs'>,
  run: RunState,
  node: InstanceState,
): Promise<Fault | undefined> {
  // An offline host has no plan, but gets its catalog if it reconnects during the apply.
  const isOffline = node.planned?.outcome === 'unreachable';
  const paths = absentDirectoriesOf(node);
  if (node.catalog === null || (paths.length === 0 && !isOffline)) return undefined;
  const trees = (await resourcesIn(blobs, node.catalog, ['recursive']))
    .filter(({ kind, params }) => kind === 'absent' && params.recursive === true)
    .map(({ key }) => key)
    .filter((path) => isOffline || paths.includes(path));
  if (trees.length === 0) return undefined;
  const { after } = await hostInstances(database, run, node.host);
  for (const other of after.filter(({ instance }) => instance !== node.instance)) {
    for (const resource of await resourcesIn(blobs, other.catalog, trees)) {
      const { kind, key, source } = resource;
      const tree = trees.find((path) => isDeletedWith(path, resource) || (kind === 'directory' && key === path));
      if (tree === undefined) continue;
      const owner = `${other.instance} in site "${other.site}"`;
      return {
        code: 'conflict',
        message: `${node.instance} would delete ${tree}, but ${owner} declares ${kind} ${key} at ${showSource(source)}`,
        hint: `to delete it too, first apply ${other.instance} without ${kind} ${key}. To keep it, remove the \`absent\``,
      };
    }
  }
  return undefined;
}
