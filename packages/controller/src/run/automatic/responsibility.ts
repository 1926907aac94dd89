import type { HostName, Sha256 } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { matcherOf } from '../../plan/selection/enrolled-hosts.ts';
import { newestFirst } from '../../store/applied/applied-state.ts';
import { listHosts } from '../../store/hosts/hosts.ts';
import type { AutomaticDeps } from './deps.ts';
import type { AppliedSite, Candidate } from './versions.ts';

/** When each host last enrolled. */
type Enrollments = ReadonlyMap<HostName, number>;

/** Groups the automatic hosts by the version that they get. Reports new hosts that the site selects, but that have none. */
export async function hostsByVersion(
  deps: AutomaticDeps,
  applied: AppliedSite,
  all: Enrollments,
): Promise<ReadonlyMap<Candidate, Enrollments>> {
  const { services, evaluatorOf } = deps.planning;
  const groupsOf = async (bundle: Sha256) =>
    (await evaluatorOf(bundle).ask({ call: 'site' })).enrolled?.filter((group) => group.automatic) ?? [];
  const optedIn: Candidate[] = [];
  for (const candidate of applied.candidates)
    if ((await groupsOf(candidate.version.bundle)).length > 0) optedIn.push(candidate);
  const hosts = listHosts(services.database, [...all.keys()]);
  // No limit selects a revoked host.
  const grouped = Map.groupBy(
    hosts,
    ({ name, revoked }) => applied.candidateFor(name) ?? (revoked ? applied.candidates[0] : undefined),
  );
  const newest = newestFirst(applied.states)[0]?.bundle;
  if (newest != null && grouped.has(undefined)) {
    const configured = new Set(applied.states.map(({ instance }) => partsOfInstance(instance).host));
    for (const { name } of grouped.get(undefined)?.filter(matcherOf(await groupsOf(newest))) ?? []) {
      const why = `${name} was not added, because ${applied.whyUncovered}. Apply the site`;
      if (!configured.has(name)) deps.report({ event: 'automatic-blocked', site: applied.name, why });
    }
  }
  return new Map(
    optedIn.flatMap((candidate) => {
      const own = grouped.get(candidate)?.map(({ name }) => [name, all.get(name) ?? 0] as const);
      return own === undefined ? [] : [[candidate, new Map(own)]];
    }),
  );
}
