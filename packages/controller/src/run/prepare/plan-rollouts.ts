import type {
  Calendar,
  Finding,
  HostName,
  InstanceId,
  RolloutOptions,
  RolloutSettings,
  RunEvent,
  SiteDocument,
  UseName,
} from '@rolecall/protocol';
import { flatMapAsync } from '../../async-arrays.ts';
import type { Services } from '../../contract/services.ts';
import type { Prepared } from '../../plan/index.ts';
import { noted } from '../../plan/notes.ts';
import { labelsFor } from '../../plan/selection/members.ts';
import { unprovenOf } from '../../store/applied/applied.ts';
import { findHost } from '../../store/hosts/hosts.ts';
import { partialWrites } from '../../store/instances/partial-writes.ts';
import { allAtOnceWarning, calendarNotes, rolloutNotes } from '../rollout/notes.ts';
import { type PlannedRollout, planRollout, reverseRollout } from '../rollout/plan-rollout.ts';
import { whyBehindMigration, whyDataAtRisk } from '../rollout/reversibility.ts';
import { isGradual, rolloutFindings, settingsOf } from '../rollout/settings.ts';
import { storedCalendars } from '../rollout/stored-calendars.ts';
import { runsKept, type UnprovenChange, unprovenChanges, unprovenWarnings } from '../rollout/unproven.ts';
import { zonesOf } from '../rollout/zones.ts';
import { Tally } from '../schedule/tally.ts';
import { areTogether } from '../schedule/together.ts';
import { firstStarts } from '../state/first-start.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { hasBegunChange } from '../state/instance-status.ts';
import { stateOf } from '../state/plan-run.ts';
import type { RunState } from '../state/state.ts';

/** Checks a site's rollout settings, together with those of the command line. */
export const checkRollouts = (
  services: Services,
  { site, graph }: Pick<Prepared, 'site' | 'graph'>,
  options?: RolloutOptions,
): readonly Finding[] => {
  const labelsOf = (host: HostName) => labelsFor(services, site, host);
  const isKnown = (host: HostName) =>
    Object.keys(labelsOf(host)).length > 0 || findHost(services.database, host) !== undefined;
  return rolloutFindings(site, graph, { labelsOf, isKnown }, options);
};

/** Returns the `rollout` events of a plan whose hosts have been read, and the notes that describe them. */
export async function rolloutEvents(
  services: Services,
  run: RunState,
  prepared: Prepared,
  uses: readonly UseName[],
): Promise<readonly RunEvent[]> {
  const plan = await plannerFor(services, run, prepared);
  const context = { run, now: Date.now(), revisionOf: (host: HostName) => services.hub.revisionOf(host) };
  const calendars = [...(await storedCalendars(services.database, run))];
  const isApply = run.created?.intent.is === 'converge';
  const unproven = Map.groupBy(
    isApply ? await unprovenChanges(services.database, prepared.site.name) : [],
    ({ use }) => use,
  );
  return flatMapAsync(uses, async (use): Promise<readonly RunEvent[]> => {
    const members = run.instances.ofUse(use);
    const planned = await plan(use, members);
    const { canary, batch, by, manualGate } = settingsOf(prepared.site, use, run.created?.rollout);
    const isRequested = isGradual(settingsOf({ ...prepared.site, roles: [] }, use, run.created?.rollout));
    const warns = isApply && (canary ?? batch ?? by ?? manualGate) === undefined;
    // An operator who is limited to some hosts must not learn about the others.
    const mayName = ({ host }: UnprovenChange) =>
      run.created?.within === undefined || run.instances.onHost(host).length > 0;
    const left = (unproven.get(use) ?? []).filter(mayName);
    const judgesAgain = runsKept(left, members);
    const notes = [
      ...(planned === undefined ? [] : rolloutNotes(planned, context, isRequested)),
      ...calendarNotes({ use, calendars }, context),
      ...unprovenWarnings(left, members, planned?.rollout),
      ...(warns ? allAtOnceWarning(members, prepared.graph.hosts.get(use)?.length ?? 0) : []),
    ];
    // A use that was deferred may turn out to need no batches.
    const earlier = run.rollouts.get(use);
    const rollout = planned?.rollout ?? (earlier && { ...earlier, batches: [] });
    return [
      ...(rollout === undefined
        ? []
        : [{ ...rollout, ...(judgesAgain.length > 0 && { judgesAgain }), event: 'rollout' as const }]),
      ...notes.map((note) => noted(use, note)),
    ];
  });
}

type Planner = (
  use: UseName,
  members: readonly InstanceState[],
) => PlannedRollout | undefined | Promise<PlannedRollout | undefined>;

