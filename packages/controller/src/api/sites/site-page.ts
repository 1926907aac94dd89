import type {
  AppliedUse,
  DriftGroup,
  DriftStatus,
  HostName,
  Output,
  SiteDrift,
  SiteRow,
  UseName,
} from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { describeRunWarning } from '@rolecall/protocol/run-diagnostics';
import type { Hub } from '../../contract/hub.ts';
import { siteDrift } from '../../run/drift/drift.ts';
import { checkedSites } from '../../run/drift/targets.ts';
import { appliedEdges } from '../../store/applied/applied.ts';
import { countMismatches } from '../../store/applied/applied-state.ts';
import { driftCacheKey } from '../../store/applied/drift-results.ts';
import type { Database } from '../../store/core/database.ts';
import {
  instanceFailures,
  isBroken,
  type UnresolvedRun,
  unresolvedRuns,
} from '../../store/instances/instance-failures.ts';
import { findRun, latestOfSites, listRuns, siteRunsCacheKey } from '../../store/runs/runs.ts';
import { summariseHosts } from './host-summary.ts';

/** A safety limit, well above any realistic number. */
const MAX_SITES = 1_000;
const MAX_GROUPS = 100;
const MAX_RUNS = 15;
/** A use with more members than this shows only their counts. */
const MAX_MEMBERS = 400;

/** Data derived from a site's finished runs. */
interface RunSummary {
  readonly drift: SiteDrift | null;
  readonly uses: ReadonlyMap<UseName, { readonly after: ReadonlySet<UseName>; readonly hosts: ReadonlySet<HostName> }>;
  /** Instances (`USE@HOST`) that have failed, and have not succeeded since. */
  readonly broken: ReadonlySet<string>;
}

/** Summarises the current state of sites. Expensive data is cached until another run or drift check of the site ends. */
export class Sites {
  readonly #database: Database;
  readonly #hub: Pick<Hub, 'isLinked'>;
  readonly #cache = new Map<string, { readonly ends: string; readonly known: Promise<RunSummary> }>();

  constructor(database: Database, hub: Pick<Hub, 'isLinked'>) {
    this.#database = database;
    this.#hub = hub;
  }

