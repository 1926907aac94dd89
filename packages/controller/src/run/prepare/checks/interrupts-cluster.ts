import type { Change, Fault, HostName, InstanceId, InterruptedCluster, RunEvent, Sha256 } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { titleOf } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../../../async-arrays.ts';
import { resourcesIn } from '../../../content/blobs/resources-in.ts';
import { faultOf } from '../../../fault.ts';
import { AppliedClusters, type ClusterName, clusterKey } from '../../../plan/availability/applied-clusters.ts';
import type { DownMember } from '../../../plan/availability/health-checker.ts';
import { type HostMember, HostMembers } from '../../../plan/availability/host-members.ts';
import { stopOfMember } from '../../../plan/availability/stop-of-member.ts';
import {
  type CausedStop,
  likelyChanges,
  type Resource,
  stopsIn,
  stopsOfAction,
} from '../../../plan/availability/stops.ts';
import { cached } from '../../../plan/cached.ts';
import { DOWNTIME_HINT, listReasons, MAX_NAMED } from '../../../plan/downtime-refusal.ts';
import { barrierId } from '../../../plan/graph/graph.ts';
import { mapWithConcurrency, type PlanDeps, type Prepared, type PreparedInstance } from '../../../plan/index.ts';
import { workOn } from '../../../plan/jobs/completion-check.ts';
import { noted } from '../../../plan/notes.ts';
import { indexOfHost } from '../../../plan/selection/host-index.ts';
import { appliedRowsOn } from '../../../store/applied/applied.ts';
import { RoundIndex } from '../../schedule/round-index.ts';
import { mustGoTogether } from '../../schedule/together.ts';
import type { InstanceState } from '../../state/instance-state.ts';
import { isClusterMember } from '../../state/instance-status.ts';
import { allowsDowntime, patchIn } from '../../state/intent.ts';
import { hasWork } from '../../state/plan-run.ts';
import type { RunState } from '../../state/state.ts';
import type { Check, CheckedPlan, Refusal } from './check.ts';
import { downMembersWarning } from './members-down.ts';

interface Interruptions {
  readonly events: readonly RunEvent[];
  /** Instances that would take a cluster down, and cannot follow its rules. */
  readonly refusals: readonly Refusal[];
}

/** Surveying a cluster probes its members, so both parts of the check share one result. */
const results = new WeakMap<CheckedPlan, Promise<Interruptions>>();

async function interruptionsIn(plan: CheckedPlan): Promise<Interruptions> {
  const { planning, prepared, run, nodes } = plan;
  const isIdle = !hasWork(run) && nodes.every(({ planned }) => planned?.outcome === 'ok');
  // A patch already drains and checks everything on each host.
  if (isIdle || patchIn(run) !== undefined) return { events: [], refusals: [] };
  const result = results.get(plan) ?? new InterruptionPlanner(planning, run, prepared).plan(nodes);
  results.set(plan, result);
  return result;
}

/** Finds the clusters that each node interrupts, by rebooting its host or stopping another role's service. */
export const interruptsCluster: Check = {
  report: async (plan) => (await interruptionsIn(plan)).events,
  refuse: async (plan) => (await interruptionsIn(plan)).refusals,
};

type Survey =
  | { readonly is: 'single' | 'new' }
  | { readonly is: 'unknown'; readonly fault: Fault }
  | { readonly is: 'running'; readonly order: readonly HostName[]; readonly down: readonly DownMember[] };

const limitOf = ({ role }: HostMember): number =>
  role === undefined || role.cluster.together ? 1 : role.cluster.maxUnavailable;

const reasonsOf = (down: readonly DownMember[]): string =>
  listReasons(
    down.slice(0, MAX_NAMED).map(({ reason }) => reason),
    down.length,
  );

class InterruptionPlanner {
  readonly #planning: PlanDeps;
  readonly #run: RunState;
  readonly #prepared: Prepared;
  readonly #index: RoundIndex;
  readonly #clusters: AppliedClusters;
  readonly #members: HostMembers;
  readonly #jobs: ReadonlyMap<InstanceId, PreparedInstance>;
  readonly #surveys = new Map<string, Promise<Survey>>();
  /** By their text, so that a note appears once however many hosts it concerns. */
  readonly #notes = new Map<string, RunEvent>();
  readonly #refused = new Map<InstanceId, Fault>();

  constructor(planning: PlanDeps, run: RunState, prepared: Prepared) {
    this.#planning = planning;
    this.#run = run;
    this.#prepared = prepared;
    this.#index = new RoundIndex(run);
    this.#clusters = new AppliedClusters(planning, prepared);
    this.#members = new HostMembers(planning, prepared, this.#clusters);
    this.#jobs = new Map(prepared.instances.filter(({ job }) => job !== null).map((job) => [job.instance, job]));
  }

