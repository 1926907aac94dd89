import type { InstanceId } from '@rolecall/protocol';
import { type ClusterName, clusterKey } from '../../plan/availability/applied-clusters.ts';
import { cached } from '../../plan/cached.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { progressOf } from '../state/interruptions.ts';

type Groups = Readonly<Record<ReturnType<typeof progressOf>, Map<InstanceId, InstanceState>>>;

const emptyGroups = (): Groups => ({ active: new Map(), done: new Map(), failed: new Map() });
const NONE = emptyGroups();

/** Groups the instances that have started to interrupt each cluster by their progress. */
export class InterruptionIndex {
  readonly #clusters = new Map<string, Groups>();

  constructor(nodes: readonly InstanceState[]) {
    for (const node of nodes) this.put(node);
  }

  put(node: InstanceState): void {
    for (const interruption of node.interruptions) {
      const groups = cached(this.#clusters, clusterKey(interruption), emptyGroups);
      for (const group of Object.values(groups)) group.delete(node.instance);
      groups[progressOf(node, interruption)].set(node.instance, node);
    }
  }

  of(cluster: ClusterName): Groups {
    return this.#clusters.size === 0 ? NONE : (this.#clusters.get(clusterKey(cluster)) ?? NONE);
  }

  countFinished(cluster: ClusterName): number {
    const { done, failed } = this.of(cluster);
    return done.size + failed.size;
  }
}
