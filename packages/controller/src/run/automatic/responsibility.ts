import type { HostName } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { matcherOf } from '../../plan/enrolled-hosts.ts';
import { commit } from '../../store/commit.ts';
import { automaticVersions, keepAutomaticVersions } from '../../store/host-policies.ts';
import { listHosts } from '../../store/hosts.ts';
import { type AutomaticDeps, blocked, OPERATOR } from './deps.ts';
import type { AppliedSite, Candidate } from './versions.ts';

/** When each host last enrolled. */
type Enrollments = ReadonlyMap<HostName, number>;

/** An automatic apply must not undo an operator's destroy or rollback. */
export function refuseAfterRemoval({ applies }: AppliedSite): void {
  const last = applies.find(({ intent, operator }) =>
    intent.is === 'converge' ? operator !== OPERATOR : ['destroy', 'undo'].includes(intent.is),
  );
  if (last === undefined || last.intent.is === 'converge') return;
  throw blocked(
    `run ${last.run} ${last.intent.is === 'undo' ? 'was a rollback' : 'destroyed roles'}. Apply the site to resume automatic changes`,
  );
}

async function keepVersions(
  { planning }: AutomaticDeps,
  { name }: AppliedSite,
  candidates: readonly Candidate[],
): Promise<void> {
  const { database } = planning.services;
  const kept = (await automaticVersions(database)).flatMap(({ site, run }) => (site === name ? run : []));
  const runs = candidates.map(({ version }) => version.run);
  if (kept.join() !== runs.join()) await commit(database, keepAutomaticVersions(name, runs));
}

/** Groups the automatic hosts by the version that they get. Reports new hosts that the site selects, but that have none. */
export async function hostsByVersion(
  deps: AutomaticDeps,
  applied: AppliedSite,
  all: Enrollments,
): Promise<ReadonlyMap<Candidate, Enrollments>> {
  const { services, evaluatorOf } = deps.planning;
  const groupsOf = async ({ bundle }: Candidate['version']) =>
    (await evaluatorOf(bundle).ask({ call: 'site' })).enrolled?.filter((group) => group.automatic) ?? [];
  const optedIn: Candidate[] = [];
  for (const candidate of applied.candidates)
    if ((await groupsOf(candidate.version)).length > 0) optedIn.push(candidate);
  await keepVersions(deps, applied, optedIn.length === 0 ? [] : applied.candidates);
  const hosts = listHosts(services.database, [...all.keys()]);
  // No limit selects a revoked host.
  const grouped = Map.groupBy(
    hosts,
    ({ name, revoked }) => applied.candidateFor(name) ?? (revoked ? applied.candidates[0] : undefined),
  );
  const newest = applied.applies.find(({ intent }) => intent.is === 'converge');
  if (newest !== undefined && grouped.has(undefined)) {
    const configured = new Set(applied.states.map(({ instance }) => partsOfInstance(instance).host));
    for (const { name } of grouped.get(undefined)?.filter(matcherOf(await groupsOf(newest))) ?? []) {
      const why = `${name} was not added, because no successful apply of all roles covers it. Apply the site`;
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
