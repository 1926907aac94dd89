import type { Fault, HostName, InstanceId, Interruption, Outcome, Stage, UseName } from '@rolecall/protocol';
import type { InstanceState } from '../state/instance-state.ts';

/** The instance's own use or, with `site`, a cluster that it interrupts. */
export interface CheckedCluster {
  readonly use: UseName;
  readonly site?: string;
}

/** Whether an instance may install its software ahead of its turn. An idle host runs nothing but its operating system. */
export type Installs = 'never' | 'if empty' | 'if idle';

/** An action for the driver to take on an instance. An instance without a move is waiting for an event. */
export type Move =
  | { readonly do: 'end'; readonly instance: InstanceId; readonly outcome: Outcome; readonly fault: Fault | null }
  /** Send the instance's first or next stage to its host. */
  | {
      readonly do: 'assign';
      readonly instance: InstanceId;
      readonly stage: Stage;
      readonly interruptions?: readonly Interruption[];
    }
  /** Have the host download and install ahead of the instance's turn. */
  | {
      readonly do: 'prepare';
      readonly instance: InstanceId;
      readonly installs: Installs;
      readonly isFinal: boolean;
    }
  /** Start a job on a member and take its locks. With `unlocked`, only check whether it is done. */
  | { readonly do: 'begin'; readonly instance: InstanceId; readonly host: HostName; readonly unlocked: boolean }
  /** Check whether a job is already done. */
  | { readonly do: 'ask'; readonly instance: InstanceId }
  /** Probe all members of these clusters, to find out whether the instance may start. */
  | { readonly do: 'check health'; readonly instance: InstanceId; readonly clusters: readonly CheckedCluster[] }
  /** Resolve a deferred instance, now that its dependencies are up. */
  | { readonly do: 'work out'; readonly instance: InstanceId }
  /** Record the host's health before its change. */
  | { readonly do: 'sample'; readonly instance: InstanceId }
  /** Start or continue watching a changed host. */
  | { readonly do: 'soak'; readonly instance: InstanceId }
  /** Probe until the instance is healthy. `clusterOf` lists the members whose cluster probe must pass too. */
  | {
      readonly do: 'prove';
      readonly instance: InstanceId;
      readonly own: boolean;
      readonly clusterOf: readonly InstanceId[];
      readonly sideEffects?: true;
      readonly limitMs?: number;
    };

/** Applies a move for the rest of the round, so that two instances on one host cannot start together. */
export function applyMove(before: InstanceState, move: Move): InstanceState {
  switch (move.do) {
    case 'end':
      return { ...before, phase: 'ended', outcome: move.outcome, fault: move.fault };
    case 'assign':
      return {
        ...before,
        phase: move.stage === 'stage' ? 'staging' : 'working',
        interruptions: move.interruptions ?? before.interruptions,
      };
    case 'prepare':
      return { ...before, phase: 'staging', preparation: { isFinal: move.isFinal, installed: [] } };
    case 'begin':
      return { ...before, phase: 'asking', host: move.host, unlocked: move.unlocked };
    case 'check health':
    case 'sample':
      // Keeps its turn on the host without counting as down.
      return { ...before, phase: 'staging' };
    case 'prove':
    case 'soak':
    case 'ask':
    case 'work out':
      return before;
  }
}

export const end = ({ instance }: InstanceState, outcome: Outcome, fault: Fault | null = null): Move => ({
  do: 'end',
  instance,
  outcome,
  fault,
});
