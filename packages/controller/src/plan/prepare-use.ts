import type { Fault, HostName, JsonObject, RunEventOf, UseName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { WITHHELD } from '@rolecall/protocol/withheld';
import { decide, isCluster } from './decisions/decide.ts';
import type { Observed } from './decisions/observe.ts';
import type { PlanDeps } from './deps.ts';
import type { Evaluator } from './evaluator/evaluator.ts';
import { formsCluster } from './graph/forms-cluster.ts';
import type { Graph } from './graph/graph.ts';
import { isOnNewHosts } from './history/lost-cluster.ts';
import { jobsOf } from './jobs/jobs.ts';
import { mapWithConcurrency } from './map-with-concurrency.ts';
import { fillOutputs, type LastGiven, NotKnownYet } from './outputs.ts';
import type { PreparedUse, UseContext } from './prepared.ts';
import { UNAPPROVED } from './scope/withheld.ts';
import { rotationParams } from './secrets/rotation.ts';
import { labelsFor, type MemberOptions, memberOf } from './selection/members.ts';
import { unreachableReason } from './selection/unreachable-reason.ts';

export interface UseInputs extends MemberOptions {
  readonly graph: Graph;
  /** The uses prepared so far. */
  readonly uses: ReadonlyMap<string, PreparedUse>;
  readonly given: LastGiven;
  readonly recorded: readonly RunEventOf<'decided'>[] | undefined;
  readonly isDue?: ((use: UseName) => boolean) | undefined;
  readonly observed?: Observed;
  readonly observes: boolean;
  readonly assumesBlank?: boolean | undefined;
  readonly asked: boolean;
  /** The use whose cluster is being bootstrapped again. */
  readonly anew?: UseName | undefined;
  /** Whether the run applies a version that is already deployed, without a person. */
  readonly repeats?: boolean;
  /** Returns whether the run covers a use. By default, it covers all. */
  readonly isChosen?: (use: UseName) => boolean;
  /** The use that a drill is testing. */
  readonly throwaway?: UseName | undefined;
  /**
   * Throws if the site changes a frozen setting of a member. Such a change may be the reason why the members cannot be
   * queried.
   */
  readonly refuseOther?: (use: Pick<PreparedUse, 'role' | 'hosts'>, context: UseContext) => Promise<void>;
}

/** Resolves one use: its members, its parameters (with output references filled in) and its cluster decision. */
export async function prepareUse(
  deps: PlanDeps,
  evaluator: Evaluator,
  known: UseInputs,
  name: UseName,
): Promise<PreparedUse> {
  const { site, graph } = known;
  const document = site.uses.find(({ use }) => use === name);
  const role = site.roles.find(({ name: other }) => other === document?.role);
  if (document === undefined || role === undefined) {
    throw new ControllerError('unknown_role', `the site uses ${name}, but does not define a role with that name`);
  }
  const hosts = graph.hosts.get(name) ?? [];
  const base = { use: name, role, hosts, context: null, decision: null, jobs: [] };
  const seen = await mapWithConcurrency(hosts, async (host) => memberOf(deps.services, known, host));
  const peers = seen.filter((member) => member !== undefined);
  const unseen = hosts.find((_, index) => seen[index] === undefined);
  try {
    if (document.plansLate && !known.isDue?.(name)) throw new NotKnownYet(document.after[0] ?? 'the plan');
    const params = {
      ...(await paramsOf(deps, evaluator, known, name, document.params)),
      ...(await rotationParams(deps, site.name, role, document)),
    };
    if (unseen !== undefined && (peers.length === 0 || (isCluster({ role }) && formsCluster({ role })))) {
      return { ...base, why: deferredUntil(deps, unseen) };
    }
    if (hosts.length === 0) throw new NotKnownYet(`${name} selects a host`);
    const asked = { use: name, params, peers, record: null, decided: {} };
    const context = { ...asked, params: { ...params, ...(await drillOverrides(evaluator, known, role, asked)) } };
    const settled = await decided(deps, evaluator, known, { role, hosts }, context).catch(async (error: unknown) => {
      if (isUnobserved(error)) await known.refuseOther?.({ role, hosts }, context);
      throw error;
    });
    return { ...base, ...settled, jobs: await jobsOf(evaluator, { role, ...settled }), why: null };
  } catch (error) {
    // A role refuses to plan a lost cluster, but the roles that its restore needs must be applied first.
    const isSkipped = error instanceof ControllerError && known.isChosen?.(name) === false;
    if (isSkipped && (await isOnNewHosts(deps.services.database, site.name, base)))
      return { ...base, why: error.toFault() };
    return { ...base, why: faultFor(error) };
  }
}

/** Returns the parameter overrides for a drill's throwaway hosts. */
async function drillOverrides(
  evaluator: Evaluator,
  { throwaway }: UseInputs,
  { has }: PreparedUse['role'],
  context: UseContext,
): Promise<JsonObject> {
  if (throwaway !== context.use || !has.includes('drillParams')) return {};
  return evaluator.ask({ call: 'drillParams', ...context });
}

export async function paramsOf(
  deps: PlanDeps,
  evaluator: Evaluator,
  known: UseInputs,
  use: UseName,
  written: JsonObject,
): Promise<JsonObject> {
  return evaluator.ask({
    call: 'params',
    use,
    params: await fillOutputs(
      deps.services.database,
      evaluator,
      {
        ...known,
        memberOf: async (host) => memberOf(deps.services, known, host),
        labelsOf: (host) => labelsFor(deps.services, known.site, host),
      },
      written,
    ),
  });
}

async function decided(
  { services }: PlanDeps,
  evaluator: Evaluator,
  { site, recorded, observes, assumesBlank, asked, anew, repeats, observed }: UseInputs,
  use: Pick<PreparedUse, 'role' | 'hosts'>,
  context: UseContext,
): Promise<Pick<PreparedUse, 'context' | 'decision'>> {
  if (!isCluster(use)) return { context, decision: null };
  const before = recorded?.find((event) => event.use === context.use);
  const options = { site, observes, assumesBlank, asked, anew, repeats, observed };
  const decision = before ?? (await decide(services, evaluator, options, use, context));
  return { context: { ...context, record: decision.record, decided: decision.decided }, decision };
}

const deferredUntil = ({ services }: PlanDeps, host: HostName): Fault => ({
  ...unreachableReason(services, host),
  code: 'deferred',
  message: `known after ${host} reports its facts`,
});

const isUnobserved = (error: unknown): error is ControllerError =>
  error instanceof ControllerError && (error.code === 'not_observed' || error.code === UNAPPROVED);

/**
 * Converts an error into the reason that the plan shows for this use. Errors in the site itself are rethrown and abort
 * the plan.
 */
function faultFor(error: unknown): Fault {
  if (error instanceof NotKnownYet) return { code: 'deferred', message: error.message };
  if (isUnobserved(error)) return error.toFault();
  // Only the hosts of this use fail, and they may all be outside --limit.
  if (error instanceof ControllerError && error.code === WITHHELD) return error.toFault();
  throw error;
}
