import type { Output, RunEventOf, RunId, RunRow } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import type { Hub } from '../../contract/hub.ts';
import { appliedSince } from '../../store/applied/applied.ts';
import type { Database } from '../../store/core/database.ts';
import { applyOf, createdOf, endedRuns, findRun } from '../../store/runs/runs.ts';
import { summariseHosts } from './host-summary.ts';
import { type ReadPlan, readPlan } from './read-plan.ts';

/** Number of plans cached. They are expensive to read and never change. */
const CACHE_SIZE = 8;
/** Page limits: the number of distinct changes, and their total size. */
const MAX_CHANGES = 200;
const MAX_CHARACTERS = 1_000_000;
/** Number of later plans searched for one with different results. */
const MAX_LATER_PLANS = 20;

/** Summarises plans for the operators who review them. */
export class Plans {
  readonly #database: Database;
  readonly #hub: Pick<Hub, 'isLinked'>;
  readonly #cache = new Map<RunId, Promise<ReadPlan>>();

  constructor(database: Database, hub: Pick<Hub, 'isLinked'>) {
    this.#database = database;
    this.#hub = hub;
  }

  /**
   * Reads a finished plan.
   * @throws ControllerError `no_plan`
   */
  async read(plan: RunId): Promise<ReadPlan> {
    const row = await this.#rowOf(plan);
    if (row.finished === null) throw new ControllerError('no_plan', `plan ${plan} has not finished yet`);
    const known = this.#cache.get(plan) ?? readPlan(this.#database, plan);
    // Move the entry to the end, so that the least recently used one is evicted.
    this.#cache.delete(plan);
    this.#cache.set(plan, known);
    known.catch(() => this.#cache.delete(plan));
    for (const [oldest] of this.#cache) if (this.#cache.size > CACHE_SIZE) this.#cache.delete(oldest);
    return known;
  }

  async show(plan: RunId, from: number): Promise<Output<'plans.show'>> {
    const row = await this.#rowOf(plan);
    const { intent, limit } = await this.#createdOf(plan);
    const head = { plan: row, intent, limit };
    if (row.finished === null) {
      const [hosts, away] = [summariseHosts([]), summariseHosts([])];
      return {
        ...head,
        digest: null,
        fault: null,
        hosts,
        all: 0,
        away,
        disturbed: [],
        notes: [],
        total: 0,
        changes: [],
        run: null,
      };
    }
    const { instances: _, outcome: __, changes, ...read } = await this.read(plan);
    const run = await applyOf(this.#database, row);
    return {
      ...head,
      ...read,
      disturbed: [...read.disturbed],
      total: changes.length,
      changes: pageOf(changes, from),
      run,
    };
  }

  /** Returns a known reason why the plan is outdated, or null. Does not query hosts. */
  async moved(plan: RunId): Promise<string | null> {
    const { site, started, finished } = await this.#rowOf(plan);
    if (finished === null) return null;
    const { instances } = await this.read(plan);
    for (const { host, outcome } of instances.values()) {
      const isOffline = !this.#hub.isLinked(host);
      if (outcome === 'unreachable' && !isOffline) return `${host} was offline and has reconnected`;
      if (isOkOrChanged(outcome) && isOffline) return `${host} is now offline`;
    }
    for (const { instance, catalog, run, operator } of await appliedSince(this.#database, site, started)) {
      const before = instances.get(instance);
      if (before !== undefined && (before.outcome === 'changed' || before.catalog !== catalog))
        return `${operator} has since applied ${instance} in run ${run}`;
    }
    return this.#differsFromLaterPlan(plan, instances, { site, started });
  }

  /** Checks whether the same plan was made again later with different results. */
  async #differsFromLaterPlan(
    plan: RunId,
    instances: ReadPlan['instances'],
    { site, started }: Pick<RunRow, 'site' | 'started'>,
  ): Promise<string | null> {
    const key = requestKey(await this.#createdOf(plan));
    const later = await endedRuns(this.#database, { site, mode: 'plan', since: started, most: MAX_LATER_PLANS });
    const again = later.find(
      ({ run, created, outcome }) => run !== plan && outcome !== 'failed' && requestKey(created) === key,
    );
    if (again === undefined) return null;
    const now = (await this.read(again.run)).instances;
    for (const [instance, { said }] of instances)
      if (said !== now.get(instance)?.said) return `plan ${again.run} found that ${instance} has changed`;
    return null;
  }

  async #rowOf(plan: RunId): Promise<RunRow> {
    const row = await findRun(this.#database, plan);
    if (row?.mode === 'plan') return { ...row };
    throw new ControllerError('no_plan', `plan ${plan} not found`, { hint: 'list runs with: controller runs' });
  }

  async #createdOf(plan: RunId): Promise<RunEventOf<'created'>> {
    const created = await createdOf(this.#database, plan);
    if (created === undefined) throw new ControllerError('no_plan', `plan ${plan} not found`);
    return created;
  }
}

/** Returns a key for what was planned, ignoring who planned it. */
const requestKey = ({ run: _, operator: __, scopes: ___, ...request }: RunEventOf<'created'>): string =>
  canonical(request);

/** Returns as many changes as fit in one response, and at least one. */
function pageOf(changes: ReadPlan['changes'], from: number): ReadPlan['changes'] {
  let remaining = MAX_CHARACTERS;
  const page = changes.slice(from, from + MAX_CHANGES);
  const end = page.findIndex((change) => {
    remaining -= JSON.stringify(change).length;
    return remaining < 0;
  });
  return end < 0 ? page : page.slice(0, Math.max(1, end));
}
