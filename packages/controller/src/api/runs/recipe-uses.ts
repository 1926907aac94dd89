import type { HostName, RunbookRow, Sha256, UseName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { PlanDeps } from '../../plan/deps.ts';
import type { Reach } from '../../query/reach.ts';
import { appliedStates, newestFirst, sitesOnHosts } from '../../store/applied/applied-state.ts';
import { summariseHosts } from '../sites/host-summary.ts';

const MAX_CACHED_BUNDLES = 1_000;

type RecipesByUse = ReadonlyMap<UseName, readonly string[] | undefined>;

interface RecipeUse {
  readonly site: string;
  readonly use: UseName;
  readonly bundle: Sha256;
  readonly hosts: readonly HostName[];
}

/** Finds the applied uses whose role has a certain recipe. */
export class RecipeUses {
  readonly #planning: PlanDeps;
  /** Opening an evaluator for every site on each call would evict the evaluators of running plans. */
  readonly #cache = new Map<Sha256, RecipesByUse>();

  constructor(planning: PlanDeps) {
    this.#planning = planning;
  }

  /** Returns those whose hosts are all within `reach`, sorted by site and name. */
  async find(recipe: 'runbook' | 'backup', reach: Reach | undefined): Promise<readonly RecipeUse[]> {
    const { database } = this.#planning.services;
    const found: RecipeUse[] = [];
    for (const site of await sitesOnHosts(database)) {
      const states = await appliedStates(database, site);
      for (const [use, members] of Map.groupBy(states, ({ instance }) => partsOfInstance(instance).use)) {
        const hosts = members.map(({ instance }) => partsOfInstance(instance).host);
        const bundle = newestFirst(members)[0]?.bundle ?? null;
        if (bundle === null || hosts.some((host) => reach?.has(host) === false)) continue;
        if ((await this.#recipesIn(bundle)).get(use)?.includes(recipe)) found.push({ site, use, bundle, hosts });
      }
    }
    return found;
  }

  async runbooks(reach: Reach | undefined): Promise<RunbookRow[]> {
    const rows: RunbookRow[] = [];
    for (const { site, use, bundle, hosts } of await this.find('runbook', reach)) {
      const row = { site, name: use, hosts: summariseHosts(hosts) };
      try {
        const evaluator = this.#planning.evaluatorOf(bundle);
        rows.push({ ...row, fields: await evaluator.ask({ call: 'form', runbook: use }) });
      } catch (error) {
        if (!(error instanceof ControllerError)) throw error;
        rows.push({ ...row, fields: [], error: error.message });
      }
    }
    return rows;
  }

  async #recipesIn(bundle: Sha256): Promise<RecipesByUse> {
    const known = this.#cache.get(bundle);
    if (known !== undefined) return known;
    const { uses, roles } = await this.#planning.evaluatorOf(bundle).ask({ call: 'site' });
    const recipes = new Map(uses.map(({ use, role }) => [use, roles.find(({ name }) => name === role)?.recipes]));
    if (this.#cache.size >= MAX_CACHED_BUNDLES) this.#cache.clear();
    this.#cache.set(bundle, recipes);
    return recipes;
  }
}