  async plan(nodes: readonly InstanceState[]): Promise<Interruptions> {
    const byHost = await mapWithConcurrency([...Map.groupBy(nodes, ({ host }) => host)], async ([host, onHost]) => {
      const members = await this.#members.on(host);
      return members.length === 0 ? [] : Promise.all(onHost.map((node) => this.#eventsOf(node, members)));
    });
    const notes = [...this.#notes.keys()].sort().flatMap((text) => this.#notes.get(text) ?? []);
    const refusals = [...this.#refused].map(([instance, fault]) => ({ instance, fault }));
    return { events: [...byHost.flat(2), ...notes], refusals };
  }

  async #eventsOf(node: InstanceState, members: readonly HostMember[]): Promise<readonly RunEvent[]> {
    const others = members.filter(({ use }) => use !== node.use);
    if (node.job !== null && others.length === 0) return [];
    const stops = await (node.job === null ? this.#stopsOf(node) : this.#stopsOfJob(node));
    if (stops.length === 0) return [];
    const clusters: InterruptedCluster[] = [];
    for (const member of others) {
      const stop = stopOfMember(stops, await this.#resourcesOf(member.catalog));
      const cluster = stop && (await this.#gateFor(node, member, stop));
      if (cluster !== undefined) clusters.push(cluster);
    }
    const command = stops.find(({ of, by }) => of === 'host' && by.kind !== 'reboot');
    if (command !== undefined) for (const cluster of clusters) this.#reportRebootCommand(node, cluster, command);
    const reboots = stops.some(({ of }) => of === 'host');
    const matters = clusters.length > 0 || (reboots && isClusterMember(node));
    return matters ? [{ event: 'interrupts', instance: node.instance, reboots, clusters }] : [];
  }

  async #stopsOf({ instance, use, host, catalog, applied, planned }: InstanceState): Promise<readonly CausedStop[]> {
    if (catalog === null || planned === null) return [];
    if (this.#run.created?.intent.is === 'undo') {
      // A rollback's catalog has no resources, and only what its plan lists is restored.
      const listed = new Set<object>(planned.changes);
      const own = await this.#resourcesOf(applied);
      const all = [...own, ...(await this.#triggered(host, planned.changes, own))];
      return stopsIn(all, planned.changes).filter(({ by }) => listed.has(by));
    }
    const resources = await this.#resourcesOf(catalog);
    if (planned.outcome === 'unreachable') {
      const watchers = (await this.#appliedOn(host, instance)).filter(({ params }) => params.restartOn ?? params.runOn);
      const all = [...watchers, ...resources];
      return stopsIn(all, likelyChanges([...watchers, ...(await this.#resourcesOf(applied))], all));
    }
    const mayPrecede = (other: InstanceState): boolean =>
      other.job === null && other.use !== use && !other.after.some((id) => id === instance || id === barrierId(use));
    const otherChanges = this.#run.instances
      .onHost(host)
      .filter(mayPrecede)
      .flatMap((other) => other.planned?.changes ?? []);
    return stopsIn(
      [...resources, ...(await this.#triggered(host, planned.changes, resources))],
      planned.changes,
      otherChanges,
    );
  }

  /** Returns the commands of other roles that a plan triggers. */
  async #triggered(host: HostName, changes: readonly Change[], own: readonly Resource[]): Promise<readonly Resource[]> {
    const keys = new Set(
      changes.filter(({ kind, action }) => kind === 'command' && action === 'run').map(({ key }) => key),
    );
    for (const { kind, key } of own) if (kind === 'command') keys.delete(key);
    const applied = keys.size === 0 ? [] : await this.#appliedOn(host);
    return applied.filter(({ kind, key }) => kind === 'command' && keys.has(key));
  }

  async #appliedOn(host: HostName, except?: InstanceId) {
    const rows = await appliedRowsOn(this.#planning.services.database, host);
    return flatMapAsync(rows, ({ instance, catalog }) => this.#resourcesOf(instance === except ? null : catalog));
  }

  async #stopsOfJob({ instance, host, planned }: InstanceState): Promise<readonly CausedStop[]> {
    const job = this.#jobs.get(instance);
    if (job?.context == null || planned?.outcome !== 'changed') return [];
    // A job that cannot be evaluated stops nothing. It fails with that error when its turn comes.
    const work = await workOn(this.#prepared.evaluator, job, host).catch(() => undefined);
    return work?.run.flatMap(stopsOfAction) ?? [];
  }

  /** Returns the cluster whose rules the node must follow. If it cannot, records a warning or a refusal instead. */
  async #gateFor(node: InstanceState, member: HostMember, stop: CausedStop): Promise<InterruptedCluster | undefined> {
    const { site, use, role } = member;
    const survey = await cached(this.#surveys, clusterKey(member), () => this.#survey(member));
    if (survey.is === 'single') return undefined;
    const title = site === this.#prepared.site.name ? use : `${use} of site ${site}`;
    const effect = `${stop.by.kind} "${stop.by.key}" can stop members of ${title}`;
    const maxUnavailable = limitOf(member);
    if (node.job !== null) {
      this.#reportJob(node, member, effect, survey.is === 'running' ? survey.down : []);
    } else if (survey.is === 'unknown') {
      this.#refuse(node, { ...survey.fault, message: `${effect}; ${survey.fault.message}` });
    } else if (survey.is !== 'running') {
      if (stop.of !== 'package' && this.#prepared.uses?.get(use)?.decision?.founding !== true)
        this.#note(
          node.use,
          diagnostic(
            'interrupts_cluster',
            `${effect} all at once`,
            `if it is already serving, first apply it with --tags ${use}`,
          ),
        );
    } else if (this.#changesAllAtOnce(node)) {
      this.#refuse(node, {
        code: 'too_many_down',
        message: `${effect} all at once, because the hosts of ${node.use} must change together`,
        hint: 'move that resource to a role of its own, or accept an outage with --allow-downtime',
      });
    } else {
      const how = role?.has.includes('drain') ? 'checked and drained' : 'checked';
      this.#note(node.use, `${effect}, so they are ${how} first, and change ${maxUnavailable} at a time`);
      if (survey.down.length >= maxUnavailable)
        this.#note(title, downMembersWarning(this.#run, reasonsOf(survey.down)));
      return { site, use, maxUnavailable, position: Math.max(0, indexOfHost(survey.order, node.host)) };
    }
    return undefined;
  }

  #reportJob(job: InstanceState, member: HostMember, effect: string, down: readonly DownMember[]): void {
    const hint = 'use a reboot or service resource, or controller patch';
    this.#note(
      titleOf(job.instance),
      diagnostic('interrupts_cluster', `${effect}, and a job or step neither checks nor drains them`, hint),
    );
    const isRepair = down.some(({ instance, state }) => instance === member.instance && state === 'unhealthy');
    // Runbooks have no --allow-downtime, and must work during an outage.
    if (job.step === undefined && !isRepair && down.length >= limitOf(member))
      this.#refuse(job, { code: 'too_many_down', message: `${effect}, but ${reasonsOf(down)}`, hint: DOWNTIME_HINT });
  }

  /** The member still passes its probes when such a command returns, so the next host would follow at once. */
  #reportRebootCommand(node: InstanceState, { use, maxUnavailable }: InterruptedCluster, { by }: CausedStop): void {
    const message = `${by.kind} "${by.key}" can return before its host reboots, so the run cannot wait for ${use} to recover`;
    const hint = 'use a reboot resource, apply to one host at a time with --limit, or pass --allow-downtime';
    if (this.#sizeOf(node) > maxUnavailable) this.#refuse(node, { code: 'too_many_down', message, hint });
    else this.#note(node.use, diagnostic('interrupts_cluster', message, 'use a reboot resource'));
  }

  #sizeOf({ use }: InstanceState): number {
    return this.#run.instances.byUse.get(use)?.length ?? 0;
  }

  /** Such members wait for each other to become healthy, so they cannot take turns. */
  #changesAllAtOnce(node: InstanceState): boolean {
    return this.#sizeOf(node) > 1 && mustGoTogether(node, this.#index.tallyOf(node.use));
  }

  async #survey(name: ClusterName): Promise<Survey> {
    const applied = (await this.#clusters.members(name)).length;
    const declared = name.site === this.#prepared.site.name ? this.#prepared.uses?.get(name.use)?.hosts.length : 0;
    if (Math.max(applied, declared ?? 0) <= 1) return { is: 'single' };
    if (applied === 0) return { is: 'new' };
    try {
      const { use } = await this.#clusters.current(name);
      return { is: 'running', order: use.decision?.order ?? use.hosts, down: await this.#clusters.findDown(name) };
    } catch (error) {
      return { is: 'unknown', fault: faultOf(error) };
    }
  }

  #refuse({ instance, use }: InstanceState, fault: Fault): void {
    if (allowsDowntime(this.#run)) this.#note(use, diagnostic('downtime_allowed', fault.message));
    else this.#refused.set(instance, { ...fault, message: `${use}: ${fault.message}` });
  }

  #note(about: string, note: string): void {
    this.#notes.set(`${about} ${note}`, noted(about, note));
  }

  async #resourcesOf(catalog: Sha256 | null) {
    return catalog === null ? [] : resourcesIn(this.#planning.services.blobs, catalog);
  }
}
