import type { HostName, InstanceId, UseName } from '@rolecall/protocol';
import { instanceId, partsOfInstance } from '@rolecall/protocol/id-parts';
import { faultOf } from '../../fault.ts';
import type { AppliedClusters } from '../../plan/availability/applied-clusters.ts';
import { cached } from '../../plan/cached.ts';
import { type Cluster, type DownMember, HealthChecker, type PlanDeps, stillListed } from '../../plan/index.ts';
import { type ClusterHealth, HEALTHY } from '../schedule/environment.ts';
import { InterruptionIndex } from '../schedule/interruption-index.ts';
import type { CheckedCluster } from '../schedule/move.ts';
import { hasFinishedChanging, isChanging, wasTouched } from '../state/instance-status.ts';
import { recipeIn } from '../state/intent.ts';
import type { RunLog } from '../state/run-log.ts';

/** How long a result is recent enough to allow stopping a member. Also the recheck interval for a blocked cluster. */
const FRESH_MS = 3_000;
/** Checking every member before every stop is quadratic, so large clusters reuse a result for a while. */
const LARGE_CLUSTER = 50;
const LARGE_FRESH_MS = 30_000;

interface Result {
  readonly down: readonly DownMember[];
  readonly repairable: ReadonlySet<InstanceId>;
  /** How many changes and interruptions had finished when the check began. */
  readonly progress: number;
  /** Monotonic times in milliseconds: when this check ended, and when the first check at this `progress` ended. */
  readonly at: number;
  readonly since: number;
  readonly isLarge: boolean;
}

type Reading = Omit<Result, 'at' | 'since'>;

const keyOf = ({ site = '', use }: CheckedCluster): string => `${site}/${use}`;

/** Runs the health checks of one apply in the background. Results are not stored, so a restarted controller checks again. */
export class HealthChecks {
  readonly #planning: PlanDeps;
  readonly #log: RunLog;
  readonly #checker: HealthChecker;
  readonly #clusterOf: (use: UseName) => Cluster | undefined;
  readonly #applied: AppliedClusters;
  readonly #results = new Map<string, Result>();
  /** Checks in progress, by cluster and by set of clusters. */
  readonly #readings = new Map<string, Promise<Reading>>();
  readonly #running = new Map<string, Promise<void>>();

  /** `clusterOf` returns undefined for a use whose availability does not matter, such as one that is being destroyed. */
  constructor(
    planning: PlanDeps,
    log: RunLog,
    applied: AppliedClusters,
    clusterOf: (use: UseName) => Cluster | undefined,
  ) {
    this.#planning = planning;
    this.#log = log;
    this.#applied = applied;
    this.#checker = new HealthChecker(planning);
    this.#clusterOf = clusterOf;
  }

