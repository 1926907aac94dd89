import { type Fault, type InstanceId, REVISION_OF_PATHS, showSource } from '@rolecall/protocol';
import { isHostProgram } from '@rolecall/protocol/host-programs';
import { describeUse, findConflicts, IN_USE, KEPT, ownUsesAgainst, usesOf } from '@rolecall/resources/path-conflicts';
import { flatMapAsync } from '../../async-arrays.ts';
import { CATALOG_CONCURRENCY, resourcesIn } from '../../content/blobs/resources-in.ts';
import { mapWithConcurrency } from '../../plan/index.ts';
import { isOfDrill } from '../../plan/recipe/drill.ts';
import { unfinishedCatalogsOn } from '../../store/instances/partial-writes.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunState } from '../state/state.ts';
import { type HostInstance, hostInstances } from './host-instances.ts';
import { type Deps, hasOlderAgent, idOf, UPGRADE, whyNotRemoveJointly } from './joint-removals.ts';
import {
  changesOf,
  clearedBy,
  declarationsOf,
  deletedBy,
  mayDelete,
  type PlannedDeletion,
  removalsOf,
  rolledBackBy,
} from './planned-deletions.ts';

/** Returns the instances whose drops, `absent` resources or rollback could delete something that is still wanted. */
export async function refusedRemovals(
  deps: Deps,
  run: RunState,
  nodes: readonly InstanceState[],
): Promise<readonly { readonly instance: InstanceId; readonly fault: Fault }[]> {
  const edited = nodes.filter((node) => node.applied !== node.becomes || mayDelete(node));
  const refusals = await mapWithConcurrency(
    [...Map.groupBy(edited, ({ host }) => host)],
    async ([host, onHost]) => {
      const joint = await whyNotRemoveJointly(deps, run, host);
      return flatMapAsync(onHost, async (node) => {
        const fault = joint ?? (mayDelete(node) ? await whyNotDelete(deps, run, node) : undefined);
        return fault === undefined ? [] : [{ instance: node.instance, fault }];
      });
    },
    CATALOG_CONCURRENCY,
  );
  return refusals.flat();
}

async function whyNotDelete(deps: Deps, run: RunState, node: InstanceState): Promise<Fault | undefined> {
  const { before, after } = await hostInstances(deps.database, run, node.host);
  const { site = '', intent } = run.created ?? {};
  if (intent?.is === 'undo') {
    const returning = new Set(run.instances.onHost(node.host).map(({ instance }) => instance));
    // A current agent knows which of the site's other instances did without these paths before the run.
    const isLeftToAgent = intent.uses === undefined && !hasOlderAgent(deps, node.host, REVISION_OF_PATHS);
    const staying = before.filter((it) => !returning.has(it.instance) && !(isLeftToAgent && it.site === site));
    return whyUsed(deps, site, node, await rolledBackBy(deps, node, before), staying);
  }
  const removals = await removalsOf(deps, node, { before, after });
  const deletions = [...deletedBy(removals, 'removal'), ...(await clearedBy(deps, node))];
  // A role whose apply failed may already be using its paths.
  const inRun = run.instances.onHost(node.host).flatMap(({ instance, formerly }) => [instance, ...formerly]);
  const unfinished = deletions.length === 0 ? [] : await unfinishedCatalogsOn(deps.database, node.host);
  const users = [...after, ...unfinished.filter(({ instance }) => !inRun.includes(instance))];
  return (
    (await whyDeclaredElsewhere(deps, site, node, removals, after)) ??
    (await whyUsed(deps, site, node, deletions, users)) ??
    // A drill's cleanup cannot be edited, and everything in its directories is its own.
    (isOfDrill(site) ? undefined : await whyKept(deps, run, node, deletions, before))
  );
}

const nameOf = (other: HostInstance, site: string): string =>
  other.site === site ? other.instance : `${other.instance} in site "${other.site}"`;

function hintFor(site: string, other: HostInstance, what: string, toDelete: string): string {
  const toKeep = isOfDrill(site)
    ? `declare it in ${other.instance}`
    : "first apply it with `remove: 'keep'` in every role that declares it";
  return `${isOfDrill(other.site) ? 'first repeat that drill, which then only cleans up' : toDelete}. To keep ${what}, ${toKeep}`;
}

