import type { Ask, EvaluatorAnswer, HostName, InterruptedCluster, Interruption } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { instanceId, partsOfInstance } from '@rolecall/protocol/id-parts';
import { faultOf } from '../../fault.ts';
import { type AppliedState, appliedStates, newestFirst } from '../../store/applied/applied-state.ts';
import { cached } from '../cached.ts';
import { decide } from '../decisions/decide.ts';
import { probeOf, probeQueryOf } from '../decisions/probe.ts';
import type { PlanDeps } from '../deps.ts';
import { presentName, recordFor } from '../history/moved-names.ts';
import { PastApplies, type PastApply } from '../history/past-applies.ts';
import { mapWithConcurrency } from '../map-with-concurrency.ts';
import type { Drainable } from '../patch/drain-actions.ts';
import type { Prepared } from '../prepared.ts';
import { appliedUse } from './applied-use.ts';
import { whyServiceIsDown } from './check-services.ts';
import { type Cluster, type DownMember, HealthChecker, MAX_REASON } from './health-checker.ts';
import { stillListed } from './others-down.ts';

export type ClusterName = Pick<InterruptedCluster, 'site' | 'use'>;

export const clusterKey = ({ site, use }: ClusterName): string => `${site}/${use}`;

const hostOf = ({ instance }: AppliedState): HostName => partsOfInstance(instance).host;

/**
 * Checks and drains the clusters of any site on behalf of a run that interrupts them. Each member is treated with the
 * version of its site that it has at that moment. A version is evaluated once.
 */
export class AppliedClusters {
  readonly #deps: PlanDeps;
  readonly #prepared: Prepared;
  readonly #applies: PastApplies;
  readonly #checker: HealthChecker;
  readonly #versions = new Map<string, Promise<Cluster>>();

  constructor(deps: PlanDeps, prepared: Prepared) {
    this.#deps = deps;
    this.#prepared = prepared;
    this.#applies = new PastApplies(deps.services.database);
    this.#checker = new HealthChecker(deps);
  }