  /** Returns a lookup for one scheduling round. `timeoutMs` is how long the run waits for members to recover. */
  snapshot(timeoutMs: number): (use: UseName, site?: string) => ClusterHealth | undefined {
    const cache = new Map<string, ClusterHealth | undefined>();
    return (use, site) => {
      const cluster = site === undefined ? { use } : { use, site };
      const key = keyOf(cluster);
      if (!cache.has(key)) cache.set(key, this.#healthOf(cluster, timeoutMs));
      return cache.get(key);
    };
  }

  /** Starts checking these clusters, unless that is in progress. Wakes the driver when it ends. */
  start(clusters: readonly CheckedCluster[]): void {
    const relevant = clusters.filter((cluster) => this.#matters(cluster));
    const key = relevant.map(keyOf).join();
    if (relevant.length === 0 || this.#running.has(key)) return;
    const check = this.#check(relevant)
      .finally(() => this.#running.delete(key))
      .then(
        () => this.#log.changed.raise(),
        // Only the store can fail here. There is no new result, so a later round asks again.
        (err: unknown) => this.#planning.services.log.warn({ run: this.#log.run, err }, 'could not check a cluster'),
      );
    this.#running.set(key, check);
  }

  async settled(): Promise<void> {
    await Promise.allSettled(this.#running.values());
  }

  #matters({ site, use }: CheckedCluster): boolean {
    return site !== undefined || this.#clusterOf(use) !== undefined;
  }

  #healthOf(cluster: CheckedCluster, timeoutMs: number): ClusterHealth | undefined {
    if (!this.#matters(cluster)) return HEALTHY;
    const result = this.#results.get(keyOf(cluster));
    if (result === undefined) return undefined;
    const { down, repairable, at, since, progress, isLarge } = result;
    const now = performance.now();
    if (isLarge && down.length === 0 && now - at < LARGE_FRESH_MS) return HEALTHY;
    const fresh = now - at < FRESH_MS;
    // An interruption is only given up after a second check, so that a repair gets its turn first.
    const waitedMs = (cluster.site === undefined ? now : at) - since;
    return { down, repairable, progress, fresh, overdue: fresh && waitedMs > timeoutMs };
  }

  /** Publishes the results together. Otherwise, with slow probes, they might never be fresh at the same time. */
  async #check(clusters: readonly CheckedCluster[]): Promise<void> {
    const readings = await Promise.all(
      clusters.map(async (cluster) => {
        const key = keyOf(cluster);
        const read = () => this.#read(cluster).finally(() => this.#readings.delete(key));
        return [key, await cached(this.#readings, key, read)] as const;
      }),
    );
    const at = performance.now();
    for (const [key, reading] of readings) {
      const before = this.#results.get(key);
      this.#results.set(key, { ...reading, at, since: before?.progress === reading.progress ? before.since : at });
    }
  }

  /** Returns how far the run has got with a cluster, and whether it could be the reason that a member is down. */
  #activityIn({ site, use }: CheckedCluster): { readonly progress: number; readonly isTouched: boolean } {
    const { created, instances } = this.#log.state;
    const name = { site: site ?? created?.site ?? '', use };
    const members = name.site === created?.site ? instances.ofUse(use) : [];
    const interruptions = new InterruptionIndex(instances.values());
    const finished = interruptions.countFinished(name);
    const progress = members.filter(hasFinishedChanging).length + finished;
    // A role may repair a member that a different role has finished changing.
    const isTouched =
      site === undefined
        ? members.some((member) => member.phase !== 'staging' && wasTouched(member))
        : finished > 0 || members.some(isChanging);
    return { progress, isTouched: isTouched || interruptions.of(name).active.size > 0 };
  }

  async #read(cluster: CheckedCluster): Promise<Reading> {
    const { progress } = this.#activityIn(cluster);
    const { found, down, size } = await this.#findDown(cluster);
    const after = this.#activityIn(cluster);
    const isUntouched = !after.isTouched && after.progress === progress;
    const before = this.#results.get(keyOf(cluster));
    const unhealthy = found.filter(({ state }) => state === 'unhealthy').map(({ instance }) => instance);
    const repairable = unhealthy.filter((instance) => isUntouched || before?.repairable.has(instance));
    return { down, repairable: new Set(repairable), progress, isLarge: size > LARGE_CLUSTER };
  }

  /** `found` has every member that is down, and `down` only the members that count against the limit. */
  async #findDown({ site, use }: CheckedCluster) {
    const cluster = site === undefined ? this.#clusterOf(use) : undefined;
    if (cluster === undefined) return this.#findInterruptedDown({ site: site ?? '', use });
    const { hosts } = cluster.use;
    const found = await this.#checker.findDown(cluster).catch((error: unknown) => unchecked(use, hosts, error));
    const replaced = recipeIn(this.#log.state)?.host;
    const down = stillListed(cluster, found).filter(({ instance }) => partsOfInstance(instance).host !== replaced);
    return { found, down, size: hosts.length };
  }

  async #findInterruptedDown(name: Required<CheckedCluster>) {
    const hosts = (await this.#applied.members(name)).map(({ instance }) => partsOfInstance(instance).host);
    const down = await this.#applied.findDown(name).catch((error: unknown) => unchecked(name.use, hosts, error));
    return { found: down, down, size: hosts.length };
  }
}

/** If the check itself fails, no member's state is known, so none counts as up. */
const unchecked = (use: UseName, hosts: readonly HostName[], error: unknown): readonly DownMember[] =>
  hosts.map((host) => ({
    instance: instanceId(use, host),
    state: 'unknown',
    reason: `${instanceId(use, host)} could not be checked (${faultOf(error).message.slice(0, 200)})`,
  }));
