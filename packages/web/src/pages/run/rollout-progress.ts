import type { RunEventOf } from '@rolecall/protocol';
import { instanceId } from '@rolecall/protocol/id-parts';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import type { InstanceView, RunView } from '@rolecall/protocol/run-view';

export interface BatchProgress {
  readonly title: string;
  readonly hosts: readonly string[];
  readonly members: readonly InstanceView[];
}

export interface RolloutProgress {
  readonly rollout: RunEventOf<'rollout'>;
  readonly batches: readonly BatchProgress[];
  /** The batches that a promotion would release. Empty unless the rollout is waiting at its manual gate. */
  readonly behindGate: readonly BatchProgress[];
}

export function rolloutsIn({ rollouts, instances, promoted = [] }: RunView): readonly RolloutProgress[] {
  return [...(rollouts?.values() ?? [])]
    .filter(({ batches }) => batches.length > 0)
    .map((rollout) => {
      const { use, gateAt } = rollout;
      const batches = rollout.batches.map(({ hosts, canary }, index) => ({
        title: `Batch ${index + 1}${canary ? ' (canary)' : ''}`,
        hosts,
        members: hosts.flatMap((host) => instances.get(instanceId(use, host)) ?? []),
      }));
      const current = batches.findIndex(({ members }) => members.some(({ doing }) => doing !== 'ended'));
      const isAtGate = gateAt !== null && current >= gateAt && !promoted.includes(use);
      return { rollout, batches, behindGate: isAtGate ? batches.slice(current) : [] };
    });
}

/** Returns a host's state in a rollout, in one word. */
export function stageOf({ doing, outcome, soak, verdict }: InstanceView): string {
  if (verdict !== undefined && (verdict !== 'healthy' || isOkOrChanged(outcome))) return verdict;
  return outcome ?? (soak === undefined ? doing : 'soaking');
}
