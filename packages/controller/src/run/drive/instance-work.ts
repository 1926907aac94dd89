import { isDeepStrictEqual } from 'node:util';
import type { Stage } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { instanceId } from '@rolecall/protocol/id-parts';
import type { AppliedClusters } from '../../plan/availability/applied-clusters.ts';
import { type PreparedInstance, probeOf, probeQueryOf, stageCatalog } from '../../plan/index.ts';
import { recordUnproven } from '../../store/applied/applied.ts';
import { commit } from '../../store/core/commit.ts';
import { downloadsOf } from '../state/downloads.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { allowsDowntime } from '../state/intent.ts';
import { awaitedInterruptions, drainsItself, progressOf } from '../state/interruptions.ts';
import { mayBeStarting, probeNeed } from '../state/probe-need.ts';
import type { Work } from './dispatcher.ts';
import type { DriverOptions } from './options.ts';
import type { ProbeAnswer, ProbeName } from './prover.ts';
import { probeSideEffects } from './side-effects.ts';

type Instances = ReadonlyMap<InstanceState['instance'], PreparedInstance>;

/** Provides the stages and probes of a run's instances, and of the cluster members that they interrupt. */
export class InstanceWork {
  readonly #options: DriverOptions;
  readonly #instances: Instances;
  readonly #clusters: AppliedClusters;

  constructor(options: DriverOptions, instances: Instances, clusters: AppliedClusters) {
    this.#options = options;
    this.#instances = instances;
    this.#clusters = clusters;
  }

  /** Returns null if there is nothing to do in the stage. */
  async of(node: InstanceState | undefined, stage: Stage): Promise<Work | null> {
    const { planning, prepared, log } = this.#options;
    // Use the planned catalog, even if a restarted controller can no longer evaluate the site.
    if (stage === 'converge') return node?.catalog ? { catalog: node.catalog, secrets: node.secrets } : null;
    if (stage === 'job') return node?.handed ? { catalog: node.handed, secrets: node.secrets } : null;
    // It is sent again without its installation, which may no longer be allowed.
    if (stage === 'prepare')
      return node?.handed ? { catalog: node.handed, secrets: node.secrets, preparation: downloadsOf(node) } : null;
    const own = node && this.#instances.get(node.instance);
    if (node === undefined || own === undefined) return null;
    const awaited = awaitedInterruptions(node);
    if (awaited.length === 0) return stageCatalog(planning, prepared, own, stage, allowsDowntime(log.state));
    const carries = [...(await this.#clusters.drainable(awaited, node.host))];
    if (drainsItself(node) || (stage === 'undrain' && node.unproven === true))
      carries.push({ of: { evaluator: own.evaluator ?? prepared.evaluator }, one: own });
    return stageCatalog(planning, prepared, { ...own, carries }, stage, allowsDowntime(log.state));
  }

  async probe(instance: InstanceState['instance'], which: ProbeName): Promise<ProbeAnswer> {
    const { planning, prepared, log } = this.#options;
    const own = this.#instances.get(instance);
    const node = which === 'clusterProbe' ? undefined : log.state.instances.get(instance);
    const notInRun = { holds: false, why: `${instance} is not part of this run` };
    if (which === 'sideEffects') return node === undefined ? notInRun : probeSideEffects(planning.services, node);
    if (own === undefined) return notInRun;
    const awaited = node === undefined ? [] : awaitedInterruptions(node);
    const others = await this.#clusters.recovered(awaited, own.host);
    if (!others.holds) return others;
    const answer = await probeOf(planning, prepared, own, which);
    const onlyWarns = node !== undefined && awaited.length === 0 && probeNeed(log.state, node) === 'advisory';
    if (answer.holds) return answer;
    if (!onlyWarns) {
      const isLasting = node !== undefined && answer.rejectedWith !== undefined && (await this.#shouldPass(node, own));
      return isLasting ? { ...answer, lastingStatus: answer.rejectedWith } : answer;
    }
    return {
      holds: true,
      why: diagnostic('unhealthy_after_change', `the health check failed right after the change: ${answer.why}`),
    };
  }

  /** Whether the same probe passed after the last apply, and nothing has restarted that it could be waiting for. */
  async #shouldPass(node: InstanceState, own: PreparedInstance): Promise<boolean> {
    const { planning, prepared, log } = this.#options;
    if (mayBeStarting(log.state, node)) return false;
    const name = { site: prepared.site.name, use: node.use };
    const before = await this.#clusters.probeQuery(name, node.host).catch(() => null);
    return before !== null && isDeepStrictEqual(before, await probeQueryOf(planning, prepared, own, 'probe'));
  }

  /**
   * Whether the drain has left a member unable to pass its probe, as Cassandra's does. A stop that the plan only
   * expected may never happen, and then only the undrain brings that member back.
   */
  async mustUndrainFirst(node: InstanceState): Promise<boolean> {
    const { planning, prepared } = this.#options;
    const members = awaitedInterruptions(node).map((cluster) => ({ ...cluster, awaits: 'member' as const }));
    const own = drainsItself(node) && node.planned?.drains !== true ? this.#instances.get(node.instance) : undefined;
    if ((members.length === 0 && own === undefined) || (await this.of(node, 'undrain')) === null) return false;
    if (!(await this.#clusters.recovered(members, node.host)).holds) return true;
    return own !== undefined && !(await probeOf(planning, prepared, own, 'probe')).holds;
  }

  /** Marks the members whose interruption failed, so that their next apply probes and undrains them. */
  async markUnrecovered(): Promise<void> {
    const { services, log } = this.#options;
    const marks = log.state.instances
      .values()
      .flatMap((node) =>
        node.interruptions
          .filter((interruption) => progressOf(node, interruption) === 'failed')
          .map(({ site, use }) => recordUnproven(site, instanceId(use, node.host))),
      );
    if (marks.length > 0) await commit(services.database, ...marks);
  }
}
