import type { RunId } from '@rolecall/protocol';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import { succeeded } from '@rolecall/protocol/run-result';
import { flatMapAsync } from '../../async-arrays.ts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import { appliedOf, forgetApplied } from '../../store/applied/applied.ts';
import { appliedStates } from '../../store/applied/applied-state.ts';
import { commit, decideWrites, type StoreWrite } from '../../store/core/commit.ts';
import { followedSites, positions, schedules } from '../../store/records.ts';
import { runSummariesAfter } from '../../store/retention/references.ts';
import { applyOf, createdOf, findRun } from '../../store/runs/runs.ts';
import { VERSION_BACKFILL } from '../../store/schema/site-versions.ts';
import { findDeployment, instancesBefore } from '../../store/versions/deployments.ts';
import { instanceVersions, setInstanceVersion } from '../../store/versions/instance-versions.ts';
import { desiredOf, findVersion, setDesired } from '../../store/versions/site-versions.ts';
import { readState } from '../state/plan-run.ts';
import type { RunState } from '../state/state.ts';
import { beginDeployment, codeOfBundle, type VersionStore } from './begin.ts';
import { changeMade, changeUndone } from './instance-changes.ts';
import { isAbandoned, settleSite } from './settle.ts';
import { restoreVersions, untouchedInstances } from './untouched.ts';

const PAGE_SIZE = 1_000;

/**
 * Derives the record of versions for a store from release 0.2.0 or earlier, by replaying its applies in order. It
 * continues after an interruption, and does nothing once it has completed.
 */
export async function backfillVersions(store: VersionStore, onStart?: (applies: number) => void): Promise<void> {
  const { database } = store;
  const position = await positions.get(database, VERSION_BACKFILL);
  if (position === undefined) return;
  const applies: { run: RunId; site: string; term: number }[] = [];
  for (let after: { started: number; run: string } | undefined = { started: -1, run: '' }; after !== undefined;) {
    const page = await runSummariesAfter(database, after, PAGE_SIZE);
    applies.push(...page.filter(({ mode, intent }) => mode === 'apply' && intent !== 'patch'));
    after = page.at(-1);
  }
  onStart?.(applies.length);
  applies.sort((a, b) => a.term - b.term);
  for (const [index, { run }] of [...applies.entries()].slice(position.at)) {
    const end = await replay(store, await readState(database, run));
    await commit(database, ...end, positions.put({ ...position, at: index + 1 }));
  }
  for (const site of new Set(applies.map((apply) => apply.site)))
    await commit(database, ...(await reconcile(store, site)));
  await commit(database, ...(await workflowUpdates(store)), positions.drop(VERSION_BACKFILL));
}

/** Records the start of a run and its instances, which can be repeated. Returns the writes for its end. */
async function replay(store: VersionStore, state: RunState): Promise<readonly StoreWrite[]> {
  const { database } = store;
  const { created, finished, instances } = state;
  const hasSucceeded = isOkOrChanged(finished?.outcome);
  if (created === null || (instances.size === 0 && !hasSucceeded)) return [];
  const { site, run, intent } = created;
  const members = instances.values().filter(({ job }) => job === null);
  const isNoOp = hasSucceeded && instances.values().every(({ attempts }) => attempts === 0);
  await commit(database, ...(await beginDeployment(store, created, members, isNoOp)));
  const restored = intent.is === 'undo' ? await instancesBefore(database, intent.run) : undefined;
  const writes = await flatMapAsync(members, async (member): Promise<readonly StoreWrite[]> => {
    const { instance, outcome, formerly } = member;
    const changed = member.wrote ? changeMade(created, member) : [];
    if (!succeeded(outcome)) return changed;
    const deployment = restored === undefined ? run : (restored.get(instance)?.deployment ?? null);
    return [
      ...changed,
      ...(intent.is === 'undo' ? [await changeUndone(database, intent.run, instance)] : []),
      ...formerly.map((former) => setInstanceVersion({ site, instance: former }, null)),
      setInstanceVersion({ site, instance }, outcome === 'removed' ? null : deployment),
    ];
  });
  for (let start = 0; start < writes.length; start += PAGE_SIZE)
    await commit(database, ...writes.slice(start, start + PAGE_SIZE));
  if (finished === null) return [];
  let untouched = isAbandoned(state, finished.outcome) ? await untouchedInstances(database, state) : [];
  if (intent.is === 'undo' && hasSucceeded)
    untouched = await untouchedInstances(database, await readState(database, intent.run), intent.uses);
  const restores = untouched.length === 0 ? [] : await restoreVersions(database, created, untouched);
  // Earlier releases added no automatic hosts after a rollback, and the upgrade itself must not deploy anything.
  const withoutBaselines = decideWrites(async (reader) => [
    setDesired(site, { ...(await desiredOf(reader, site)), baselines: [] }),
  ]);
  return [
    ...restores,
    settleSite(database, state, finished.outcome),
    ...(intent.is === 'undo' ? [withoutBaselines] : []),
  ];
}

/** Runs do not tell which hosts have expired. Rollbacks also used to keep the new instances that they had no need to change. */
async function reconcile({ database, blobs }: VersionStore, site: string): Promise<readonly StoreWrite[]> {
  const applied = await appliedOf(database, site);
  const gone = (await instanceVersions(database, site)).filter(({ instance }) => !applied.has(instance));
  const missing = (await appliedStates(database, site)).filter(({ version }) => version === null);
  return [
    ...gone.map(({ instance }) => setInstanceVersion({ site, instance }, null)),
    ...(await flatMapAsync(missing, async ({ instance, run, catalog }): Promise<StoreWrite> => {
      const version = await findVersion(database, site, (await findDeployment(database, run))?.version ?? null);
      const isWithdrawn =
        version?.rolledBack === 1 && (await blobs.has(catalog)) && (await resourcesIn(blobs, catalog)).length === 0;
      return isWithdrawn ? forgetApplied(site, instance) : setInstanceVersion({ site, instance }, run);
    })),
  ];
}

/** Gives followed sites and active schedules the references to their runs and versions. */
async function workflowUpdates(store: VersionStore): Promise<readonly StoreWrite[]> {
  const { database } = store;
  const applyOfPlan = async (plan: RunId | undefined): Promise<RunId | undefined> => {
    const row = plan && (await findRun(database, plan));
    return (row && (await applyOf(database, row))) ?? undefined;
  };
  const writes: StoreWrite[] = [];
  for (const { active, ...schedule } of await schedules.list(database))
    if (active !== undefined)
      writes.push(schedules.put({ ...schedule, active: { ...active, run: await applyOfPlan(active.plan) } }));
  for (const { head, ...followed } of await followedSites.list(database)) {
    const run = head?.run ?? (await applyOfPlan(head?.plan));
    const created = head?.plan && (await createdOf(database, run ?? head.plan));
    if (head === undefined || created === undefined) continue;
    const { site, bundle } = created;
    const term = run === undefined ? (await desiredOf(database, site)).term : created.term;
    const built = { commit: head.commit, site, code: await codeOfBundle(store, bundle), term, run };
    const state = run !== undefined && head.run === undefined ? 'applying' : head.state;
    writes.push(followedSites.put({ ...followed, site, head: { ...head, run, state, built } }));
  }
  return writes;
}
