import type { HostName, RunEventOf, SiteDocument } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { withinOf } from '../../../plan/history/site-version.ts';
import { isAllUses, type Prepared, type PreparedInstance } from '../../../plan/index.ts';
import { appliedStates } from '../../../store/applied/applied-state.ts';
import type { Database } from '../../../store/core/database.ts';
import { type SiteHost, siteHostsOf } from '../../../store/hosts/host-roles.ts';
import type { InstanceBefore } from '../../../store/versions/deployments.ts';
import { declaredHosts, rolesOfUses } from '../site-changes.ts';
import type { EarlierSite } from './earlier-sites.ts';

type Created = RunEventOf<'created'>;

export interface Rollback {
  readonly undone: Created;
  readonly undoneSite: SiteDocument;
  /** The run that preceded the undone run, and its site. */
  readonly former: Created | undefined;
  readonly formerSite: Pick<Prepared, 'site' | 'graph'>;
  readonly earlier: readonly EarlierSite[];
  readonly members: readonly PreparedInstance[];
  readonly untouched: readonly InstanceBefore[];
}

const coversWholeSite = (created: Created): boolean =>
  created.limit === null && withinOf(created) === undefined && isAllUses(created);

/**
 * Returns the labels and roles that the site's hosts have after a rollback. The previous run's site is used for all
 * hosts only if both runs covered the whole site. Otherwise only the rolled-back hosts change, each to its own earlier
 * version.
 */
export async function restoredHosts(database: Database, rollback: Rollback): Promise<readonly SiteHost[]> {
  const { undone, undoneSite, former, formerSite, earlier, untouched } = rollback;
  const members = [
    ...rollback.members,
    ...untouched.map(({ instance, catalog }) => ({ ...partsOfInstance(instance), instance, becomes: catalog })),
  ];
  const applied = await appliedStates(database, undone.site);
  const returning = new Set(members.map(({ instance }) => instance));
  const isLatest = applied.every(({ instance, term }) => returning.has(instance) || (term ?? 0) <= undone.term);
  if (
    isLatest &&
    coversWholeSite(undone) &&
    undone.intent.is !== 'undo' &&
    (former === undefined || (former.intent.is === 'converge' && coversWholeSite(former)))
  )
    return declaredHosts(formerSite);

  const remaining = new Set(applied.map(({ instance }) => instance));
  for (const { instance, becomes } of members) {
    if (becomes === null) remaining.delete(instance);
    else remaining.add(instance);
  }
  const usesOn = Map.groupBy([...remaining].map(partsOfInstance), ({ host }) => host);
  const documents = [undoneSite, formerSite.site, ...earlier.map(({ prepared }) => prepared.site)].flatMap(
    ({ uses }) => uses,
  );
  const restored = new Map(earlier.toReversed().flatMap(entriesOf));
  const hosts = new Map(siteHostsOf(database, undone.site).map((entry) => [entry.host, entry]));
  for (const host of new Set(members.map((member) => member.host))) {
    const [now, before] = [hosts.get(host), restored.get(host)];
    const uses = (usesOn.get(host) ?? []).map(({ use }) => use);
    const roles = rolesOfUses(uses, documents, now?.roles ?? []);
    if (uses.length === 0) hosts.delete(host);
    else hosts.set(host, { host, labels: (before ?? now)?.labels ?? {}, roles });
  }
  return [...hosts.values()];
}

function entriesOf({ prepared, members }: EarlierSite): readonly (readonly [HostName, SiteHost])[] {
  const own = new Set(members.map(({ host }) => host));
  return declaredHosts(prepared).flatMap((entry) => (own.has(entry.host) ? [[entry.host, entry] as const] : []));
}
