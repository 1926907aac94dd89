import {
  type HostName,
  type InstanceId,
  instanceId,
  partsOfInstance,
  type RoleDocument,
  type RunEventOf,
  type Sha256,
  type SiteDocument,
  type UseName,
} from '@rolecall/protocol';
import type { DeclaredPackage } from '@rolecall/protocol/package-rules';
import { type Packs, packsOf } from '../agents/packs/site-packs.ts';
import { findHost } from '../store/hosts/hosts.ts';
import { nextTurn } from '../time-slicing.ts';
import { storeCatalogTogether } from './catalog/catalog.ts';
import { factSchemaNotes } from './catalog/fact-schemas.ts';
import { inheritedFrom, refuseCopied, refuseLost, withRestored } from './catalog/identity.ts';
import { refuseUnknownUses, withImmediateRestart } from './catalog/restarts.ts';
import { shareResources } from './catalog/shared-resources.ts';
import { shellLineNotes } from './catalog/shell-lines.ts';
import { Claims } from './conflicts/conflicts.ts';
import { handOverResources } from './conflicts/handover.ts';
import { packagesIn } from './conflicts/package-rules.ts';
import { frozenOn, rejectFrozenChanges } from './decisions/frozen.ts';
import type { PlanDeps } from './deps.ts';
import type { Evaluator } from './evaluator/evaluator.ts';
import { isLibraryCode } from './evaluator/source-locations.ts';
import { formsCluster } from './graph/forms-cluster.ts';
import type { Graph } from './graph/graph.ts';
import { presentName } from './history/moved-names.ts';
import { formerInstances, type PreviousInstances } from './history/previous-instances.ts';
import { prepareJobs, refuseUnknownJobs } from './jobs/jobs.ts';
import { loadSite } from './load-site.ts';
import { mapWithConcurrency } from './map-with-concurrency.ts';
import { lastGiven } from './outputs.ts';
import { prepareUse } from './prepare-use.ts';
import type { Prepared, PreparedInstance, PreparedUse, UseContext } from './prepared.ts';
import { asThrowaway, realSiteName } from './recipe/drill.ts';
import { refuseOutdatedSite } from './recipe/outdated-site.ts';
import { scopeLocks } from './scope-locks.ts';
import { makeSecrets } from './secrets/make-secrets.ts';
import { unlistedHostNotes } from './selection/enrolled-hosts.ts';
import { indexOfHost } from './selection/host-index.ts';
import { excludedHostNotes } from './selection/limit-notes.ts';
import { type Part, tagFilterFor, unselectedSecrets } from './selection/tag-filter.ts';
import { unreachableReason } from './selection/unreachable-reason.ts';

/** Instances prepared concurrently: enough to keep the evaluators busy, few enough for one event-loop turn. */
const CONCURRENCY = 64;

export interface PrepareRequest {
  readonly bundle: Sha256;
  /** Fact query that selects the hosts to plan. Other hosts still count as members. */
  readonly limit: string | null;
  /** Explicit set of hosts to plan. Overrides `limit`. */
  readonly only?: ReadonlySet<HostName>;
  /** Hosts that `limit` selected for the plan. They stay selected, even if their facts or connections have changed since. */
  readonly plannedHosts?: readonly HostName[];
  /** Uses to plan. Other uses are neither changed nor removed. */
  readonly tags?: Part['tags'];
  readonly skipTags?: Part['skipTags'];
  /** Whether this is an earlier version of the site, in which unselected uses may still list members that have left. */
  readonly outdated?: boolean;
  /** Uses whose deferred service restarts should happen in this run. */
  readonly restarts?: readonly UseName[];
  /** Decisions already made for this run, reused so that a restarted controller resumes it without querying again. */
  readonly recorded?: readonly RunEventOf<'decided'>[];
  /** Returns whether a use with `plansLate` can be planned now. */
  readonly isDue?: (use: UseName) => boolean;
  /** Whether to query live systems. If false, every cluster is treated as new. */
  readonly observes?: boolean;
  /** With `observes: false`, evaluates roles as if their hosts were blank. The result must never be applied. */
  readonly assumesBlank?: boolean;
  /** Whether all members were just queried for this plan. If so, the run waits for any that have since gone offline. */
  readonly asked?: boolean;
  /** Host whose facts stand in for hosts that have never connected. For commands that only inspect a site. */
  readonly like?: HostName | null;
  /** Selects the hosts whose last recorded outputs are used. Defaults to offline hosts. */
  readonly isAway?: (host: HostName) => boolean;
}

