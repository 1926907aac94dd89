import {
  excludedBy,
  type HostName,
  type InstanceId,
  type InterruptedCluster,
  type Interruption,
  type LockName,
  type UseName,
} from '@rolecall/protocol';
import { instanceId } from '@rolecall/protocol/id-parts';
import { type ClusterName, clusterKey } from '../../plan/availability/applied-clusters.ts';
import type { DownMember } from '../../plan/availability/health-checker.ts';
import { cached } from '../../plan/cached.ts';
import { barrierId } from '../../plan/graph/graph.ts';
import { conflictingLock, type HeldLock } from '../../store/runs/locks.ts';
import { firstStarts } from '../state/first-start.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { holdsHost, isDown, isEstablished, isUnstaged, isUp } from '../state/instance-status.ts';
import { allowsDowntime } from '../state/intent.ts';
import type { RunState } from '../state/state.ts';
import { Dropouts } from './dropouts.ts';
import { type ClusterHealth, EMPTY_ENVIRONMENT, type Environment, HEALTHY } from './environment.ts';
import { InterruptionIndex } from './interruption-index.ts';
import { asHolder, holderOf, holdsLocks, isUnsettled, locksOf } from './locks.ts';
import { RolloutIndex } from './rollout-index.ts';
import { Tally } from './tally.ts';
import { settlerOf, waitChain } from './wait-chain.ts';

/** A lock that blocks another, and its holder. */
export interface Obstacle {
  readonly name: LockName;
  readonly holder: InstanceId;
  /** Set if another run holds the lock. */
  readonly elsewhere: HeldLock | undefined;
  /** Whether the lock will stay held for the rest of this run. */
  readonly forGood: boolean;
}

/**
 * An index over a run's instances for the gates to query. It is built once per scheduling round, updated as moves are
 * chosen, and then discarded.
 */
export class RoundIndex {
  readonly run: RunState;
  readonly rollouts: RolloutIndex;
  readonly interruptions: InterruptionIndex;
  readonly dropouts = new Dropouts();
  readonly site: string;
  readonly preparing: Environment['preparing'];
  /** The uses whose first start need not follow their order, or wait for some of their dependencies. */
  readonly startingTogether: ReadonlySet<UseName>;
  readonly startingEarly: ReadonlySet<UseName>;
  /** The number of instances that are being prepared. */
  preparationCount = 0;
  readonly #foundDown = new Map<string, ReadonlyMap<InstanceId, DownMember['state']>>();
  readonly #tallies = new Map<UseName, Tally>();
  /** Tallies by barrier id, for dependencies on a whole use. */
  readonly #barriers = new Map<InstanceId, Tally>();
  readonly #holders = new Map<HostName, InstanceState>();
  readonly #locks = new Map<LockName, Map<InstanceId, InstanceState>>();
  readonly #environment: Environment;
  /** For each job with an unsettled attempt, the instances that must run before it. */
  readonly #chains = new Map<InstanceId, ReadonlySet<InstanceId>>();
  readonly #offline = new Map<UseName, readonly InstanceState[]>();
  /** States that this round's moves have changed. */
  readonly #updated = new Map<InstanceId, InstanceState>();

  constructor(run: RunState, environment: Environment = EMPTY_ENVIRONMENT) {
    this.run = run;
    this.#environment = environment;
    this.preparing = environment.preparing;
    this.rollouts = new RolloutIndex(run, environment.now, environment.calendars);
    this.startingTogether = firstStarts(run, 'startsTogether');
    this.startingEarly = firstStarts(run, 'startsWithout');
    this.site = run.created?.site ?? '';
    const all = run.instances.values();
    this.interruptions = new InterruptionIndex(all);
    for (const [use, members] of run.instances.byUse) {
      const tally = new Tally(members.map((index) => all[index] as InstanceState));
      this.#tallies.set(use, tally);
      this.#barriers.set(barrierId(use), tally);
    }
    for (const [use, members] of run.instances.byWhole) {
      this.#barriers.set(barrierId(use), new Tally(members.map((index) => all[index] as InstanceState)));
    }
    for (const node of all) this.#hold(node);
  }

  isAway(host: HostName): boolean {
    return this.#environment.isAway(host);
  }

  isGivenUp(host: HostName): boolean {
    return this.#environment.isGivenUp(host);
  }

  /**
   * Returns a waiting node as it would start now. A job gets its host, which is the first connected, healthy member.
   * An instance gets its interruptions.
   */
  placed(node: InstanceState): InstanceState {
    if (node.phase !== 'waiting') return node;
    if (node.interrupts.length > 0 && !isUnstaged(node))
      return {
        ...node,
        interruptions: node.interrupts.flatMap((cluster) => this.#interruptionOf(cluster, node.host) ?? []),
      };
    if (node.job === null) return node;
    const { use, hosts } = node.job;
    const connected = hosts.filter((host) => !this.#environment.isAway(host));
    const healthy = connected.find((host) => {
      const member = this.get(instanceId(use, host));
      return member === undefined || isUp(member);
    });
    return { ...node, host: healthy ?? connected[0] ?? node.host };
  }

  #interruptionOf(cluster: InterruptedCluster, host: HostName): Interruption | undefined {
    const id = instanceId(cluster.use, host);
    const member = cluster.site === this.site ? this.get(id) : undefined;
    const isNew = member?.applied === null && member.formerly.length === 0;
    // A member that has not joined yet has nothing to lose.
    if (isNew && (member.phase === 'waiting' || member.phase === 'staging')) return undefined;
    const down = cached(this.#foundDown, clusterKey(cluster), () => {
      const found = this.healthOf(cluster.use, cluster.site)?.down ?? [];
      return new Map(found.map(({ instance, state }) => [instance, state]));
    });
    const state = down.get(id);
    if (state === 'unhealthy' || (state === 'unknown' && allowsDowntime(this.run)))
      return { ...cluster, awaits: 'nothing' };
    // A cluster that already lacks a member is not expected to become healthy.
    return { ...cluster, awaits: down.size === 0 ? 'cluster' : 'member' };
  }

