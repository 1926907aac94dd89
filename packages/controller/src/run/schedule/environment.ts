import type { HostName, InstanceId, UseName } from '@rolecall/protocol';
import type { DownMember } from '../../plan/availability/health-checker.ts';
import type { HeldLock } from '../../store/locks.ts';
import type { RunState } from '../state/state.ts';
import { type AwaySince, type Patience, patienceIn } from './patience.ts';

/** The result of probing all members of a cluster, including those outside the run. */
export interface ClusterHealth {
  readonly down: readonly DownMember[];
  /** Members that were already unhealthy before the run changed any member. */
  readonly repairable: ReadonlySet<InstanceId>;
  /** How many members had finished their change when the check began. The result is outdated once another one has. */
  readonly progress?: number;
  /** Recent enough to justify stopping a member. */
  readonly fresh: boolean;
  /** The run has waited long enough for the members that are down. */
  readonly overdue: boolean;
}

export const HEALTHY: ClusterHealth = { down: [], repairable: new Set(), fresh: true, overdue: false };

/** What a run must know of the world around it to choose what to do. */
export interface Environment {
  isAway(host: HostName): boolean;
  /** Away for so long that it is waited for no longer. */
  isGivenUp(host: HostName): boolean;
  /** Locks that other runs hold, or that are kept for those of this run that have ended. */
  readonly held: readonly HeldLock[];
  /** Returns undefined until the use has been checked. If omitted, every cluster counts as healthy. */
  readonly healthOf?: (use: UseName) => ClusterHealth | undefined;
}

/** Every host is there, and nobody else is about. */
export const ALONE: Environment = { isAway: () => false, isGivenUp: () => false, held: [] };

/** What is around a run at this moment: locks of others, and hosts that are away. */
export function environmentOf(
  held: readonly HeldLock[],
  run: RunState,
  awaySince: AwaySince,
  patience: Patience,
): Environment {
  const [now, most] = [Date.now(), patienceIn(run, awaySince, patience)];
  const isGivenUp = (host: HostName): boolean => now - (awaySince(host) ?? now) > most;
  return { held, isAway: (host) => awaySince(host) !== undefined, isGivenUp };
}
