import type { Calendar, HostName, InstanceId, UseName } from '@rolecall/protocol';
import type { DownMember } from '../../plan/availability/health-checker.ts';
import type { HeldLock } from '../../store/runs/locks.ts';
import type { RunState } from '../state/state.ts';
import { type OfflineSince, type OfflineTimeouts, offlineTimeoutOf } from './offline-timeouts.ts';

/** The result of probing all members of a cluster, including those outside the run. */
export interface ClusterHealth {
  readonly down: readonly DownMember[];
  /** Members that were already unhealthy before the run changed any member. */
  readonly repairable: ReadonlySet<InstanceId>;
  /** How many changes and interruptions had finished when the check began. The result is outdated once another one has. */
  readonly progress?: number;
  /** Recent enough to justify stopping a member. */
  readonly fresh: boolean;
  /** The run has waited long enough for the members that are down. */
  readonly overdue: boolean;
}

export const HEALTHY: ClusterHealth = { down: [], repairable: new Set(), fresh: true, overdue: false };

/** The properties of the site and the agents that decide whether an instance can work ahead of its turn. */
export interface PreparationFacts {
  isSupportedOn(host: HostName): boolean;
  isSelfContained(use: UseName): boolean;
  /** Returns what the site lists in the `after` of a use, and of everything that the use depends on. */
  orderedAfter(use: UseName): InstanceId[];
  /** Returns the dependencies that a use with `startsWithout` still waits for. */
  neededForFirstStart(use: UseName): InstanceId[];
}

/** The external state that the scheduler needs to choose its moves. */
export interface Environment {
  isAway(host: HostName): boolean;
  /** Whether the host has been offline for longer than the run will wait. */
  isGivenUp(host: HostName): boolean;
  /** Milliseconds since the epoch. If omitted, maintenance windows and freezes are ignored. */
  readonly now?: number;
  /** The controller's own windows and freezes. */
  readonly calendars?: readonly Calendar[];
  /** If omitted, nothing is prepared. */
  readonly preparing?: PreparationFacts;
  /** Locks held by other runs, or retained for ended instances of this run. */
  readonly held: readonly HeldLock[];
  /**
   * Returns undefined until the use has been checked. With `site`, returns the stricter check that precedes an
   * interruption. If omitted, every cluster counts as healthy.
   */
  readonly healthOf?: (use: UseName, site?: string) => ClusterHealth | undefined;
}

/** An environment in which every host is connected and no other run holds a lock. */
export const EMPTY_ENVIRONMENT: Environment = { isAway: () => false, isGivenUp: () => false, held: [] };

/** Returns a run's current environment: other runs' locks and offline hosts. */
export function environmentOf(
  held: readonly HeldLock[],
  run: RunState,
  awaySince: OfflineSince,
  timeouts: OfflineTimeouts,
): Environment {
  const [now, timeoutMs] = [Date.now(), offlineTimeoutOf(run, awaySince, timeouts)];
  const isGivenUp = (host: HostName): boolean => now - (awaySince(host) ?? now) > timeoutMs;
  return { held, isAway: (host) => awaySince(host) !== undefined, isGivenUp };
}