async function plannerFor(services: Services, run: RunState, prepared: Prepared): Promise<Planner> {
  const { intent, rollout: options } = run.created ?? {};
  if (intent?.is === 'converge') return applyPlanner(services, run, prepared);
  if (intent?.is === 'patch')
    return patchPlanner(services, prepared, options && { ...options, maxFailed: intent.maxFailed });
  return intent?.is === 'undo' ? undoPlanner(await stateOf(services.database, intent.run)) : () => undefined;
}

const calendarOf = (site: SiteDocument, use: UseName): readonly Calendar[] => {
  const { windows = [], freezes = [] } = settingsOf(site, use);
  return windows.length + freezes.length === 0 ? [] : [{ windows, freezes }];
};

const hasOwnOrder = ([first]: readonly InstanceState[]): boolean => first?.parts.includes('order') === true;

async function applyPlanner(services: Services, run: RunState, { site, uses }: Prepared): Promise<Planner> {
  const { database, blobs } = services;
  const unproven = new Set([
    ...(await unprovenOf(database, site.name)),
    ...(await partialWrites(database, site.name)).map(({ instance }) => instance),
  ]);
  const startingTogether = firstStarts(run, 'startsTogether');
  return async (use, members) => {
    const declared = settingsOf(site, use, run.created?.rollout);
    // A rollback must not wait for a verdict on a service that is already in trouble, or be undone because of it.
    const { soakMs, prometheus, manualGate, onFailure, ...pace } = declared;
    const settings: RolloutSettings = run.created?.returnsTo === undefined ? declared : pace;
    const role = uses?.get(use)?.role;
    const [first] = members;
    const mayBeTogether = first !== undefined && (first.together === true || first.togetherOn !== undefined);
    const whyNotRollBack = async () =>
      role === undefined
        ? 'it removes the role from the site'
        : ((await whyDataAtRisk(blobs, role, members)) ?? (await whyBehindMigration(database, run, use)));
    return planRollout({
      ...{ use, members, settings, unproven, calendars: calendarOf(site, use), keepOrder: hasOwnOrder(members) },
      together: mayBeTogether && members.some(({ disturbs }) => disturbs) && areTogether(first, new Tally(members)),
      startsTogether: startingTogether.has(use),
      irreversible: settings.onFailure === 'rollback' ? ((await whyNotRollBack()) ?? null) : null,
      zoneOf: (host) => (settings.by === undefined ? '' : (labelsFor(services, site, host)[settings.by] ?? '')),
    });
  };
}

/** A patch takes its batches from the command line, and its calendars from the sites that are applied on its hosts. */
function patchPlanner(services: Services, { instances }: Prepared, options: RolloutOptions | undefined): Planner {
  const carried = instances.flatMap(({ carries = [] }) => carries);
  const calendars = [...Map.groupBy(carried, ({ of }) => of.site)].flatMap(([site, ofSite]) =>
    [...Map.groupBy(ofSite, ({ one }) => one.context?.use)].flatMap(([use, ofUse]) =>
      (use === undefined ? [] : calendarOf(site, use)).map((calendar) => ({
        ...calendar,
        hosts: ofUse.map(({ one }) => one.host),
      })),
    ),
  );
  return async (use, members) => {
    const zones = await zonesOf(
      services.database,
      members.map(({ host }) => host),
      options?.by,
    );
    const keepOrder = members.some(({ after }) => after.length > 0);
    return planRollout({
      ...{ use, calendars, keepOrder, members: keepOrder ? inDependencyOrder(members) : members },
      ...{ settings: options ?? {}, unproven: new Set(), together: false },
      irreversible: 'package upgrades cannot be rolled back',
      zoneOf: (host) => zones.get(host) ?? '',
    });
  };
}

/** Sorts patch nodes so that each comes after its predecessors in its clusters. */
function inDependencyOrder(members: readonly InstanceState[]): readonly InstanceState[] {
  const ordered = new Map<InstanceId, InstanceState>();
  for (let left = members; left.length > 0; left = left.filter(({ instance }) => !ordered.has(instance))) {
    const waiting = new Set(left.map(({ instance }) => instance));
    const ready = left.filter(({ after }) => !after.some((other) => waiting.has(other)));
    for (const member of ready.length > 0 ? ready : left) ordered.set(member.instance, member);
  }
  return [...ordered.values()];
}

/** A cluster with an order of its own is rolled back in that order. */
const undoPlanner =
  (undone: RunState): Planner =>
  (use, members) => {
    const original = undone.rollouts.get(use);
    if (original === undefined || original.batches.length < 2 || members.length < 2) return undefined;
    if (members.some((member) => hasOwnOrder([member]) || member.together || member.togetherOn)) return undefined;
    const changed = new Set(
      undone.instances.ofUse(use).flatMap((member) => (hasBegunChange(member) ? member.host : [])),
    );
    return { rollout: reverseRollout(original, members, changed), deviations: [] };
  };