  async list(): Promise<Output<'sites.list'>> {
    const rows = [...Map.groupBy(await latestOfSites(this.#database), ({ site }) => site)].slice(0, MAX_SITES);
    const unresolved = await unresolvedRuns(this.#database);
    const sites: SiteRow[] = [];
    for (const [site, latest] of rows) {
      const last = (mode: string) => latest.find((row) => row.mode === mode) ?? null;
      const { drift } = await this.#summaryOf(site);
      const failed = await failedApply(this.#database, site, unresolved);
      sites.push({
        site,
        planned: last('plan'),
        applied: last('apply'),
        ...failed,
        drift: drift && driftSummary(drift),
      });
    }
    return sites;
  }

  /** @throws ControllerError `no_site` */
  async show(site: string): Promise<Output<'sites.show'>> {
    const latest = (await latestOfSites(this.#database)).filter((row) => row.site === site);
    if (latest.length === 0) {
      throw new ControllerError('no_site', `no site named ${site} has been planned or applied`);
    }
    const known = await this.#summaryOf(site);
    const groups = groupByDrift(known.drift);
    return {
      site,
      planned: latest.find(({ mode }) => mode === 'plan') ?? null,
      applied: latest.find(({ mode }) => mode === 'apply') ?? null,
      ...(await failedApply(this.#database, site, await unresolvedRuns(this.#database))),
      drift: known.drift && driftSummary(known.drift),
      uses: this.#usesOf(known),
      drifted: groups.slice(0, MAX_GROUPS),
      more: Math.max(0, groups.length - MAX_GROUPS),
      away: summariseHosts(known.drift?.away ?? []),
      unknown: unknownIn(known.drift).slice(0, MAX_GROUPS),
      warnings: known.drift?.warnings?.slice(0, MAX_GROUPS),
      diagnostics: known.drift?.warnings?.slice(0, MAX_GROUPS).map((warning) => describeRunWarning(warning)),
      runs: [...(await listRuns(this.#database, MAX_RUNS, { site }))],
    };
  }

  async #summaryOf(site: string): Promise<RunSummary> {
    const ends = `${await siteRunsCacheKey(this.#database, site)} ${await countMismatches(this.#database, site)} ${await driftCacheKey(this.#database, site)}`;
    const before = this.#cache.get(site);
    if (before?.ends === ends) return before.known;
    const known = summarise(this.#database, site);
    this.#cache.set(site, { ends, known });
    known.catch(() => this.#cache.delete(site));
    return known;
  }

  #usesOf({ uses, drift, broken }: RunSummary): AppliedUse[] {
    const drifted = new Map<string, string>([
      ...(drift?.unknown ?? []).map(({ use, host }) => [`${use}@${host}`, 'unknown'] as const),
      ...(drift?.drifted ?? []).map(({ use, host }) => [`${use}@${host}`, 'drifted'] as const),
    ]);
    return [...uses].map(([use, { after, hosts }]) => {
      const members = [...hosts].map((host) => ({
        host,
        word: this.#statusOf(`${use}@${host}`, host, drifted, broken),
      }));
      const words: Record<string, number> = {};
      for (const { word } of members) words[word] = (words[word] ?? 0) + 1;
      return { use, after: [...after], words, members: members.length > MAX_MEMBERS ? [] : members };
    });
  }

  #statusOf(
    instance: string,
    host: HostName,
    drifted: ReadonlyMap<string, string>,
    broken: ReadonlySet<string>,
  ): string {
    if (!this.#hub.isLinked(host)) return 'away';
    if (broken.has(instance)) return 'failed';
    return drifted.get(instance) ?? 'ok';
  }
}

/** Returns the latest failed apply of a site that has not been resolved. */
async function failedApply(
  database: Database,
  site: string,
  unresolved: readonly UnresolvedRun[],
): Promise<Pick<SiteRow, 'failed'>> {
  const latest = unresolved.find((failure) => failure.site === site && failure.work === 'deploy');
  const failed = latest && (await findRun(database, latest.run));
  return failed ? { failed } : {};
}

async function summarise(database: Database, site: string): Promise<RunSummary> {
  const uses = new Map<UseName, { readonly after: Set<UseName>; readonly hosts: Set<HostName> }>();
  const add = (instance: string, after: readonly string[]): void => {
    const { use, host } = partsOfInstance(instance as never);
    const known = uses.get(use) ?? { after: new Set(), hosts: new Set() };
    uses.set(use, known);
    known.hosts.add(host);
    for (const dependency of after)
      if (partsOfInstance(dependency as never).use !== use) known.after.add(partsOfInstance(dependency as never).use);
  };
  for (const [instance, after] of await appliedEdges(database, site)) add(instance, after);
  const broken = (await instanceFailures(database, { site })).filter(isBroken).map(({ instance }) => instance);
  for (const instance of broken) add(instance, []);
  const drift = (await checkedSites(database)).includes(site) ? await siteDrift(database, site) : undefined;
  return { drift: drift ?? null, uses, broken: new Set(broken) };
}

/** Summarises a site's drift status. */
export function driftSummary({ why, checked, away, drifted }: SiteDrift): DriftStatus {
  const is = why !== undefined ? 'unknown' : checked === null ? 'unchecked' : drifted.length > 0 ? 'drifted' : 'none';
  return {
    is,
    since:
      drifted.length === 0
        ? null
        : drifted.reduce((first, { since }) => Math.min(first, since), Number.POSITIVE_INFINITY),
    checked,
    hosts: new Set(drifted.map(({ host }) => host)).size,
    away: away.length,
    why: why ?? null,
  };
}

/** Groups hosts with identical drift since the same check, largest group first. */
export function groupByDrift(drift: SiteDrift | null): readonly DriftGroup[] {
  const alike = Map.groupBy(drift?.drifted ?? [], ({ use, since, changes }) => JSON.stringify([use, since, changes]));
  return [...alike.values()]
    .flatMap((same) => {
      const [first] = same;
      if (first === undefined) return [];
      const { use, since, changes } = first;
      return [{ use, since, changes, hosts: summariseHosts(same.map(({ host }) => host)) }];
    })
    .sort((a, b) => b.hosts.count - a.hosts.count);
}

/** Groups unknown results by use and reason. Offline hosts are listed separately. */
function unknownIn(drift: SiteDrift | null): Output<'sites.show'>['unknown'] {
  const offline = new Set(drift?.away);
  const entries = (drift?.unknown ?? []).filter(({ host }) => !offline.has(host));
  return [...Map.groupBy(entries, ({ use, why }) => `${use} ${why}`).values()].flatMap((same) =>
    same.slice(0, 1).map(({ use, why }) => ({ use, why, hosts: summariseHosts(same.map(({ host }) => host)) })),
  );
}
