import type { Change } from '@rolecall/protocol';
import { isPackageKind, onlyMarksManual } from '@rolecall/protocol/package-transaction';
import { barrierId } from '../../plan/graph/graph.ts';
import { changesFoundations, hasDownloads, isUnobtainable } from '../state/downloads.ts';
import { coversSite, isFirstStart } from '../state/first-start.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { isUnstaged, isUp } from '../state/instance-status.ts';
import { drainsItself } from '../state/interruptions.ts';
import { batch } from './gates/batch.ts';
import { isHeld } from './gates/gates.ts';
import { calendar, paused } from './gates/pause.ts';
import { end, type Installs, type Move } from './move.ts';
import { needsBaseline } from './rollout-moves.ts';
import type { RoundIndex } from './round-index.ts';
import { areTogether } from './together.ts';
import { missingFor } from './upstream.ts';

/** Limits the load on mirrors and registries. Other instances follow as these finish, unless their turn comes first. */
const MAX_EARLY_AT_ONCE = 200;

const isNewPackage = ({ kind, action }: Change): boolean => kind === 'package' && action === 'create';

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
  if (node.preparation !== undefined || node.step !== undefined) return false;
  if (index.isAway(node.host) || index.preparationCount >= MAX_EARLY_AT_ONCE) return false;
  return (
    missingFor(index, { use: node.use, after: index.preparing?.orderedAfter(node.use) ?? [] }).count === 0 &&
    !predecessorsOf(node, index).some((other) => mayAffectOthers(other, index))
  );
}

/** No package overtakes another on its host, because the first may be what satisfies a dependency of the second. */
function wouldOvertakePackages(node: InstanceState, onHost: readonly InstanceState[]): boolean {
  const installed = new Set(onHost.flatMap(({ preparation }) => preparation?.installed ?? []));
  const isPending = (change: Change): boolean =>
    isPackageKind(change.kind) && !onlyMarksManual(change) && !installed.has(change.key);
  const position = onHost.findIndex(({ instance }) => instance === node.instance);
  return onHost.slice(0, position).some((other) => other.phase === 'waiting' && other.planned?.changes.some(isPending));
}

/** A rollout protects whatever runs on the hosts that it holds back, and the members that its role already has. */
function installsOf(node: InstanceState, index: RoundIndex): Installs {
  const onHost = index.onHost(node.host);
  if (!isFirstStart(node) || index.run.created?.intent.is !== 'converge' || wouldOvertakePackages(node, onHost))
    return 'never';
  const heldBack = onHost
    .filter(({ phase }) => phase === 'waiting')
    .map((other) => ({ ...other, staged: true }))
    .filter((other) => batch.holds(other, index) !== undefined || needsBaseline(index.run, other));
  const mayPass = ({ use }: InstanceState): boolean =>
    index.tallyOf(use)?.count('existing') === 0 && index.run.rollouts.get(use)?.gateAt === null;
  if (heldBack.length === 0) return 'if empty';
  return coversSite(index.run) && heldBack.every(mayPass) ? 'if idle' : 'never';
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
  if (index.holderOf(host) || paused.holds(node, index) || calendar.holds(node, index)) return undefined;
  if (!isHeld(node, index))
    return mayDrain(node) ? { do: 'prepare', instance, installs: 'never', isFinal: true } : undefined;
  if (!mayPrepareEarly(node, index)) return undefined;
  const installs = installsOf(node, index);
  const isUseless = installs === 'never' && node.planned?.changes.some(changesFoundations);
  return isUseless ? undefined : { do: 'prepare', instance, installs, isFinal: false };
}