  /** Returns the members that have ever been up, or only the one on `host`. */
  async members(name: ClusterName, host?: HostName): Promise<readonly AppliedState[]> {
    const states = await appliedStates(this.#deps.services.database, name.site, host);
    return states.filter((state) => this.nameOf(state).use === name.use);
  }

  /** Returns the cluster of an applied instance. The run may be renaming it. */
  nameOf({ site, instance }: AppliedState): ClusterName {
    const own = this.#prepared.site;
    return { site, use: partsOfInstance(site === own.name ? presentName(own, instance) : instance).use };
  }

  /**
   * Returns the cluster as the run's site declares it, or else as it was last applied.
   * @throws ControllerError if that site cannot be evaluated
   */
  async current(name: ClusterName): Promise<Cluster> {
    const { site, evaluator, uses } = this.#prepared;
    const use = name.site === site.name ? uses?.get(name.use) : undefined;
    if (use !== undefined) return { site, evaluator: use.evaluator ?? evaluator, use };
    const [latest] = newestFirst(await this.members(name));
    return this.#versionOf(name, latest);
  }

  /** Returns the members that are down or, if there are none, those whose cluster probe fails. */
  async findDown(name: ClusterName): Promise<readonly DownMember[]> {
    const cluster = await this.current(name);
    const down = stillListed(cluster, await this.#checker.findDown(cluster));
    if (down.length > 0) return down;
    const listed = new Set(cluster.use.hosts);
    const members = (await this.members(name)).filter((member) => listed.has(hostOf(member)));
    const degraded = await mapWithConcurrency(members, async (member): Promise<DownMember[]> => {
      const instance = instanceId(name.use, hostOf(member));
      const { holds, why } = await this.#probe(name, member, 'clusterProbe');
      const reason = `${instance} fails its cluster check (${why})`.slice(0, MAX_REASON);
      return holds ? [] : [{ instance, state: 'degraded', reason }];
    });
    return degraded.flat();
  }

  /** Probes the interrupted members on a host once. Returns the first failure. */
  async recovered(interruptions: readonly Interruption[], host: HostName): Promise<EvaluatorAnswer<'judge'>> {
    for (const interruption of interruptions) {
      for (const member of await this.members(interruption, host)) {
        const own = await this.#probe(interruption, member, 'probe');
        const needsCluster = own.holds && interruption.awaits === 'cluster';
        const answer = needsCluster ? await this.#probe(interruption, member, 'clusterProbe') : own;
        if (!answer.holds) return { ...answer, why: `${member.instance}: ${answer.why}` };
      }
    }
    return { holds: true, why: '' };
  }

  /**
   * Returns the query of a member's probe, in the version that was last applied to it. Null if there is none.
   * @throws ControllerError if that version cannot be evaluated
   */
  async probeQuery(name: ClusterName, host: HostName): Promise<Ask | null> {
    const [member] = await this.members(name, host);
    if (member === undefined) return null;
    const cluster = await this.#versionOf(name, member);
    const { context, role } = cluster.use;
    return probeQueryOf(this.#deps, cluster, { host, context, parts: role.has }, 'probe');
  }

  /** Returns the members of these clusters on a host, for draining or undraining them. */
  async drainable(names: readonly ClusterName[], host: HostName): Promise<readonly Drainable[]> {
    const found: Drainable[] = [];
    for (const name of names) {
      for (const member of await this.members(name, host)) {
        const { evaluator, use } = await this.#versionOf(name, member);
        found.push({
          of: { evaluator },
          one: { instance: member.instance, host, context: use.context, parts: use.role.has },
        });
      }
    }
    return found;
  }

  async #probe(
    name: ClusterName,
    member: AppliedState,
    probe: 'probe' | 'clusterProbe',
  ): Promise<EvaluatorAnswer<'judge'>> {
    const cluster = await this.#versionOf(name, member);
    const { context, role } = cluster.use;
    const host = hostOf(member);
    if (probe === 'clusterProbe' && context?.record?.formed !== true) return { holds: true, why: '' };
    if (probe === 'clusterProbe' || role.has.includes('probe'))
      return probeOf(this.#deps, cluster, { host, context, parts: role.has }, probe);
    const why = await whyServiceIsDown(this.#deps.services, host, member.catalog);
    return { holds: why === undefined, why: why ?? '' };
  }

  async #versionOf(name: ClusterName, member: AppliedState | undefined): Promise<Cluster> {
    const source = await this.#applies.get(member?.deployment);
    if (member === undefined || source === undefined) throw notEvaluated(name, 'its version is not known');
    const key = `${source.created.run} ${name.use}`;
    return cached(this.#versions, key, () => this.#evaluate(name, member, source)).catch((error: unknown) => {
      this.#versions.delete(key);
      throw notEvaluated(name, faultOf(error).message);
    });
  }

  async #evaluate(name: ClusterName, member: AppliedState, source: PastApply): Promise<Cluster> {
    const { services } = this.#deps;
    const hosts = (await this.members(name)).map(hostOf);
    const version = await appliedUse(this.#deps, source, partsOfInstance(member.instance).use, hosts);
    const context = version?.use.context;
    if (version === undefined || context == null)
      throw new Error(version?.use.why?.message ?? 'its site does not declare it');
    const { evaluator, use } = version;
    const site = await evaluator.ask({ call: 'site' });
    if (use.decision === null) return { site, evaluator, use };
    // The primary may have moved since that apply. A cluster that is too broken to tell must remain repairable.
    const recorded = use.decision;
    const options = { site, observes: true, asked: true };
    const decision = await decide(services, evaluator, options, use, { ...context, decided: {} }).catch(() => recorded);
    const record = (await recordFor(services.database, site, name.use)) ?? decision.record;
    return { site, evaluator, use: { ...use, decision, context: { ...context, record, decided: decision.decided } } };
  }
}

const notEvaluated = ({ site, use }: ClusterName, why: string): ControllerError =>
  new ControllerError('not_known', `cannot tell how to drain and check ${use} of site ${site}: ${why}`, {
    hint: `apply site ${site} first, or accept an outage with --allow-downtime`,
  });
