import {
  type Fault,
  type Finding,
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
import { ControllerError } from '../error.ts';
import { belongTogether } from '../graph/belong-together.ts';
import { buildGraph } from '../graph/build-graph.ts';
import type { Graph } from '../graph/graph.ts';
import { nextTurn } from '../in-turns.ts';
import { type Packs, packsOf } from '../packs/bring.ts';
import type { Evaluator } from '../site/evaluator/evaluator.ts';
import type { Database } from '../store/database.ts';
import { findHost } from '../store/hosts.ts';
import { storeCatalogTogether } from './catalog.ts';
import { chosenIn, type Part } from './chosen.ts';
import { Claims } from './conflicts.ts';
import type { PlanDeps } from './deps.ts';
import { frozenOn, refuseThawed } from './frozen.ts';
import { type Former, formerInstances } from './gone.ts';
import { inheritedFrom, refuseCopied, refuseLost, withRestored } from './identity.ts';
import { inWindow } from './in-window.ts';
import { prepareJobs, refuseUnknownJobs } from './jobs.ts';
import { labelsFor, saidBy } from './members.ts';
import { moveFindings, presentName } from './moved-names.ts';
import { lastGiven } from './outputs.ts';
import { passOn } from './pass-on.ts';
import { placeIn } from './place-in.ts';
import { prepareUse } from './prepare-use.ts';
import type { Prepared, PreparedInstance, PreparedUse, UseContext } from './prepared.ts';
import { refuseBehind } from './recipe/behind.ts';
import { siteBehind, thrownAway } from './recipe/drill.ts';
import { dueNow, refuseUnknownUses } from './restarts.ts';
import { scopeLocks } from './scope-locks.ts';

/** So many instances are worked out side by side: enough that evaluators always have something to do, and few enough for one turn. */
const AT_ONCE = 64;

export interface PrepareRequest {
  readonly bundle: Sha256;
  /** A fact query: only these hosts are planned; others still count as members. */
  readonly limit: string | null;
  /** The same as a set of names. It replaces `limit`. */
  readonly only?: ReadonlySet<HostName>;
  /** Only these uses are planned; of all others nothing is changed or removed. */
  readonly tags?: Part['tags'];
  readonly skipTags?: Part['skipTags'];
  /** An earlier version of the site: uses that are not chosen may still list members that have left. */
  readonly outdated?: boolean;
  /** Uses whose services do now what they put off. */
  readonly restarts?: readonly UseName[];
  /** What was decided before: nothing is observed again, so that a restarted controller goes on with the same run. */
  readonly recorded?: readonly RunEventOf<'decided'>[];
  /** Whether live systems are asked; without it everything is decided as for a new cluster. */
  readonly observes?: boolean;
  /** Every member was asked a moment ago, for the plan that is carried out: one that went away since is waited for. */
  readonly asked?: boolean;
  /** Hosts that were never seen are taken to be like this one: for what looks at a site and touches no host. */
  readonly like?: HostName | null;
  /** Whose outputs are what they last gave; without it those of hosts that are not linked. */
  readonly isAway?: (host: HostName) => boolean;
}

/**
 * Works a site out: its graph, what the live system decides, and a catalog for each instance. Touches no host but to ask.
 * @throws ControllerError with its place, for whatever is wrong with the site
 */
export async function prepare(deps: PlanDeps, request: PrepareRequest): Promise<Prepared> {
  const { services } = deps;
  const evaluator = deps.evaluatorOf(request.bundle);
  const { site, graph } = await loadSite(deps, evaluator);
  await nextTurn();
  const isChosen = chosenIn(site, request);
  refuseBehind(deps, request.outdated ? { ...site, uses: site.uses.filter(({ use }) => isChosen(use)) } : site, graph);
  const packs = await packsOf(services, request.bundle, site);
  const { restarts = [] } = request;
  refuseUnknownUses(graph, restarts);
  await makeSecrets(deps, site);
  const { limit, only } = request;
  const limited = only ?? (limit === null ? undefined : new Set(services.selectHosts(limit, site)));
  const uses = new Map<string, PreparedUse>();
  const former = formerInstances(services, site, (id) => graph.nodes.has(id));
  const claims = new Claims();
  const instances: PreparedInstance[] = [];
  const known = {
    site,
    graph,
    uses,
    given: lastGiven(services.database, site.name, request.isAway ?? ((host) => !services.hub.isLinked(host))),
    recorded: request.recorded,
    observes: request.observes ?? true,
    asked: request.asked ?? false,
    like: request.like ?? null,
    refuseOther: async ({ role, hosts }: Pick<PreparedUse, 'role' | 'hosts'>, context: UseContext) => {
      if (!isChosen(context.use)) return;
      for (const host of hosts) {
        if (limited !== undefined && !limited.has(host)) continue;
        const frozen = await frozenOn(evaluator, { role }, context, host);
        refuseThawed(services.database, ownerOf(site, former, instanceId(context.use, host)), frozen);
      }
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
      await inWindow(wanted, (host) => claimFor(evaluator, claims, use, host), AT_ONCE);
      continue;
    }
    const members = await inWindow(wanted, (host) => prepareInstance(deps, evaluator, scope, use, host), AT_ONCE);
    for (const member of members) instances.push(member);
    instances.push(...prepareJobs(services, use, use.jobs, { hosts: use.hosts, limited }));
  }
  const decisions = [...uses.values()].flatMap(({ decision }) => decision ?? []);
  const isOfPart = ({ instance }: PreparedInstance) => isChosen(partsOfInstance(presentName(site, instance)).use);
  const gone = former.gone.filter((one) => (limited?.has(one.host) ?? true) && isOfPart(one));
  const all = passOn(services, site.name, claims, [...instances, ...gone]);
  const notes = [...former.notes, ...declaredOnly(site, graph)];
  return { site, graph, evaluator, uses, decisions, notes, instances: scopeLocks(site, all) };
}

/** What an instance wants that is left as it is: nothing of it is taken away as another one's. */
async function claimFor(
  evaluator: Evaluator,
  claims: Claims,
  { use, context }: PreparedUse,
  host: HostName,
): Promise<void> {
  if (context === null || placeIn(context.peers, host) === -1) return;
  claims.add(host, use, await evaluator.ask({ call: 'resources', ...context, host }));
}

/** Where a machine is planned for something that no role brings about yet, a plan does not look as if one did. */
const declaredOnly = (site: SiteDocument, graph: Graph): readonly RunEventOf<'noted'>[] =>
  site.uses
    .filter(({ role }) => site.roles.find(({ name }) => name === role)?.declaredOnly === true)
    .map(({ use }) => ({
      event: 'noted',
      about: use,
      note: `only declared, nothing of it is managed yet (${(graph.hosts.get(use) ?? []).join(', ')})`,
    }));

/** A site with its graph, and everything that is wrong with the two. */
export interface CheckedSite {
  readonly site: SiteDocument;
  readonly graph: Graph;
  readonly findings: readonly Finding[];
}

export async function checkSite({ services }: PlanDeps, evaluator: Evaluator): Promise<CheckedSite> {
  const site = await evaluator.ask({ call: 'site' });
  const labelsOf = (host: HostName) => labelsFor(services, site, host);
  const graph = buildGraph({ site, labelsOf, documentFor: saidBy(services, site) });
  return {
    site,
    graph,
    findings: [...graph.findings, ...moveFindings(site)],
  };
}

/** The site and its graph. @throws ControllerError for the first thing that is wrong with them */
export async function loadSite(deps: PlanDeps, evaluator: Evaluator): Promise<Omit<CheckedSite, 'findings'>> {
  const { site, graph, findings } = await checkSite(deps, evaluator);
  const [finding] = findings;
  if (finding === undefined) return { site, graph };
  throw new ControllerError(finding.code, finding.message, finding.at === null ? {} : { at: finding.at });
}

/** Secrets that are to be made are; those that nobody set are said. @throws ControllerError `unknown_secret` */
export async function makeSecrets({ services }: PlanDeps, site: SiteDocument): Promise<void> {
  // Other secrets may belong to parts of the site that are not planned. A catalog that uses one is refused.
  const known = site.secrets.filter(({ name }) => services.scope?.knowsSecret(name) ?? true);
  const wanted = known.flatMap(({ name, generate }) => (generate === undefined ? [] : [{ name, length: generate }]));
  await services.secrets.ensureGenerated(wanted);
  for (const { name, source } of known) {
    try {
      services.secrets.versions([name]);
    } catch (cause) {
      throw new ControllerError('unknown_secret', `the secret ${name} is not set`, {
        at: source,
        hint: `set it: controller secrets set ${name} < FILE`,
        cause,
      });
    }
  }
}

/** What an instance is worked out among. */
export interface Scope {
  readonly site: SiteDocument;
  readonly graph: Graph;
  readonly claims: Claims;
  readonly former: Former;
  readonly packs: Packs;
  readonly restarts: readonly UseName[];
  /** What hosts are taken to be like that nobody saw. */
  readonly like: HostName | null;
  /** Whether live systems are asked. */
  readonly observes: boolean;
  /** All that it brings goes again, whatever it holds by then. */
  readonly throwaway?: boolean;
  /** The member whose place it takes, as who that is. */
  readonly successorOf?: InstanceId | undefined;
}

/** Works one instance out, with a catalog for its host. */
export async function prepareInstance(
  { services }: PlanDeps,
  evaluator: Evaluator,
  { site, graph, claims, former, packs, restarts, like, observes, throwaway = false, successorOf }: Scope,
  { use, role, context, why, decision, hosts }: PreparedUse,
  host: HostName,
): Promise<PreparedInstance> {
  const instance = instanceId(use, host);
  const common = {
    instance,
    host,
    after: graph.nodes.get(instance)?.after ?? [],
    position: Math.max(0, placeIn(decision?.order ?? hosts, host)),
    maxUnavailable: role.cluster.maxUnavailable,
    together: role.cluster.together,
    ...(role.cluster.togetherOn && { togetherOn: role.cluster.togetherOn }),
    formed: context?.record?.formed ?? false,
    parts: role.has,
    context,
    frozen: null,
    gone: false,
    formerly: former.names.get(instance) ?? [],
    locks: memberLocks(use, role),
    job: null,
  };
  const none = { ...common, catalog: null, secrets: [], becomes: null };
  if (like === null && findHost(services.database, host) === undefined)
    return { ...none, outcome: 'unreachable', why: neverEnrolled(host) };
  if (context === null) return { ...none, outcome: why?.code === 'deferred' ? 'skipped' : 'failed', why };
  if (placeIn(context.peers, host) === -1)
    return { ...none, outcome: 'unreachable', why: notThere(services.database, host) };
  const frozen = await frozenOn(evaluator, { role }, context, host);
  const owner = ownerOf(site, former, instance);
  refuseThawed(services.database, owner, frozen);
  if (observes) await refuseLost(services, owner, role.identity ?? []);
  if (observes && !throwaway && successorOf === undefined) await refuseCopied(services, owner, role.identity ?? []);
  const resources = await evaluator.ask({ call: 'resources', ...context, host });
  const inherited = successorOf === undefined ? [] : inheritedFrom(services, owner, successorOf, role.identity ?? []);
  const restored = withRestored(services, owner, resources, role.source, inherited);
  const due = restarts.includes(use) ? restored.map(dueNow) : restored;
  const declared = throwaway ? due.map(thrownAway) : due;
  claims.add(host, use, declared);
  const stored = await storeCatalogTogether(services, { ...common, site: siteBehind(site.name) }, declared, packs);
  return { ...common, ...stored, frozen, becomes: stored.catalog, outcome: null, why: null };
}

/** Whose settings and files they are that an instance is to keep, under all the names that it had. */
function ownerOf(site: SiteDocument, former: Former, instance: InstanceId) {
  const { use, host } = partsOfInstance(instance);
  const at = site.uses.find((document) => document.use === use)?.source ?? null;
  return { site: site.name, instance, names: [instance, ...(former.names.get(instance) ?? [])], host, at };
}

/** Members of a cluster that are taken down, one after another or together: nobody changes which members it has meanwhile. */
const memberLocks = (use: UseName, role: RoleDocument): PreparedInstance['locks'] =>
  belongTogether({ role }) ? [{ of: 'cluster', cluster: use, lock: 'maintenance' }] : [];

const neverEnrolled = (host: HostName): Fault => ({
  code: 'not_enrolled',
  message: `${host} was never enrolled`,
  hint: `bring it under control with: controller enroll --host ${host}`,
});

const notThere = (database: Database, host: HostName): Fault =>
  findHost(database, host)?.revoked === true
    ? {
        code: 'revoked',
        message: `${host} was revoked or removed`,
        hint: `take it out of the site, or enrol it again: controller enroll --host ${host}`,
      }
    : {
        code: 'never_seen',
        message: `${host} is enrolled, but has not said anything about itself yet`,
        hint: 'look at its agent: journalctl -u rolecall-agent',
      };
