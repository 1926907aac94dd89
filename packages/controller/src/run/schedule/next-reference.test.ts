import { ALL_AT_ONCE, type Fault, type InstanceId, type Outcome } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import * as fc from 'fast-check';
import { DOWNTIME_HINT } from '../../plan/downtime-refusal.ts';
import { isBarrier, useOfBarrier } from '../../plan/graph/graph.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { holdsHost, isDown, isLost, isMissing, isUnstaged, isUp } from '../state/instance-status.ts';
import type { RunState } from '../state/state.ts';
import { drawing, site, world } from '../testing/random-site.ts';
import { play } from '../testing/simulation.ts';
import { waitReasons } from './gates/gates.ts';
import type { Move } from './move.ts';
import { nextMoves } from './next.ts';
import { RoundIndex } from './round-index.ts';
import { isStopped, sharedRestartReasons } from './tally.ts';

// A naive reference implementation of the scheduler, in which each instance scans all the others.

type InstanceList = readonly InstanceState[];

const useOf = ({ instance }: InstanceState) => partsOfInstance(instance).use;
const hostOf = ({ instance }: InstanceState) => partsOfInstance(instance).host;
const members = (all: InstanceList, use: string): InstanceList =>
  all.filter((node) => useOf(node) === use).toSorted((a, b) => a.position - b.position);
const others = (all: InstanceList, node: InstanceState): InstanceList =>
  members(all, useOf(node)).filter((other) => other !== node);
const upstream = (all: InstanceList, { after }: InstanceState): InstanceList =>
  after.flatMap((id) =>
    isBarrier(id)
      ? members(all, useOfBarrier(id)).filter(({ gone }) => !gone)
      : all.filter(({ instance }) => instance === id),
  );

function slowHolds(node: InstanceState, all: InstanceList): readonly string[] {
  const missing = upstream(all, node).filter(isMissing);
  const down = others(all, node).filter(isDown);
  const before = others(all, node).find(
    (other) =>
      other.position < node.position && (other.phase === 'waiting' || other.phase === 'staging') && other.disturbs,
  );
  const holder = all.find((other) => other !== node && hostOf(other) === hostOf(node) && holdsHost(other));
  const more = missing.length > 1 ? `and ${missing.length - 1} more are` : 'is';
  return [
    ...(missing[0] === undefined ? [] : [`${missing[0].instance} ${more} not up yet`]),
    ...stagedHolds(node, all),
    ...(!node.disturbs || isUnstaged(node) ? [] : orderHolds(slowMaxDown(node, all), down, before)),
    ...(holder === undefined ? [] : [`${holder.instance} is being changed on the same host`]),
  ];
}

function stagedHolds(node: InstanceState, all: InstanceList): readonly string[] {
  if (!node.parts.includes('stage') || isUnstaged(node)) return [];
  const other = members(all, useOf(node)).find((member) => member.phase !== 'ended' && isUnstaged(member));
  return other === undefined ? [] : [`${other.instance} is not staged yet`];
}

const slowForAll = (node: InstanceState, all: InstanceList): boolean =>
  node.together === true ||
  (node.togetherOn !== undefined &&
    members(all, useOf(node)).some(
      (m) => m.togetherOn !== undefined && (!m.formed || sharedRestartReasons(m).length > 0),
    ));
const slowTogether = (node: InstanceState, all: InstanceList): boolean =>
  slowForAll(node, all) || (node.togetherOn !== undefined && !members(all, useOf(node)).some(isStopped));
const slowMaxDown = (node: InstanceState, all: InstanceList): number =>
  slowTogether(node, all) ? ALL_AT_ONCE : node.maxUnavailable;

function orderHolds(max: number, down: InstanceList, before: InstanceState | undefined): readonly string[] {
  if (down.length >= max) return [`${down[0]?.instance} is down or being changed (maxUnavailable: ${max})`];
  return before === undefined ? [] : [`${before.instance} ${max > 1 ? 'has not started yet' : 'goes first'}`];
}

function slowMoves(run: RunState): readonly Move[] {
  const moves: Move[] = [];
  const all = [...run.instances.values()];
  for (const [index, node] of all.entries()) {
    const move = slowMove(run, node, all);
    if (move === undefined) continue;
    moves.push(move);
    if (move.do === 'end') all[index] = { ...node, phase: 'ended', outcome: move.outcome };
    if (move.do === 'assign') all[index] = { ...node, phase: move.stage === 'stage' ? 'staging' : 'working' };
  }
  return moves;
}

function slowMove(run: RunState, node: InstanceState, all: InstanceList): Move | undefined {
  if (node.phase === 'waiting') return slowStart(run, node, all);
  if (node.phase === 'drained') return { do: 'assign', instance: node.instance, stage: 'converge' };
  if (node.phase === 'proving') return slowProve(run, node, all);
  return node.phase === 'settled' ? slowLeave(run, node, all) : undefined;
}

