import type { Fault, HostName, InterruptedCluster, Interruption } from '@rolecall/protocol';
import { instanceId, partsOfInstance } from '@rolecall/protocol/id-parts';
import type { ClusterName } from '../../plan/availability/applied-clusters.ts';
import { listReasons, tooManyDown } from '../../plan/downtime-refusal.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { allowsDowntime } from '../state/intent.ts';
import type { RoundIndex } from './round-index.ts';

// The rules for an instance that stops another role's cluster member. They take instances from `RoundIndex.placed`.

/** Whether the member on the node's host was down before the run interrupted its cluster, and still is. */
export const mayRepair = ({ host }: InstanceState, { site, use }: ClusterName, index: RoundIndex): boolean =>
  index.healthOf(use, site)?.repairable.has(instanceId(use, host)) === true;

/** Returns an instance that is changing the cluster right now, and that the node has to wait for. */
export function changeInProgress(
  node: InstanceState,
  cluster: Interruption,
  index: RoundIndex,
): InstanceState | undefined {
  const { active } = index.interruptions.of(cluster);
  if (active.size >= cluster.maxUnavailable) return active.values().next().value;
  // A repair does not wait for the probes of other members, which may need it for a quorum.
  return index.membersOf(cluster)?.first(mayRepair(node, cluster, index) ? 'restarting' : 'changing');
}

/** Whether the node could start if the health checks of its clusters were more recent. */
export const awaitsClusterChecks = (node: InstanceState, index: RoundIndex): boolean =>
  node.interruptions.some(({ site, use }) => index.healthOf(use, site)?.fresh !== true) &&
  node.interruptions.every((cluster) => changeInProgress(node, cluster, index) === undefined);

/** Returns the other hosts whose member this run has failed to bring back, with the reasons. */
function failedHosts({ host }: InstanceState, cluster: InterruptedCluster, index: RoundIndex): Map<HostName, string> {
  const members = index.membersOf(cluster)?.some('failedInRun', cluster.maxUnavailable + 1) ?? [];
  const failed = [...index.interruptions.of(cluster).failed.values(), ...members].filter(
    (other) => other.host !== host,
  );
  return new Map(failed.map((other) => [other.host, `${other.instance} has status ${other.outcome}`]));
}

/** Returns why other members of the cluster are unavailable. Stops counting at the cluster's limit. */
export function unavailableOthers(
  node: InstanceState,
  cluster: InterruptedCluster,
  index: RoundIndex,
): readonly string[] {
  if (mayRepair(node, cluster, index)) return [];
  const reasons = failedHosts(node, cluster, index);
  for (const { host, instance } of index.interruptions.of(cluster).active.values())
    reasons.set(host, `${instance} is being changed`);
  const found = allowsDowntime(index.run) ? [] : (index.healthOf(cluster.use, cluster.site)?.down ?? []);
  for (const { instance, reason, state } of found) {
    if (reasons.size >= cluster.maxUnavailable) break;
    const { host } = partsOfInstance(instance);
    // This member may be the only one to notice that its cluster is incomplete.
    if (host !== node.host || state === 'degraded') reasons.set(host, reason);
  }
  return [...reasons.values()];
}

/** Returns why the node will not start in this run: one of its clusters cannot spare the member. */
export function interruptionRefused(node: InstanceState, index: RoundIndex): Fault | undefined {
  for (const cluster of node.interruptions) {
    const { site, use, maxUnavailable: max } = cluster;
    const isChanging = index.interruptions.of(cluster).active.size > 0 || changeInProgress(node, cluster, index);
    if (isChanging || mayRepair(node, cluster, index)) continue;
    const refusal = (reasons: readonly string[]) =>
      tooManyDown(node.use, `${use} cannot spare a member, because ${listReasons(reasons)}`, max);
    const failed = [...failedHosts(node, cluster, index).values()];
    if (failed.length >= max) {
      // Omit the hint: --allow-downtime does not roll a failing change out to further members.
      const { code, message } = refusal(failed);
      return { code, message };
    }
    const reasons = index.healthOf(use, site)?.overdue ? unavailableOthers(node, cluster, index) : [];
    if (reasons.length >= max) return refusal(reasons);
  }
  return undefined;
}

/**
 * Returns the instances in the order in which they are offered a turn. Within a use, interrupting instances follow
 * the clusters' order, so that a primary hands over only once. It is only a preference: enforcing it could deadlock
 * with batches, dependencies, or a cluster that has the opposite order.
 */
export function inTurnOrder(nodes: readonly InstanceState[]): readonly InstanceState[] {
  const takesTurns = ({ interrupts, phase }: InstanceState): boolean => interrupts.length > 0 && phase === 'waiting';
  const queues = Map.groupBy(nodes.filter(takesTurns), ({ use }) => use);
  if (queues.size === 0) return nodes;
  const turnOf = ({ interrupts }: InstanceState): number => Math.max(...interrupts.map(({ position }) => position));
  for (const queue of queues.values()) queue.sort((a, b) => turnOf(a) - turnOf(b)).reverse();
  return nodes.map((node) => (takesTurns(node) ? (queues.get(node.use)?.pop() ?? node) : node));
}
