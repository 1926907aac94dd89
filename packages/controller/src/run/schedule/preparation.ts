import { type Change, type HostName, MAX_PREPARATIONS } from '@rolecall/protocol';
import { instanceId } from '@rolecall/protocol/id-parts';
import { changesPackageSources } from '@rolecall/protocol/package-transaction';
import { barrierId } from '../../plan/graph/graph.ts';
import { hasDownloads, isNewPackage, isUnobtainable } from '../state/downloads.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { isUnstaged, isUp } from '../state/instance-status.ts';
import { drainsItself } from '../state/interruptions.ts';
import { blockedForGood } from './availability.ts';
import { batch } from './gates/batch.ts';
import { earlyJob } from './gates/early-job.ts';
import { isHeld } from './gates/gates.ts';
import { calendar, paused } from './gates/pause.ts';
import { end, type Installable, type Move } from './move.ts';
import { needsBaseline } from './rollout-moves.ts';
import type { RoundIndex } from './round-index.ts';
import { areTogether } from './together.ts';
import { missingFor } from './upstream.ts';

/** Limits the load on mirrors and registries. Other instances follow as these finish, unless their turn comes first. */
const MAX_EARLY_AT_ONCE = 200;

/** Kinds that decide where a download comes from or where it lands. */
const FOUNDATIONS = new Set(['filesystem', 'mount', 'firewall', 'hostsEntry']);

const changesFoundations = (change: Change): boolean => FOUNDATIONS.has(change.kind) || changesPackageSources(change);

/** Whether another instance on the host has work left that an installation or a download could depend on. */
function mayAffectOthers(other: InstanceState, index: RoundIndex): boolean {
  const isSelfContained = index.preparing?.isSelfContained(other.use) === true && !other.gone;
  if (!isSelfContained && other.parts.includes('jobs') && index.behind(barrierId(other.use))?.first('missing'))
    return true;
  if (other.job !== null || isUp(other) || other.planned?.outcome === 'ok') return false;
  if (other.phase === 'ended' || other.planned?.outcome !== 'changed' || other.reboots) return true;
  const { changes } = other.planned;
  // A reboot would start the services of the installed packages.
  return (
    changes.some((change) => change.kind === 'reboot' || changesFoundations(change)) ||
    !(isSelfContained || changes.every(isNewPackage))
  );
}

/** Returns the instances on the same host that would otherwise run first. */
function predecessorsOf(node: InstanceState, index: RoundIndex): readonly InstanceState[] {
  const onHost = index.onHost(node.host);
  const position = onHost.findIndex(({ instance }) => instance === node.instance);
  return onHost.filter((other, at) => at < position || (at > position && missingFor(index, other).count === 0));
}

function mayPrepareEarly(node: InstanceState, index: RoundIndex): boolean {
  if (node.phase !== 'waiting' || node.preparation !== undefined || node.step !== undefined || !hasDownloads(node))
    return false;
  const after = index.preparing?.orderedAfter(node.use) ?? [];
  return (
    missingFor(index, { after }).count === 0 &&
    !node.planned?.changes.some(changesFoundations) &&
    !predecessorsOf(node, index).some((other) => mayAffectOthers(other, index))
  );
}

/** Whether a dependency is being rolled out in batches that do not include the instance's host. */
const followsRollout = ({ use, host }: InstanceState, index: RoundIndex): boolean =>
  (index.preparing?.upstreamOf(use) ?? []).some((other) => {
    const progress = index.rollouts.progressOf(other);
    return (
      progress?.current !== undefined &&
      progress.rollout.batches.length > 1 &&
      index.get(instanceId(other, host))?.batch == null
    );
  });

/** Staging is exempt from a use's own batches, early jobs and baselines, so its packages are too. */
function installableOf(node: InstanceState, index: RoundIndex): Installable {
  const isNew = node.applied === null && node.formerly.length === 0 && index.run.created?.intent.is === 'converge';
  const change = { ...node, staged: true };
  const isInLaterBatch = (other: InstanceState): boolean =>
    other.phase !== 'ended' && batch.holds({ ...other, staged: true }, index) !== undefined;
  if (!isNew || index.placed(change).interruptions.length > 0 || index.obstacleTo(change)?.elsewhere) return 'none';
  if (blockedForGood(node, index) || followsRollout(node, index) || predecessorsOf(node, index).some(isInLaterBatch))
    return 'none';
  return isInLaterBatch(node) || earlyJob.holds(change, index) || needsBaseline(index.run, change) ? 'staged' : 'all';
}

/** Whether the host is idle, apart from the preparations that this round has given it. */
function hasRoom(host: HostName, index: RoundIndex): boolean {
  const holders = index.holdersOf(host);
  const isJustChosen = ({ instance, preparation }: InstanceState): boolean =>
    preparation !== index.run.instances.get(instance)?.preparation;
  return holders.length < MAX_PREPARATIONS && holders.every(isJustChosen);
}

/** Whether the instance is about to take a member out of service. Its early downloads may have been deleted since. */
const mayDrain = (node: InstanceState): boolean =>
  (drainsItself(node) || node.interruptions.length > 0) && !isUnstaged(node);

/** Returns the move that prepares a waiting instance, if that saves time or shortens a drain. */
export function prepare(node: InstanceState, index: RoundIndex): Move | undefined {
  const { instance, host, preparation } = node;
  if (!hasDownloads(node) || !index.preparing?.isSupportedOn(host)) return undefined;
  // Only staging brings members that change together back in step.
  if (!isUnstaged(node) && areTogether(node, index.tallyOf(node.use))) return undefined;
  if (preparation?.isFinal) return isUnobtainable(node) ? end(node, 'failed', preparation.fault) : undefined;
  if (!hasRoom(host, index) || paused.holds(node, index) || calendar.holds(node, index)) return undefined;
  const isEarly = isHeld(node, index);
  const hasCapacity = !index.isAway(host) && index.preparationCount < MAX_EARLY_AT_ONCE;
  if (!isEarly && mayDrain(node)) return { do: 'prepare', instance, installable: 'none', isFinal: true };
  if (!hasCapacity || !mayPrepareEarly(node, index)) return undefined;
  const hasCompany = index.onHost(host).some((other) => other.instance !== instance && mayPrepareEarly(other, index));
  return isEarly || hasCompany
    ? { do: 'prepare', instance, installable: installableOf(node, index), isFinal: false }
    : undefined;
}
