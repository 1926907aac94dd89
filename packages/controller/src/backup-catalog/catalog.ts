import type { BackupList } from '@rolecall/protocol/api/backups';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Handlers } from '../contract/handler.ts';
import type { Services } from '../contract/services.ts';
import type { PlanDeps } from '../plan/deps.ts';
import { mapWithConcurrency } from '../plan/map-with-concurrency.ts';
import type { Reach } from '../query/reach.ts';
import { drillsOfUse } from '../store/content/drills.ts';
import { RepositoryReader } from './read-repository.ts';
import { type Listing, listings, locationOf, saveIfPossible } from './records.ts';
import { repositoryRows } from './repository-rows.ts';
import { type StatefulUse, StatefulUses } from './stateful-uses.ts';
import { emptyListing, updateListing } from './update-listing.ts';

interface ListOptions {
  readonly cached?: boolean | undefined;
  /** Keeps a limited operator's unapplied site from changing what others see. */
  readonly readOnly?: boolean;
  readonly reach?: Reach | undefined;
}

const covers = (reach: Reach | undefined, hosts: readonly string[]): boolean =>
  reach === undefined || (hosts.length > 0 && hosts.every((host) => reach.has(host)));

function select(uses: readonly StatefulUse[], name: string | undefined, hint: string): readonly StatefulUse[] {
  const selected = uses.filter(({ use }) => use === (name ?? use));
  if (name === undefined || selected.length > 0) return selected;
  throw new ControllerError('not_found', `no stateful use is named ${name}`, { hint });
}

/** Lists the backups of all uses, wherever they are stored. */
export class BackupCatalog {
  readonly uses: StatefulUses;
  readonly #services: Services;
  readonly #reader: RepositoryReader;
  readonly #now: () => number;

  constructor(planning: PlanDeps, now: () => number) {
    this.uses = new StatefulUses(planning);
    this.#services = planning.services;
    this.#reader = new RepositoryReader(planning.services);
    this.#now = now;
  }

  readonly handlers: Handlers<'backups.list' | 'backups.ofSite'> = {
    'backups.list': async ({ site, use, cached }, { reach }) => {
      const uses = (await this.uses.applied()).filter(
        (one) => one.site === (site ?? one.site) && covers(reach, one.hosts),
      );
      return this.list(select(uses, use, 'if its site is not applied, add: --site site.ts'), { cached, reach });
    },
    'backups.ofSite': async ({ bundle, use }, caller) => {
      const uses = select(await this.uses.inSite(bundle, caller), use, 'check its name in the site');
      return this.list(uses, { reach: caller.reach, readOnly: uses.some(({ isLimited }) => isLimited) });
    },
  };

  async list(uses: readonly StatefulUse[], options: ListOptions = {}): Promise<BackupList> {
    const lists = await mapWithConcurrency(uses, (use) => this.#listUse(use, options));
    return {
      backups: lists.flatMap(({ backups }) => backups).sort((a, b) => b.started - a.started),
      uses: lists.flatMap((list) => list.uses),
    };
  }

  async #listUse(stateful: StatefulUse, options: ListOptions): Promise<BackupList> {
    const { site, use, settings } = stateful;
    const listing = settings?.repository && (await this.#listingOf(stateful, options));
    const rows = listing ? repositoryRows(listing, await drillsOfUse(this.#services.database, site, use)) : [];
    const message = stateful.error ?? listing?.error;
    const problems = message === undefined ? [] : [{ kind: listing?.listed ? 'stale' : 'unknown', message } as const];
    const status = {
      location: locationOf(settings),
      schedule: settings?.schedule || null,
      listed: listing?.listed ?? null,
    };
    return { backups: rows.map((row) => ({ site, use, ...row })), uses: [{ site, use, ...status, problems }] };
  }

  async #listingOf(use: StatefulUse, { cached, readOnly, reach }: ListOptions): Promise<Listing> {
    const { database } = this.#services;
    const empty = emptyListing(use);
    const stored = await listings.get(database, empty.name);
    const isHidden = stored !== undefined && !covers(reach, stored.hosts);
    const previous = stored === undefined || isHidden ? empty : stored;
    if (cached) return previous;
    const listing = await updateListing(this.#services, this.#reader, use, previous, this.#now());
    // A read that started later may have finished first.
    const checked = (await listings.get(database, empty.name))?.checked ?? 0;
    const isOvertaken = checked !== previous.checked && checked > listing.checked;
    if (!readOnly && !isHidden && !isOvertaken) await saveIfPossible(this.#services, listings.put(listing));
    return listing;
  }
}
