import { type HostName, REVISION_OF_HEALTH, type Rollout } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { durationText } from '@rolecall/protocol/duration';
import { foldNames } from '@rolecall/protocol/fold-names';
import { disturbanceOf } from '../../plan/changes/disturbance.ts';
import { listReasons } from '../../plan/downtime-refusal.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { isClusterMember, isDeferred } from '../state/instance-status.ts';
import type { RunState } from '../state/state.ts';
import { whyClosed, zoneWarnings } from './calendar.ts';
import type { PlannedRollout } from './plan-rollout.ts';
import { lastingChanges, migrationReason, migrationsBefore } from './reversibility.ts';

/** Later batches are summarized in one line. */
const MAX_LISTED = 12;

export interface NoteContext {
  readonly run: RunState;
  readonly now: number;
  revisionOf(host: HostName): number | undefined;
}

/** Describes a use's rollout for the plan. `isRequested` is false if its settings are only the role's defaults. */
export function rolloutNotes(
  { rollout, deviations }: PlannedRollout,
  context: NoteContext,
  isRequested: boolean,
): readonly string[] {
  const { run } = context;
  const members = run.instances.ofUse(rollout.use);
  const waits = calendarNotes(rollout, context);
  const isPlain = rollout.batches.length === 1 && rollout.soakMs === 0 && rollout.onFailure === 'stop';
  if (rollout.batches.length === 0 || (isPlain && !isRequested)) return waits;
  const isProvisional = members.some(isDeferred);
  return [
    [summaryOf(rollout, members), ...deviations, ...(isProvisional ? [PROVISIONAL] : [])].join('; '),
    ...batchLines(rollout),
    ...rollbackNotes(rollout, run),
    ...olderAgentNotes(rollout, context),
    ...waits,
  ];
}

const PROVISIONAL = 'the batches are chosen again once the changes are known';

function summaryOf({ batches, soakMs, onFailure, maxFailed }: Rollout, [first]: readonly InstanceState[]): string {
  const isLimited =
    first !== undefined && isClusterMember(first) && batches.some(({ hosts }) => hosts.length > first.maxUnavailable);
  return [
    `rollout in ${batches.length} ${batches.length === 1 ? 'batch' : 'batches'}`,
    ...(isLimited ? [`at most ${first.maxUnavailable} down at a time`] : []),
    ...(soakMs > 0 ? [`soak ${durationText(soakMs)}`] : []),
    `on failure: ${onFailure}${maxFailed > 1 && onFailure !== 'continue' ? ` (after ${maxFailed} hosts, or a canary)` : ''}`,
  ].join(', ');
}

function batchLines({ batches, gateAt }: Rollout): readonly string[] {
  const lines = batches.slice(0, MAX_LISTED).map(({ hosts, canary }, index) => {
    const label = `${canary ? ' (canary)' : ''}${index === gateAt ? ' (after controller runs promote)' : ''}`;
    return `batch ${index + 1}${label}: ${foldNames(hosts)}`;
  });
  const rest = batches.slice(MAX_LISTED).flatMap(({ hosts }) => hosts);
  return rest.length === 0 ? lines : [...lines, `batches ${MAX_LISTED + 1} to ${batches.length}: ${foldNames(rest)}`];
}

function rollbackNotes({ use, onFailure, irreversible }: Rollout, run: RunState): readonly string[] {
  if (onFailure !== 'rollback') return [];
  const migration = migrationsBefore(run, use).find(({ planned }) => planned?.outcome === 'changed');
  const why = irreversible ?? (migration && migrationReason(migration));
  if (why !== undefined) return [`a failure stops this rollout without a rollback, because ${why}`];
  const lasting = lastingChanges(run.instances.ofUse(use));
  return lasting.length === 0 ? [] : [`a rollback cannot undo: ${listReasons(lasting)}`];
}

function olderAgentNotes({ batches, soakMs }: Rollout, { revisionOf }: NoteContext): readonly string[] {
  if (soakMs === 0) return [];
  const old = batches
    .flatMap(({ hosts }) => hosts)
    .filter((host) => (revisionOf(host) ?? Infinity) < REVISION_OF_HEALTH);
  if (old.length === 0) return [];
  const message = `the agent on ${foldNames(old)} is too old to report health, so the rollout will fail there`;
  return [diagnostic('agent_too_old', message, 'run `controller hosts upgrade`, or apply with --soak 0')];
}

export function calendarNotes(
  { use, calendars }: Pick<Rollout, 'use' | 'calendars'>,
  { run, now }: NoteContext,
): readonly string[] {
  if (run.instances.ofWhole(use).every(({ planned }) => planned?.outcome === 'ok')) return [];
  const reasons = new Set(calendars.flatMap((calendar) => whyClosed(calendar, now) ?? []));
  const waits = [...reasons].map((reason) =>
    run.created?.overrideWindow === undefined
      ? diagnostic('waits_for_window', `the apply will wait, because ${reason}`)
      : `overriding the calendar, although ${reason}`,
  );
  return [...waits, ...new Set(calendars.flatMap(zoneWarnings))];
}

/** Warns if a role that has no batches and is not a cluster restarts a service on every one of its `total` hosts. */
export function allAtOnceWarning(members: readonly InstanceState[], total: number): readonly string[] {
  if (total < 2 || members.some(isClusterMember)) return [];
  const stops = members.flatMap(({ planned, gone }) => {
    const changes = gone ? [] : (planned?.changes ?? []);
    const stopped = changes.filter((change) => change.kind === 'service' && disturbanceOf(change) === 'stops');
    return [...new Set(stopped.map(({ key }) => key))];
  });
  const everywhere = [...Map.groupBy(stops, (key) => key)].filter(([, hosts]) => hosts.length >= total);
  if (everywhere.length === 0) return [];
  const services = listReasons(everywhere.map(([key]) => key));
  return [diagnostic('restarts_everywhere', `${services} will be restarted or stopped on all ${total} hosts at once`)];
}
