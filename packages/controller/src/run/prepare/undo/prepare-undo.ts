import type { InstanceId, RunEventOf, RunId, UseName } from '@rolecall/protocol';
import { partsOfInstance, titleOf } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../../../async-arrays.ts';
import { withinOf } from '../../../plan/history/site-version.ts';
import { type PlanDeps, type Prepared, type PreparedInstance, storeUndo } from '../../../plan/index.ts';
import { mapWithConcurrency } from '../../../plan/map-with-concurrency.ts';
import { upstreamOf } from '../../schedule/upstream.ts';
import type { InstanceState } from '../../state/instance-state.ts';
import type { RunState } from '../../state/state.ts';
import { untouchedInstances, withoutMembershipChanges } from '../../versions/untouched.ts';
import { deferredRestartWarnings } from './deferred-restarts.ts';
import {
  applyBefore,
  type EarlierOptions,
  type EarlierSite,
  prepareEarlierSites,
  siteBefore,
} from './earlier-sites.ts';
import { refuseJoinedSince } from './joined-since.ts';
import { refuseMembershipChange } from './membership.ts';
import { restoredHosts } from './restored-hosts.ts';
import { refuseLater, touchedIn, undoable } from './undoable.ts';
import { failedChangeWarnings, migrationWarnings, versionWarnings } from './warnings.ts';

/** Position offset that orders members missing from the earlier site after those that stay. */
const LAST = 1_000_000;

/**
 * Prepares the rollback of a run. Each host keeps a snapshot of its previous state. Each instance's earlier site is
 * evaluated against the live system, as in an apply, so that its checks, order, drains and probes all take effect.
 * @throws ControllerError if the run cannot be rolled back safely
 */
export async function prepareUndo(
  deps: PlanDeps,
  { run: undone, uses }: { readonly run: RunId; readonly uses?: readonly UseName[] | undefined },
  options: EarlierOptions = {},
): Promise<Prepared> {
  const { database } = deps.services;
  const { created, state } = await undoable(database, undone);
  const isChosen = (instance: InstanceId): boolean => uses?.includes(partsOfInstance(instance).use) ?? true;
  const touched = new Set([...(await touchedIn(database, undone))].filter(isChosen));
  await refuseJoinedSince(deps, created, touched);
  const changed = state.instances.values().filter(({ instance }) => touched.has(instance));
  await refuseLater(database, created, changed);
  // A rollback in progress was already checked when it started.
  if (options.recorded === undefined) await refuseMembershipChange(deps, created, state, changed);
  const jobsRun = state.instances
    .values()
    .filter(({ instance, job, attempts }) => job !== null && attempts > 0 && isChosen(instance));
  // A check can change a cluster without changing any of its hosts.
  const checked = jobsRun.flatMap(({ job, use }) => (job?.form === 'check' ? state.instances.ofUse(use) : []));
  const earlier = await prepareEarlierSites(deps, created, state, [...changed, ...checked], options);
  const before = new Map(earlier.flatMap(({ members }) => members.map((member) => [member.instance, member] as const)));
  const users = usersIn(state);
  const members = await mapWithConcurrency(changed.toReversed(), (node) =>
    undoOf(deps, undone, node, before.get(node.instance), users.get(node.instance) ?? []),
  );
  // If a use's members return to different versions, the newest one represents the use. Limited operators' versions
  // rank last.
  const isLimited = ({ selection }: EarlierSite) => Number(withinOf(selection.version) !== undefined);
  const ranked = earlier.toSorted((a, b) => isLimited(a) - isLimited(b));
  const owners = new Map(ranked.toReversed().flatMap((site) => site.uses.map((use) => [use, site] as const)));
  const checks = [...owners].flatMap(([use, site]) => checksOf(use, site, members));
  const former = await applyBefore(database, created);
  const formerSite = await siteBefore(deps, created, former);
  const undoneSite = await deps.evaluatorOf(created.bundle).ask({ call: 'site' });
  const untouched = await withoutMembershipChanges(deps, created.site, await untouchedInstances(database, state, uses));
  return {
    ...formerSite,
    untouched,
    restoredHosts: await restoredHosts(database, {
      undone: created,
      undoneSite,
      former,
      formerSite,
      earlier,
      members,
      untouched,
    }),
    uses: new Map(
      [...owners].flatMap(([use, { prepared }]) => {
        const known = prepared.uses?.get(use);
        return known === undefined ? [] : [[use, { ...known, evaluator: prepared.evaluator }] as const];
      }),
    ),
    decisions: [...owners].flatMap(([use, { prepared }]) => prepared.decisions.filter((other) => other.use === use)),
    restores: earlier.map(({ selection }) => selection),
    notes: [
      ...jobsRun.filter((job) => !checks.some(({ instance }) => instance === job.instance)).map(notUndone),
      ...(await flatMapAsync(earlier, async (site) => migrationWarnings(database, created, state, site))),
      ...(await failedChangeWarnings(database, created, changed)),
      ...(await deferredRestartWarnings(deps.services.blobs, changed)),
      ...(uses === undefined ? await versionWarnings(database, created, [...changed, ...untouched]) : []),
    ],
    instances: [...members, ...checks],
  };
}

/**
 * Returns the earlier site's checks for a use. They run after the members and restore the cluster state that they
 * manage.
 */
function checksOf(
  use: UseName,
  { prepared: { instances, evaluator } }: EarlierSite,
  members: readonly PreparedInstance[],
): readonly PreparedInstance[] {
  const checks = instances.filter(({ job }) => job?.use === use && job.form === 'check');
  const inRun = new Set([...members, ...checks].map(({ instance }) => instance));
  return checks.map((check) => ({ ...check, evaluator, after: check.after.filter((id) => inRun.has(id)) }));
}

const notUndone = ({ instance }: InstanceState): RunEventOf<'noted'> => ({
  event: 'noted',
  about: titleOf(instance),
  note: 'this job has run, and a rollback does not undo its effects',
});

/**
 * Maps each instance to its dependents, which are rolled back first. Jobs are not undone, so nothing waits for them.
 */
function usersIn(state: RunState): ReadonlyMap<InstanceId, readonly InstanceId[]> {
  const users = new Map<InstanceId, InstanceId[]>();
  for (const user of state.instances.values()) {
    if (user.job !== null) continue;
    const used = upstreamOf(state, user).flatMap((other) => (other.job ? state.instances.ofUse(other.use) : [other]));
    for (const { instance } of new Set(used)) users.set(instance, [...(users.get(instance) ?? []), user.instance]);
  }
  return users;
}

async function undoOf(
  { services }: PlanDeps,
  undone: RunId,
  node: InstanceState,
  before: PreparedInstance | undefined,
  after: readonly InstanceId[],
): Promise<PreparedInstance> {
  const { instance, host, togetherOn } = node;
  return {
    instance,
    host,
    after,
    ...(await storeUndo(services, { host, instance }, undone)),
    outcome: null,
    why: null,
    position: before?.position ?? LAST + node.position,
    maxUnavailable: node.maxUnavailable,
    together: node.together === true,
    ...(togetherOn && { togetherOn }),
    formed: before?.formed ?? false,
    // The earlier state is on the host already, so there is nothing to stage.
    parts: (before?.parts ?? []).filter((part) => part !== 'stage'),
    context: before?.context ?? null,
    ...(before?.evaluator && { evaluator: before.evaluator }),
    ...(before?.deployment && { deployment: before.deployment }),
    frozen: before?.frozen ?? null,
    gone: false,
    formerly: [],
    becomes: node.applied,
    locks: before?.locks ?? node.locks,
    job: null,
  };
}