/** Finds a resource of another site that an earlier release never sent to the agent. */
async function whyDeclaredElsewhere(
  { blobs }: Deps,
  site: string,
  node: InstanceState,
  removals: Awaited<ReturnType<typeof removalsOf>>,
  after: readonly HostInstance[],
): Promise<Fault | undefined> {
  const removed = removals.filter(({ kind }) => kind !== 'absent' && kind !== 'command');
  const ids = new Set(removed.map(idOf));
  const keys = removed.map(({ key }) => key);
  for (const other of after.filter((it) => it.site !== site && ids.size > 0)) {
    const same = (await resourcesIn(blobs, other.catalog, keys)).find((resource) => ids.has(idOf(resource)));
    if (same === undefined) continue;
    const what = `${same.kind} ${same.key}`;
    const remedy = `apply site "${other.site}" with --limit ${node.host} first, so that the agent knows about it`;
    const message = `${node.instance} would remove ${what}, which ${nameOf(other, site)} still declares`;
    return { code: 'conflict', message, hint: hintFor(site, other, what, remedy) };
  }
  return undefined;
}

/** Finds a resource of `instances` that uses a deleted path. */
async function whyUsed(
  deps: Deps,
  site: string,
  node: InstanceState,
  deletions: readonly PlannedDeletion[],
  instances: readonly HostInstance[],
): Promise<Fault | undefined> {
  for (const other of deletions.length === 0 ? [] : instances) {
    const uses = (await resourcesIn(deps.blobs, other.catalog)).flatMap((resource) =>
      usesOf(resource).map((use) => ({ ...use, source: resource.source })),
    );
    const isOwn = other.instance === node.instance;
    const conflict = findConflicts(deletions, uses).find(({ deletion, use }) =>
      (isOwn && deletion.by === 'apply' ? ownUsesAgainst(deletion.resource) : IN_USE).includes(use.how),
    );
    if (conflict === undefined) continue;
    const { deletion, use } = conflict;
    const what = `${deletion.kind} ${deletion.key}`;
    const toDelete = `to delete it anyway, first apply ${other.instance} without ${use.kind} ${use.key}`;
    const toKeep = hasOlderAgent(deps, node.host, REVISION_OF_PATHS)
      ? `run \`${UPGRADE}\` and roll back again`
      : `roll back ${other.instance} too, or apply the earlier site instead`;
    const hints = {
      removal: hintFor(site, other, what, toDelete),
      apply: `${toDelete}. To keep it, remove ${what}`,
      rollback: `${toDelete}. To keep it, ${toKeep}`,
    };
    const user = `${nameOf(other, site)} declares ${describeUse(use, ` at ${showSource(use.source)}`)}`;
    const message = `${node.instance} would delete ${deletion.path}, but ${user}`;
    return { code: 'deletes_used_path', message, hint: hints[deletion.by] };
  }
  return undefined;
}

/** Finds a resource that a plan lists as kept, although it would lose its files or its data. */
async function whyKept(
  deps: Deps,
  run: RunState,
  node: InstanceState,
  deletions: readonly PlannedDeletion[],
  before: readonly HostInstance[],
): Promise<Fault | undefined> {
  for (const keeper of deletions.length === 0 ? [] : run.instances.onHost(node.host)) {
    const changes = changesOf(keeper, 'keep').filter((change) => !isHostProgram(change));
    const uses = (await declarationsOf(deps, keeper, changes, before)).flatMap((resource) =>
      usesOf(resource, KEPT).map((use) => ({ ...use, isMarked: resource.remove === 'keep' })),
    );
    const conflict = findConflicts(deletions, uses).find(({ deletion, use }) => {
      // An `absent` is how a site deletes what would be kept by default.
      if (deletion.by === 'apply') return keeper !== node && (use.isMarked || use.how === 'data');
      // Deleting a link leaves its target alone.
      return deletion.how === 'trees' || deletion.path === use.path;
    });
    if (conflict === undefined) continue;
    const { deletion, use } = conflict;
    const isUnlisted = keeper === node && !use.isMarked && hasOlderAgent(deps, node.host, REVISION_OF_PATHS);
    const toKeep =
      deletion.by === 'apply'
        ? `remove ${deletion.kind} ${deletion.key}`
        : `first apply ${deletion.key} with \`remove: 'keep'\``;
    return {
      code: 'deletes_used_path',
      message: `${node.instance} would delete ${deletion.path}, but ${keeper.instance} keeps ${describeUse(use)}`,
      hint:
        `to delete both, first ${isUnlisted ? `run \`${UPGRADE}\`, or ` : ''}apply ${use.kind} ${use.key} with ` +
        `\`remove: 'always'\`. To keep both, ${toKeep}`,
    };
  }
  return undefined;
}
