import type { Fault, HostName, RoleDocument, RunId, SiteDocument, Tag, UseName } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { flatMapAsync } from '../../async-arrays.ts';
import { type AppliedState, appliedStates, sitesOnHosts } from '../../store/applied/applied-state.ts';
import { createdOf } from '../../store/runs/runs.ts';
import type { PlanDeps } from '../deps.ts';
import { formsCluster } from '../graph/forms-cluster.ts';
import { type PrepareRequest, prepare } from '../prepare.ts';
import type { Carried } from '../prepared.ts';
import { isOfDrill } from '../recipe/drill.ts';
import { confinedTo } from '../scope/confined.ts';

/** The role instances running on a set of hosts. */
export interface OnHosts {
  readonly applied: readonly AppliedState[];
  readonly carried: readonly Carried[];
  /** Hosts with a role that could not be evaluated, so that they cannot be drained or probed. */
  readonly unknown: ReadonlyMap<HostName, Fault>;
}

type Options = Pick<PrepareRequest, 'isAway'>;

const hostOf = ({ instance }: AppliedState): HostName => partsOfInstance(instance).host;

export const allApplied = async ({ services: { database } }: PlanDeps): Promise<readonly AppliedState[]> =>
  flatMapAsync(await sitesOnHosts(database), async (site) =>
    isOfDrill(site) ? [] : await appliedStates(database, site),
  );

/** Evaluates each role on these hosts with the version of its site that was applied there. */
export async function evaluateInstancesOn(
  deps: PlanDeps,
  hosts: readonly HostName[],
  options: Options,
): Promise<OnHosts> {
  const selected = new Set(hosts);
  const all = await allApplied(deps);
  const applied = all.filter((state) => selected.has(hostOf(state)));
  const carried: Carried[] = [];
  const unknown = new Map<HostName, Fault>();
  for (const [run, states] of Map.groupBy(applied, ({ sourceRun }) => sourceRun)) {
    const versionHosts = new Set(all.filter(({ sourceRun }) => sourceRun === run).map(hostOf));
    const prepared = await prepareVersion(deps, run, { states, having: versionHosts }, options);
    const members = new Map(prepared?.instances.map((member) => [member.instance, member]));
    for (const state of states) {
      const member = members.get(state.instance);
      const { use } = partsOfInstance(state.instance);
      const role = prepared?.uses?.get(use)?.role;
      if (prepared !== undefined && member?.context != null) {
        const { site, evaluator, uses } = prepared;
        carried.push({ of: { site, evaluator, ...(uses && { uses }) }, one: member });
      } else if (prepared === undefined || role === undefined || hasSafeguards(prepared.site, use, role)) {
        unknown.set(hostOf(state), notEvaluated(state, member?.why?.message));
      }
    }
  }
  return { applied, carried, unknown };
}

const SAFEGUARDS: ReadonlySet<string> = new Set(['drain', 'undrain', 'probe', 'clusterProbe']);

/** Whether patching a host without regard to this use would bypass its cluster rules, probes or calendar. */
export const hasSafeguards = (site: SiteDocument, use: UseName, role: RoleDocument): boolean =>
  formsCluster({ role }) ||
  role.has.some((part) => SAFEGUARDS.has(part)) ||
  [site, role, site.uses.find((other) => other.use === use)].some(
    (level) => (level?.rollout?.windows ?? level?.rollout?.freezes) !== undefined,
  );

async function prepareVersion(
  deps: PlanDeps,
  run: RunId | null,
  {
    states,
    having: versionHosts,
  }: { readonly states: readonly AppliedState[]; readonly having: ReadonlySet<HostName> },
  options: Options,
) {
  const version = run === null ? undefined : await createdOf(deps.services.database, run);
  if (version === undefined) return undefined;
  const tags = [...new Set(states.map(({ instance }) => partsOfInstance(instance).use as string as Tag))];
  const request = { bundle: version.bundle, limit: null, only: new Set(states.map(hostOf)), tags, outdated: true };
  return prepare(confinedTo(deps, version, versionHosts), { ...request, ...options });
}

const notEvaluated = (
  { site, instance }: AppliedState,
  why = 'it is not in the applied version of the site',
): Fault => ({
  code: 'not_known',
  message: `cannot tell how to drain and check ${instance}: ${why}`,
  hint: `apply site ${site}, then patch again`,
});