function slowStart(run: RunState, node: InstanceState, all: InstanceList): Move | undefined {
  if (run.cancelling > 0) return end(node, 'cancelled');
  const broken = upstream(all, node).find((other) => other.phase === 'ended' && isMissing(other));
  if (broken !== undefined) {
    const message = `${node.gone ? 'dependent' : 'dependency'} ${broken.instance} has status ${broken.outcome}`;
    return end(node, 'skipped', { code: 'upstream', message });
  }
  if (node.catalog === null)
    return end(node, node.planned?.outcome === 'unreachable' ? 'unreachable' : 'skipped', node.planned?.fault ?? null);
  const lost = members(all, useOf(node)).filter(isLost);
  const max = slowMaxDown(node, all);
  if (node.disturbs && lost.length >= max) {
    const named = lost
      .slice(0, 3)
      .map(({ instance, outcome }) => `${instance} ${outcome === 'failed' ? 'failed' : 'is offline'}`);
    const more = lost.length > 3 ? ` and ${lost.length - 3} more` : '';
    const message = `rollout of ${useOf(node)} stopped: ${named.join(', ')}${more} (maxUnavailable: ${max})`;
    const failed = lost.filter(({ outcome }) => outcome === 'failed');
    return end(node, 'skipped', {
      code: 'too_many_down',
      message,
      ...(failed.length < max && { hint: DOWNTIME_HINT }),
    });
  }
  const leftOut = members(all, useOf(node)).find(
    (other) => other.phase === 'ended' && isMissing(other) && other.planned?.outcome !== 'ok',
  );
  if (slowForAll(node, all) && node.disturbs && leftOut !== undefined) {
    const message = `${leftOut.instance} has status ${leftOut.outcome}, and all members of ${useOf(node)} must change together`;
    return end(node, 'skipped', { code: 'not_together', message });
  }
  if (slowHolds(node, all).length > 0) return undefined;
  if (isUnstaged(node)) return { do: 'assign', instance: node.instance, stage: 'stage' };
  const drains = node.planned?.drains === true && node.parts.includes('drain') && !slowTogether(node, all);
  return { do: 'assign', instance: node.instance, stage: drains ? 'drain' : 'converge' };
}

function slowProve(run: RunState, node: InstanceState, all: InstanceList): Move {
  const proof = slowProof(node, all);
  return proof === undefined || run.cancelling > 1
    ? slowLeave(run, node, all)
    : { do: 'prove', instance: node.instance, ...proof };
}

function slowProof(
  node: InstanceState,
  all: InstanceList,
): { own: boolean; clusterOf: readonly InstanceId[] } | undefined {
  const own = node.disturbed && node.parts.includes('probe') && !node.proven;
  const ofCluster = (): readonly InstanceId[] => {
    if (node.clustered || !node.parts.includes('clusterProbe')) return [];
    if (node.formed) return node.disturbed ? [node.instance] : [];
    const whole = members(all, useOf(node)).flatMap(({ instance, gone }) => (gone ? [] : [instance]));
    return others(all, node).every(isUp) ? whole : [];
  };
  const clusterOf = ofCluster();
  return own || clusterOf.length > 0 ? { own, clusterOf } : undefined;
}

function slowLeave(run: RunState, node: InstanceState, all: InstanceList): Move {
  if (node.drained && node.parts.includes('undrain'))
    return { do: 'assign', instance: node.instance, stage: 'undrain' };
  const { result, gone } = node;
  if (result === 'failed' || result === 'cancelled') return end(node, result, node.fault);
  if (run.cancelling > 1 && slowProof(node, all) !== undefined) return end(node, 'cancelled', node.fault);
  return end(node, gone ? 'removed' : (result ?? 'ok'), node.fault);
}

const end = ({ instance }: InstanceState, outcome: Outcome, fault: Fault | null = null): Move => ({
  do: 'end',
  instance,
  outcome,
  fault,
});

describe('the indexed scheduler', () => {
  test('makes the same moves as the reference implementation in every state', async () => {
    await fc.assert(
      fc.property(site, world, (start, w) => {
        play(start, drawing(w), (state) => {
          expect(nextMoves(state)).toEqual(slowMoves(state));
        });
      }),
      { numRuns: 300 },
    );
  });

  test('gives the same wait reasons as the reference implementation', async () => {
    await fc.assert(
      fc.property(site, world, (start, w) => {
        play(start, drawing(w), (state) => {
          const index = new RoundIndex(state);
          const all = state.instances.values();
          for (const node of all.filter(({ phase }) => phase === 'waiting'))
            expect(waitReasons(node, index).map(({ reason }) => reason)).toEqual(slowHolds(node, all));
        });
      }),
      { numRuns: 300 },
    );
  });
});
