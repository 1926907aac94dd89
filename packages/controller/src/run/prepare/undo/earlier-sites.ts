import type { Fault, RunEventOf, RunId, UseName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { flatMapAsync, groupByAsync } from '../../../async-arrays.ts';
import { emptyGraph } from '../../../plan/graph/graph.ts';
import { withinOf } from '../../../plan/history/site-version.ts';
import {
  loadSite,
  PastApplies,
  type PastApply,
  type PlanDeps,
  type Prepared,
  type PreparedInstance,
  type PrepareRequest,
  prepare,
  type SiteSelection,
} from '../../../plan/index.ts';
import { confinedTo } from '../../../plan/scope/confined.ts';
import type { Database } from '../../../store/core/database.ts';
import { createdOf } from '../../../store/runs/runs.ts';
import { deploymentsBefore, findDeployment, instancesBefore } from '../../../store/versions/deployments.ts';
import type { InstanceState } from '../../state/instance-state.ts';
import type { RunState } from '../../state/state.ts';

type Created = RunEventOf<'created'>;

export type EarlierOptions = Pick<PrepareRequest, 'recorded' | 'asked' | 'isAway'>;

/** A version of the site to which some instances return. */
export interface EarlierSite {
  readonly prepared: Prepared;
  readonly selection: SiteSelection;
  /** The run that last applied it to `members`. */
  readonly appliedBy: RunId;
  readonly uses: readonly UseName[];
  readonly members: readonly PreparedInstance[];
}

/**
 * Evaluates the sites that `nodes` had before a run, newest first. That is not always the site of the previous run,
 * which may have failed, been limited to other hosts, or been a backup.
 */
export async function prepareEarlierSites(
  deps: PlanDeps,
  created: Created,
  state: RunState,
  nodes: readonly InstanceState[],
  options: EarlierOptions,
): Promise<readonly EarlierSite[]> {
  const { database } = deps.services;
  const [applies, before] = [new PastApplies(database), await instancesBefore(database, created.run)];
  const existed = [...new Set(nodes)].filter(({ applied }) => applied !== null);
  const bySource = await groupByAsync(existed, async ({ instance }) => {
    const source = await applies.get(before.get(instance)?.deployment);
    if (source === undefined) throw cannotCheck(created, `the run that previously applied ${instance} is unknown`);
    return source;
  });
  const hosts = new Set(state.instances.values().map(({ host }) => host));
  const limit = created.limit === null ? null : [...hosts].join();
  const sites: EarlierSite[] = [];
  for (const [source, members] of [...bySource].sort(([a], [b]) => b.created.term - a.created.term)) {
    sites.push(await prepareEarlier(deps, { created, source, members, limit }, options));
  }
  return sites;
}

interface Group {
  readonly created: Created;
  readonly source: PastApply;
  readonly members: readonly InstanceState[];
  readonly limit: string | null;
}

async function prepareEarlier(
  deps: PlanDeps,
  { created, source, members, limit }: Group,
  options: EarlierOptions,
): Promise<EarlierSite> {
  const uses = [...new Set(members.map(({ use }) => use))];
  const version = source.source;
  const hosts = new Set(members.map(({ host }) => host));
  // A limited operator's version must not run jobs on other hosts, or be checked against them.
  const scope = withinOf(version) === undefined ? limit : [...hosts].join();
  const selection = { bundle: version.bundle, limit: scope, tags: uses as string[] as SiteSelection['tags'], version };
  // Reuse the recorded decisions of uses that are not rolled back, since the earlier site may be outdated for them.
  const recorded = [...(options.recorded ?? []), ...source.decided.filter(({ use }) => !uses.includes(use))];
  const prepared = await prepare(confinedTo(deps, version, hosts), {
    ...selection,
    ...options,
    recorded,
    outdated: true,
  }).catch((error: unknown) => {
    throw error instanceof ControllerError ? refusedBySite(created, error) : error;
  });
  const known = new Map(prepared.instances.map((member) => [member.instance, member]));
  const found = members.map(({ instance }) => {
    const member = known.get(instance);
    if (member === undefined || member.gone) {
      throw cannotCheck(created, `the site of run ${source.created.run} does not list ${instance}`);
    }
    if (member.outcome === 'failed' && member.why !== null) throw refusedBySite(created, member.why);
    // Without a context there is no decision, drain or probe to protect the cluster.
    if (member.context === null && member.locks.length > 0) {
      throw cannotCheck(created, `the earlier parameters of ${instance} are not known (${member.why?.message})`);
    }
    return { ...member, evaluator: prepared.evaluator, deployment: source.created.run };
  });
  return { prepared, selection, appliedBy: source.created.run, uses, members: found };
}

const refusedBySite = (
  { run }: Created,
  { code, message, hint }: Pick<Fault, 'code' | 'message' | 'hint'>,
): ControllerError => new ControllerError(code, `cannot roll back run ${run}: ${message}`, { hint });

const cannotCheck = (created: Created, message: string): ControllerError =>
  refusedBySite(created, {
    code: 'not_undoable',
    message,
    hint: 'restore the previous values in the site and apply it',
  });

/**
 * Returns the site that represents the rollback as a whole. A limited operator's site is never used for another
 * operator's run.
 */
export async function siteBefore(
  deps: PlanDeps,
  created: Created,
  former: Created | undefined,
): Promise<Pick<Prepared, 'site' | 'graph' | 'evaluator'>> {
  const converged =
    former?.intent.is === 'converge' && (withinOf(former) === undefined || former.operator === created.operator);
  const evaluator = deps.evaluatorOf((converged ? former : created).bundle);
  if (converged) return { ...(await loadSite(deps, evaluator)), evaluator };
  return { site: { ...(await evaluator.ask({ call: 'site' })), hosts: {}, uses: [] }, graph: emptyGraph, evaluator };
}

/** Returns the apply of the newest version that a run's instances had before it. */
export async function applyBefore(database: Database, { run }: Created): Promise<Created | undefined> {
  const earlier = await flatMapAsync(
    await deploymentsBefore(database, run),
    async (other) => (await findDeployment(database, other)) ?? [],
  );
  const sources = await flatMapAsync(earlier, async ({ sourceRun }) => (await createdOf(database, sourceRun)) ?? []);
  return sources.toSorted((a, b) => b.term - a.term)[0];
}