/** Evaluates a site into a graph, decisions and catalogs. Only queries hosts. Throws if the site is invalid. */
export async function prepare(deps: PlanDeps, request: PrepareRequest): Promise<Prepared> {
  const { services } = deps;
  const evaluator = deps.evaluatorOf(request.bundle);
  const { site, graph } = await loadSite(deps, evaluator);
  await nextTurn();
  const isChosen = tagFilterFor(site, request);
  await refuseOutdatedSite(
    deps,
    request.outdated ? { ...site, uses: site.uses.filter(({ use }) => isChosen(use)) } : site,
    graph,
  );
  const packs = await packsOf(services, request.bundle, site);
  const { restarts = [] } = request;
  refuseUnknownUses(graph, restarts);
  await makeSecrets(deps, site, unselectedSecrets(site, request));
  const { limit, only, plannedHosts = [] } = request;
  const limited =
    only ?? (limit === null ? undefined : new Set([...(await services.selectHosts(limit, site)), ...plannedHosts]));
  const uses = new Map<string, PreparedUse>();
  const former = await formerInstances(services, site, (id) => graph.nodes.has(id));
  const claims = new Claims();
  const instances: PreparedInstance[] = [];
  // The unselected uses of an outdated site may have changed since.
  const unselected = { claims, packages: request.outdated ? undefined : new Map<HostName, DeclaredPackage[]>() };
  const known = {
    site,
    graph,
    isChosen,
    uses,
    given: lastGiven(services.database, site.name, request.isAway ?? ((host) => !services.hub.isLinked(host))),
    recorded: request.recorded,
    isDue: request.isDue,
    observed: new Map(),
    observes: request.observes ?? true,
    assumesBlank: request.assumesBlank,
    asked: request.asked ?? false,
    repeats: deps.checksRotation !== undefined || (deps.cause !== undefined && deps.cause !== 'commit'),
    like: request.like ?? null,
    refuseOther: async ({ role, hosts }: Pick<PreparedUse, 'role' | 'hosts'>, context: UseContext) => {
      if (!isChosen(context.use)) return;
      const included = hosts.filter((host) => limited?.has(host) ?? true);
      await mapWithConcurrency(
        included,
        async (host) => {
          const frozen = await frozenOn(evaluator, { role }, context, host);
          await rejectFrozenChanges(services.database, ownerOf(site, former, instanceId(context.use, host)), frozen);
        },
        CONCURRENCY,
      );
    },
  };
  for (const name of graph.uses) {
    const use = await prepareUse(deps, evaluator, known, name);
    for (const host of use.hosts)
      refuseUnknownJobs(site, name, graph.nodes.get(instanceId(name, host))?.after ?? [], uses);
    uses.set(name, use);
    const scope = { site, graph, claims, former, packs, restarts, like: known.like, observes: known.observes };
    const wanted = use.hosts.filter((host) => limited?.has(host) ?? true);
    if (!isChosen(name)) {
      await mapWithConcurrency(wanted, (host) => claimFor(evaluator, unselected, use, host), CONCURRENCY);
      continue;
    }
    const members = await mapWithConcurrency(
      wanted,
      (host) => prepareInstance(deps, evaluator, scope, use, host),
      CONCURRENCY,
    );
    for (const member of members) instances.push(member);
    instances.push(
      ...(await prepareJobs(services, use, use.jobs, { hosts: use.hosts, limited, upstream: members[0]?.after ?? [] })),
    );
  }
  const decisions = [...uses.values()].flatMap(({ decision }) => decision ?? []);
  const isSelected = ({ instance }: PreparedInstance) => isChosen(partsOfInstance(presentName(site, instance)).use);
  const gone = former.gone.filter((removed) => (limited?.has(removed.host) ?? true) && isSelected(removed));
  const all = await handOverResources(services, site.name, claims, [...instances, ...gone], (instance) =>
    instancesOf(graph, partsOfInstance(presentName(site, instance)).use),
  );
  const chosen = [...uses.values()].filter(({ use }) => isChosen(use));
  const siteNotes = [former.notes, declaredOnly(site, graph), unlistedHostNotes(services, site)].flat();
  const notes = [
    ...siteNotes,
    ...shellLineNotes(claims),
    ...factSchemaNotes(claims),
    ...excludedHostNotes(chosen, limited),
  ];
  const unselectedPackages = unselected.packages ?? new Map();
  return { site, graph, evaluator, uses, decisions, notes, unselectedPackages, instances: scopeLocks(site, all) };
}

const instancesOf = ({ hosts }: Graph, use: UseName): readonly InstanceId[] =>
  (hosts.get(use) ?? []).map((host) => instanceId(use, host));

/** Claims the resources of an unselected instance, so that no other instance's leftovers or packages displace them. */
async function claimFor(
  evaluator: Evaluator,
  { claims, packages }: { readonly claims: Claims; readonly packages: Map<HostName, DeclaredPackage[]> | undefined },
  { use, context }: PreparedUse,
  host: HostName,
): Promise<void> {
  if (context === null || indexOfHost(context.peers, host) === -1) return;
  const resources = shareResources(context, await evaluator.ask({ call: 'resources', ...context, host }));
  claims.add(host, use, resources);
  packages?.set(host, [...(packages.get(host) ?? []), ...packagesIn(resources)]);
}

