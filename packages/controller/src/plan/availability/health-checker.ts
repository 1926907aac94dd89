import type { HostName, InstanceId, SiteDocument } from '@rolecall/protocol';
import { instanceId, partsOfInstance } from '@rolecall/protocol/id-parts';
import { faultOf } from '../../fault.ts';
import { type AppliedState, appliedStates } from '../../store/applied/applied-state.ts';
import { probeOf } from '../decisions/probe.ts';
import type { PlanDeps } from '../deps.ts';
import { presentName } from '../history/moved-names.ts';
import { PastApplies } from '../history/past-applies.ts';
import { mapWithConcurrency } from '../map-with-concurrency.ts';
import { appliedUse, type UseVersion } from './applied-use.ts';
import { whyServiceIsDown } from './check-services.ts';

/** A member that is not serving, or whose state could not be checked. */
export interface DownMember {
  readonly instance: InstanceId;
  /** A `degraded` member passes its own probe, but not its cluster probe. */
  readonly state: 'offline' | 'unhealthy' | 'degraded' | 'unknown';
  /** A sentence without a final period, for example `etcd@kv-3 is offline`. */
  readonly reason: string;
}

/** A use whose members are checked, as the current run sees it. */
export interface Cluster extends UseVersion {
  readonly site: SiteDocument;
}

/** Keeps a list of three reasons within the size limit of a message. */
export const MAX_REASON = 250;

/**
 * Checks whether the members of a cluster are serving. Caches the evaluation of earlier sites, but never a probe
 * result.
 */
export class HealthChecker {
  readonly #deps: PlanDeps;
  readonly #applies: PastApplies;
  readonly #versions = new Map<string, Promise<UseVersion | undefined>>();

  constructor(deps: PlanDeps) {
    this.#deps = deps;
    this.#applies = new PastApplies(deps.services.database);
  }

  /** Checks every member that has ever been up, inside the run or not. A member that was never up has nothing to lose. */
  async findDown(cluster: Cluster): Promise<readonly DownMember[]> {
    const { site, use } = cluster;
    const members = (await appliedStates(this.#deps.services.database, site.name)).filter(
      ({ instance }) => partsOfInstance(presentName(site, instance)).use === use.use,
    );
    return (await mapWithConcurrency(members, (member) => this.#check(cluster, member))).flatMap((down) => down ?? []);
  }

  async #check(cluster: Cluster, member: AppliedState): Promise<DownMember | undefined> {
    const instance = presentName(cluster.site, member.instance);
    const { host } = partsOfInstance(instance);
    const { hub } = this.#deps.services;
    const down = (state: DownMember['state'], why: string): DownMember => ({
      instance,
      state,
      reason: `${instance} ${why}`.slice(0, MAX_REASON),
    });
    if (hub.isOutOfScope?.(host))
      return down('unknown', 'cannot be checked, because you have no access to its host (use a token that covers it)');
    try {
      const why = hub.isLinked(host) ? await this.#whyUnhealthy(cluster, member, host) : undefined;
      if (!hub.isLinked(host)) return down('offline', 'is offline');
      if (why !== undefined) return down('unhealthy', `is unhealthy (${why})`);
      // It may still be serving, so count it as unavailable for the others, but do not treat changing it as a repair.
      const doubt = member.unproven === 1 ? await this.#whyNotWhole(cluster, host) : undefined;
      return doubt === undefined ? undefined : down('unknown', `has not recovered from its last change (${doubt})`);
    } catch (error) {
      return down('unknown', `could not be checked (${faultOf(error).message})`);
    }
  }

  /**
   * A probe depends on the parameters, such as a port. A healthy member passes the probe of the site that it was last
   * applied with or, after an interrupted change, that of the current site.
   */
  async #whyUnhealthy(cluster: Cluster, member: AppliedState, host: HostName): Promise<string | undefined> {
    const applied = await this.#appliedVersion(cluster, member);
    const versions = [...(applied === undefined ? [] : [applied]), cluster].filter((version) =>
      hasProbe(version, host),
    );
    if (versions.length === 0) return whyServiceIsDown(this.#deps.services, host, member.catalog);
    const tried = new Set<string>();
    let firstReason: string | undefined;
    for (const { evaluator, use } of versions) {
      const version = JSON.stringify([use.context?.params, use.context?.decided]);
      if (evaluator === applied?.evaluator && tried.has(version)) continue;
      tried.add(version);
      const target = { host, context: use.context, parts: use.role.has };
      const { holds, why } = await probeOf(this.#deps, { evaluator }, target, 'probe');
      if (holds) return undefined;
      firstReason ??= why;
    }
    // A probe that is new in the current site may fail on a healthy member.
    if (applied === undefined || !hasProbe(applied, host)) {
      const stopped = await whyServiceIsDown(this.#deps.services, host, member.catalog);
      if (applied?.use.context != null && stopped === undefined) return undefined;
    }
    return firstReason;
  }

  async #whyNotWhole({ evaluator, use: { context, role } }: Cluster, host: HostName): Promise<string | undefined> {
    if (context?.record?.formed !== true || !context.peers.some(({ name }) => name === host)) return undefined;
    const { holds, why } = await probeOf(this.#deps, { evaluator }, { host, context, parts: role.has }, 'clusterProbe');
    return holds ? undefined : why;
  }

  async #appliedVersion(
    { use: current }: Cluster,
    { instance, deployment }: AppliedState,
  ): Promise<UseVersion | undefined> {
    const source = await this.#applies.get(deployment);
    if (source === undefined) return undefined;
    const { use } = partsOfInstance(instance);
    const key = instanceId(use, source.created.run);
    // An old site that no longer evaluates must not block its own correction.
    const version =
      this.#versions.get(key) ?? appliedUse(this.#deps, source, use, current.hosts).catch(() => undefined);
    this.#versions.set(key, version);
    return version;
  }
}

const hasProbe = ({ use }: UseVersion, host: HostName): boolean =>
  use.role.has.includes('probe') && use.context?.peers.some(({ name }) => name === host) === true;
