import type { HostName, InstanceId, Sha256, UseName } from '@rolecall/protocol';
import { instanceId, partsOfInstance } from '@rolecall/protocol/id-parts';
import type { SourceApply } from '../../plan/history/site-version.ts';
import { pinHosts } from '../../plan/selection/enrolled-hosts.ts';
import { labelsFor } from '../../plan/selection/members.ts';
import { unappliedInstances } from '../../store/instances/instance-owners.ts';
import { type Affected, affectedBetween, type LoadedSite, loadBundle } from './affected.ts';
import { type AutomaticDeps, blocked } from './deps.ts';
import { type Hosts, membershipOf } from './membership.ts';
import type { AppliedSite, Candidate } from './versions.ts';

/** An apply that adds and removes hosts, and updates what depends on them. */
export interface Change {
  readonly version: SourceApply;
  /** The term of the desired state on which the change is based. */
  readonly term: number;
  readonly bundle: Sha256;
  readonly joining: ReadonlySet<HostName>;
  readonly uses: ReadonlySet<UseName>;
  /** Connected hosts that the apply must leave alone. */
  readonly excluded: ReadonlySet<HostName>;
  /** Instances that were applied with other hosts than the baseline has, so that they cannot be compared with it. */
  readonly outdated: ReadonlySet<InstanceId>;
  /** A bundle under which these instances must have nothing to change, or the apply would do more than add and remove. */
  readonly baseline: { readonly bundle: Sha256; readonly instances: ReadonlySet<InstanceId> };
}

/** An applied instance that stays in the site. */
interface Existing {
  readonly instance: InstanceId;
  readonly use: UseName;
  readonly host: HostName;
  /** The hosts that it was applied with. Undefined if it has other code, or the version's operator had no access to it. */
  readonly appliedWith: LoadedSite | undefined;
}

async function existingIn(
  deps: AutomaticDeps,
  applied: AppliedSite,
  { version, allows }: Candidate,
  target: LoadedSite,
): Promise<readonly Existing[]> {
  const { code } = await applied.partsOf(version.bundle);
  const staying = applied.states.filter(({ instance }) => target.graph.nodes.has(instance));
  const existing: Existing[][] = [];
  for (const [bundle, states] of Map.groupBy(staying, (state) => state.bundle)) {
    const loaded =
      bundle !== null && (await applied.partsOf(bundle)).code === code ? await loadBundle(deps, bundle) : undefined;
    existing.push(
      states.map(({ instance }) => {
        const { use, host } = partsOfInstance(instance);
        return { instance, use, host, appliedWith: allows(host) ? loaded : undefined };
      }),
    );
  }
  return existing.flat();
}

/** Returns a function that compares other sets of hosts with `after`, each only once. */
function comparingWith({ planning }: AutomaticDeps, after: LoadedSite): (before: LoadedSite) => Affected {
  const known = new Map<LoadedSite, Affected>();
  return (before) => {
    const affected =
      known.get(before) ?? affectedBetween(before, after, (host) => labelsFor(planning.services, after.site, host));
    known.set(before, affected);
    return affected;
  };
}

/** Returns the hosts that have left the site, or that lack one of the uses. Those are left for an operator. */
async function unfinishedHosts(
  { planning }: AutomaticDeps,
  applied: AppliedSite,
  { site, graph }: LoadedSite,
  uses: Iterable<UseName>,
): Promise<readonly HostName[]> {
  const known = new Set(applied.states.map(({ instance }) => instance));
  const begun = (await unappliedInstances(planning.services.database, applied.name)).map(({ instance }) => instance);
  return [
    ...[...known, ...begun]
      .map((instance) => partsOfInstance(instance).host)
      .filter((host) => !Object.hasOwn(site.hosts, host)),
    ...[...uses].flatMap((use) => (graph.hosts.get(use) ?? []).filter((host) => !known.has(instanceId(use, host)))),
  ];
}

/**
 * Returns the apply that a version needs for these hosts, or undefined if it needs none.
 * @throws ControllerError if an operator must apply the site
 */
export async function changeFor(
  deps: AutomaticDeps,
  applied: AppliedSite,
  candidate: Candidate,
  hosts: Hosts,
): Promise<Change | undefined> {
  const { services } = deps.planning;
  const { version } = candidate;
  const membership = await membershipOf(deps, applied, candidate, hosts);
  const joining = new Set(membership.joining);
  const bundle = await pinHosts(services, version.bundle, [...membership.staying, ...joining]);
  const baseline = await pinHosts(services, version.bundle, membership.settled);
  const [target, settled] = [await loadBundle(deps, bundle), await loadBundle(deps, baseline)];
  const [toTarget, toSettled] = [comparingWith(deps, target), comparingWith(deps, settled)];
  const existing = (await existingIn(deps, applied, candidate, target)).filter(({ host }) => !joining.has(host));
  const { resized, dependent } = toTarget(settled);
  // These missed an earlier change, or still have a host that was revoked.
  const outdated = existing.filter(({ use, host, appliedWith }) => {
    const affected = appliedWith && toTarget(appliedWith);
    return services.hub.isLinked(host) && (affected?.resized.has(use) || affected?.dependent.has(use));
  });
  const uses = new Set([...resized, ...dependent, ...outdated.map(({ use }) => use)]);
  if (uses.size === 0) return undefined;
  const involved = existing.filter(({ use }) => uses.has(use));
  const foreign = involved.filter(({ appliedWith }) => appliedWith === undefined);
  // A member with another version is only expected if a later apply was limited to it, such as a canary.
  const blocking = foreign.find(({ use, host }) => dependent.has(use) || applied.candidateFor(host) === candidate);
  if (blocking !== undefined) {
    throw blocked(
      `${blocking.instance} has another version of the site than run ${version.run}, or is outside the access of ${version.operator}. Apply the site`,
    );
  }
  const excluded = [...foreign.map(({ host }) => host), ...(await unfinishedHosts(deps, applied, target, uses))];
  // An outdated dependent differs from the baseline for that reason alone.
  const isOutdated = ({ use, appliedWith }: Existing): boolean =>
    appliedWith !== undefined && toSettled(appliedWith).dependent.has(use);
  const compared = involved.filter((found) => found.appliedWith !== undefined && !isOutdated(found));
  return {
    ...{ version, bundle, uses, joining, term: applied.desired.term },
    excluded: new Set(excluded.filter((host) => !joining.has(host) && services.hub.isLinked(host))),
    outdated: new Set(involved.filter(isOutdated).map(({ instance }) => instance)),
    baseline: { bundle: baseline, instances: new Set(compared.map(({ instance }) => instance)) },
  };
}
