// A plan can list a resource as kept although it is deleted with the directory around it.
import type { Change, Fault, RunEventOf } from '@rolecall/protocol';
import { isHostProgram } from '@rolecall/protocol/host-programs';
import { flatMapAsync } from '../../async-arrays.ts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { Services } from '../../contract/services.ts';
import { isOfDrill } from '../../plan/recipe/drill.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';
import { deletedTrees, isDeletedWith } from './deleted-paths.ts';
import type { HostInstance } from './host-instances.ts';
import { limitNotes } from './host-notes.ts';

interface KeptContent {
  readonly tree: string;
  readonly keeper: InstanceState;
  readonly change: Change;
}

const changesOf = ({ planned }: InstanceState, action: Change['action']): readonly Change[] =>
  planned?.changes.filter((change) => change.action === action) ?? [];

/** Returns what the plans on a host keep inside the trees that `node` deletes. */
function keptInside(run: RunState, node: InstanceState): readonly KeptContent[] {
  const trees = changesOf(node, 'remove').flatMap((removal) => deletedTrees({ ...removal, params: {} }));
  if (trees.length === 0) return [];
  return run.instances.onHost(node.host).flatMap((keeper) =>
    changesOf(keeper, 'keep').flatMap((change) => {
      const tree = trees.find((path) => isDeletedWith(path, { ...change, params: {} }));
      return tree === undefined || isHostProgram(change) ? [] : [{ tree, keeper, change }];
    }),
  );
}

/** Refuses to delete a resource that another role keeps, or that has `remove: 'keep'`. */
export async function whyNotDeleteKept(
  blobs: Services['blobs'],
  run: RunState,
  node: InstanceState,
  before: readonly HostInstance[],
): Promise<Fault | undefined> {
  const contents = keptInside(run, node);
  // A drill's cleanup cannot be edited, and everything in its directories is its own.
  if (contents.length === 0 || isOfDrill(run.created?.site ?? '')) return undefined;
  const former = await flatMapAsync(before, ({ catalog }) => resourcesIn(blobs, catalog));
  const wasMarked = ({ kind, key }: Change): boolean =>
    former.some((resource) => resource.kind === kind && resource.key === key && resource.remove === 'keep');
  const found = contents.find(({ keeper, change }) => keeper !== node || wasMarked(change));
  if (found === undefined) return undefined;
  const { tree, keeper, change } = found;
  return {
    code: 'conflict',
    message: `${node.instance} would delete ${tree}, including ${change.kind} ${change.key}, which ${keeper.instance} keeps`,
    hint: `to delete both, first apply ${change.key} with \`remove: 'always'\`. To keep both, first apply ${tree} with \`remove: 'keep'\``,
  };
}

/** Warns about the remaining cases, in which a role deletes its own directory with everything in it. */
export function keptContentNotes(run: RunState): readonly RunEventOf<'noted'>[] {
  const notes = run.instances.values().flatMap((node) =>
    keptInside(run, node).map(({ tree, change }): RunEventOf<'noted'> => {
      const note = `warning: ${change.kind} ${change.key} is listed as kept, but is deleted with ${tree}`;
      return { event: 'noted', about: node.use, note };
    }),
  );
  const distinct = [...new Map(notes.map((noted) => [noted.note, noted])).values()];
  return limitNotes(distinct, 'other resources are also listed as kept, but are deleted with a directory');
}
