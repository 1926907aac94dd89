import type { HostName, Sha256, SiteDocument, UseName } from '@rolecall/protocol';
import type { Graph } from '../../plan/graph/graph.ts';
import { addressLabelsIn, neededFor } from '../../plan/graph/references.ts';
import { checkSite } from '../../plan/index.ts';
import { isStateful } from '../../plan/selection/stateful.ts';
import type { AutomaticDeps } from './deps.ts';

export interface LoadedSite {
  readonly site: SiteDocument;
  readonly graph: Graph;
}

export const loadBundle = ({ planning }: AutomaticDeps, bundle: Sha256): Promise<LoadedSite> =>
  checkSite(planning, planning.evaluatorOf(bundle));

type LabelsOf = (host: HostName) => Readonly<Record<string, string>>;

/** Returns a stateful use that has the host as a member, if there is one. */
export const statefulUseOn = ({ site, graph }: LoadedSite, host: HostName): UseName | undefined =>
  graph.uses.find((use) => isStateful(site, use) && graph.hosts.get(use)?.includes(host));

/** The uses that differ between two sets of hosts of one site. */
export interface Affected {
  /** Uses that gain or lose members. */
  readonly resized: ReadonlySet<UseName>;
  /** Uses whose parameters come from a resized use or from the addresses of those hosts, directly or not. */
  readonly dependent: ReadonlySet<UseName>;
}

export function affectedBetween(before: LoadedSite, after: LoadedSite, labelsOf: LabelsOf): Affected {
  const onlyIn = ({ site }: LoadedSite, other: LoadedSite) =>
    (Object.keys(site.hosts) as HostName[]).filter((host) => !Object.hasOwn(other.site.hosts, host));
  const moved = [...onlyIn(before, after), ...onlyIn(after, before)].map(labelsOf);
  const membersOf = ({ graph }: LoadedSite, use: UseName): string => (graph.hosts.get(use) ?? []).join();
  const { uses } = after.site;
  const resized = new Set(uses.map(({ use }) => use).filter((use) => membersOf(before, use) !== membersOf(after, use)));
  const selectsMoved = (required: Readonly<Record<string, string>>): boolean =>
    moved.some((labels) => Object.entries(required).every(([name, value]) => labels[name] === value));
  const addressing = new Set(
    uses.filter(({ params }) => addressLabelsIn(params).some(selectsMoved)).map(({ use }) => use),
  );
  const dependent = uses
    .map(({ use }) => use)
    .filter((use) =>
      [...neededFor(after.site, use)].some(
        (needed) => addressing.has(needed) || (needed !== use && resized.has(needed)),
      ),
    );
  return { resized, dependent: new Set(dependent) };
}