  /** Returns the tally of a cluster's members, or undefined if none is in this run. */
  membersOf({ site, use }: ClusterName): Tally | undefined {
    return site === this.site ? this.tallyOf(use) : undefined;
  }

  /** Returns the lock that blocks a node, or undefined if all of its locks are free. */
  obstacleTo(node: InstanceState): Obstacle | undefined {
    for (const name of locksOf(node)) {
      const within = this.#heldFor(name, holderOf(node));
      if (within !== undefined) return within;
      const elsewhere = conflictingLock(this.#environment.held, name, asHolder(this.run, node));
      if (elsewhere === undefined) continue;
      return {
        name: elsewhere.name,
        holder: elsewhere.holder,
        elsewhere: elsewhere.run === this.run.created?.run ? undefined : elsewhere,
        forGood: !elsewhere.open && !this.#isSettledFor(node, elsewhere),
      };
    }
    return undefined;
  }

  /**
   * Whether a job in this run will settle the attempt that the lock is retained for, without first waiting for this
   * node. Until then, the node must not hold its host either.
   */
  #isSettledFor({ instance, unlocked }: InstanceState, kept: HeldLock): boolean {
    const settler = settlerOf(this.run, kept);
    if (settler === undefined || unlocked) return false;
    const chain = this.#chains.get(kept.holder) ?? waitChain(this.run, settler, this.#environment.held);
    this.#chains.set(kept.holder, chain);
    return !chain.has(instance);
  }

  #heldFor(lock: LockName, by: InstanceId): Obstacle | undefined {
    for (const name of excludedBy(lock)) {
      for (const other of this.#locks.get(name)?.values() ?? []) {
        const holder = holderOf(other);
        if (holder !== by) return { name, holder, elsewhere: undefined, forGood: isUnsettled(other) };
      }
    }
    return undefined;
  }

  /** Returns an instance's state, including this round's moves. */
  get(instance: InstanceId): InstanceState | undefined {
    return this.#updated.get(instance) ?? this.run.instances.get(instance);
  }

  /** Records a move's effect, so that later moves in the round see it. */
  note(now: InstanceState): void {
    this.#updated.set(now.instance, now);
    this.interruptions.put(now);
    if (now.job === null) this.#tallies.get(now.use)?.put(this.run.instances.rankInUse(now.instance), now);
    const { instances } = this.run;
    if (instances.byWhole.has(now.use)) {
      this.#barriers.get(barrierId(now.use))?.put(instances.rankInWhole(now.instance), now);
    }
    this.#hold(now);
  }

  /** Returns the tally of a use's members, or undefined if the use is not in the run. */
  tallyOf(use: UseName): Tally | undefined {
    return this.#tallies.get(use);
  }

  /**
   * Returns the other established members that disconnected during the run. They are down, but no tally counts them.
   */
  awayBeside({ use, instance }: InstanceState): readonly InstanceState[] {
    const known = this.#offline.get(use);
    const offline =
      known ??
      this.run.instances
        .ofUse(use)
        .filter((member) => isEstablished(member) && !member.gone && this.#environment.isAway(member.host));
    if (known === undefined) this.#offline.set(use, offline);
    return offline.filter((other) => other.instance !== instance && !isDown(this.get(other.instance) ?? other));
  }

  /** Returns the members from `awayBeside` whose offline timeout has expired. */
  givenUpBeside(node: InstanceState): readonly InstanceState[] {
    return this.awayBeside(node).filter(({ host }) => this.#environment.isGivenUp(host));
  }

  /** Returns the last health check of a use, or undefined if there has been none. */
  healthOf(use: UseName, site?: string): ClusterHealth | undefined {
    const health = this.#environment.healthOf === undefined ? HEALTHY : this.#environment.healthOf(use, site);
    if (health?.progress === undefined) return health;
    const cluster = { site: site ?? this.site, use };
    const changed = this.membersOf(cluster)?.count('finishedChanging') ?? 0;
    const isOutdated = health.progress !== changed + this.interruptions.countFinished(cluster);
    return isOutdated ? { ...health, fresh: false, overdue: false } : health;
  }

  /** Returns the tally of the members behind a barrier, or undefined if none is in this run. */
  behind(barrier: InstanceId): Tally | undefined {
    return this.#barriers.get(barrier);
  }

  /** Returns the instance that is changing the host or has drained it. */
  holderOf(host: HostName): InstanceState | undefined {
    return this.#holders.get(host);
  }

  onHost(host: HostName): readonly InstanceState[] {
    return this.run.instances.onHost(host).map((node) => this.#updated.get(node.instance) ?? node);
  }

  #hold(now: InstanceState): void {
    this.dropouts.put(now);
    if (now.phase === 'staging' && now.preparation && now.preparation.fault === undefined) this.preparationCount++;
    for (const name of locksOf(now)) {
      const others = this.#locks.get(name);
      if (holdsLocks(now)) this.#locks.set(name, (others ?? new Map()).set(now.instance, now));
      else others?.delete(now.instance);
    }
    if (holdsHost(now)) this.#holders.set(now.host, now);
    else if (this.#holders.get(now.host)?.instance === now.instance) this.#holders.delete(now.host);
  }
}