/** Adds a note for each declaration-only role, so that the plan does not suggest that its hosts are managed. */
const declaredOnly = (site: SiteDocument, graph: Graph): readonly RunEventOf<'noted'>[] =>
  site.uses
    .filter(({ role }) => site.roles.find(({ name }) => name === role)?.declaredOnly === true)
    .map(({ use }) => ({
      event: 'noted',
      about: use,
      note: `declared, but not managed yet (${(graph.hosts.get(use) ?? []).join(', ')})`,
    }));

/** Site-wide context for preparing an instance. */
export interface Scope {
  readonly site: SiteDocument;
  readonly graph: Graph;
  readonly claims: Claims;
  readonly former: PreviousInstances;
  readonly packs: Packs;
  readonly restarts: readonly UseName[];
  /** Host whose facts stand in for hosts that have never connected. */
  readonly like: HostName | null;
  /** Whether to query live systems. */
  readonly observes: boolean;
  /** Whether everything the instance creates is removed afterwards, including any data. */
  readonly throwaway?: boolean;
  /** The member that this instance replaces, and whose identity it takes over. */
  readonly successorOf?: InstanceId | undefined;
}

/** Prepares one instance and stores its catalog. */
export async function prepareInstance(
  { services }: PlanDeps,
  evaluator: Evaluator,
  { site, graph, claims, former, packs, restarts, like, observes, throwaway = false, successorOf }: Scope,
  { use, role, context, why, decision, hosts }: PreparedUse,
  host: HostName,
): Promise<PreparedInstance> {
  const instance = instanceId(use, host);
  const tolerate = site.uses.find((document) => document.use === use)?.tolerate;
  const common = {
    instance,
    host,
    after: graph.nodes.get(instance)?.after ?? [],
    position: Math.max(0, indexOfHost(decision?.order ?? hosts, host)),
    maxUnavailable: role.cluster.maxUnavailable,
    together: role.cluster.together,
    ...(role.cluster.togetherOn && { togetherOn: role.cluster.togetherOn }),
    ...(tolerate && !tolerate.except?.includes(host) && { mayFail: { group: tolerate.group, max: tolerate.failures } }),
    formed: context?.record?.formed ?? false,
    parts: role.has,
    ...(isLibraryCode(role.source) && { installed: true as const }),
    context,
    frozen: null,
    gone: false,
    formerly: former.names.get(instance) ?? [],
    locks: memberLocks(use, role),
    job: null,
  };
  const none = { ...common, catalog: null, secrets: [], becomes: null };
  if (like === null && findHost(services.database, host)?.revoked !== false)
    return { ...none, outcome: 'unreachable', why: unreachableReason(services, host) };
  if (context === null) return { ...none, outcome: why?.code === 'deferred' ? 'skipped' : 'failed', why };
  if (indexOfHost(context.peers, host) === -1)
    return { ...none, outcome: 'unreachable', why: unreachableReason(services, host) };
  const frozen = await frozenOn(evaluator, { role }, context, host);
  const owner = ownerOf(site, former, instance);
  await rejectFrozenChanges(services.database, owner, frozen);
  if (observes) await refuseLost(services, owner, role.identity ?? []);
  if (observes && !throwaway && successorOf === undefined) await refuseCopied(services, owner, role.identity ?? []);
  const resources = shareResources(context, await evaluator.ask({ call: 'resources', ...context, host }));
  const inherited =
    successorOf === undefined ? [] : await inheritedFrom(services, owner, successorOf, role.identity ?? []);
  const restored = await withRestored(services, owner, resources, role.source, inherited);
  const due = restarts.includes(use) ? restored.map(withImmediateRestart) : restored;
  const declared = throwaway ? await asThrowaway(services, host, due) : due;
  claims.add(host, use, declared);
  const stored = await storeCatalogTogether(services, { ...common, site: realSiteName(site.name) }, declared, packs);
  return { ...common, ...stored, frozen, becomes: stored.catalog, outcome: null, why: null };
}

/** Returns the owner of an instance's frozen settings and identity files, including the instance's former names. */
function ownerOf(site: SiteDocument, former: PreviousInstances, instance: InstanceId) {
  const { use, host } = partsOfInstance(instance);
  const at = site.uses.find((document) => document.use === use)?.source ?? null;
  return { site: site.name, instance, names: [instance, ...(former.names.get(instance) ?? [])], host, at };
}

/** Cluster members take the maintenance lock, so that membership cannot change while they are being restarted. */
const memberLocks = (use: UseName, role: RoleDocument): PreparedInstance['locks'] =>
  formsCluster({ role }) ? [{ of: 'cluster', cluster: use, lock: 'maintenance' }] : [];
