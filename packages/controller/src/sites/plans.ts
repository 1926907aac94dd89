import type { Output, RunEventOf, RunId, RunRow } from '@rolecall/protocol';
import type { Hub } from '../contract/hub.ts';
import { ControllerError } from '../error.ts';
import { canonical } from '../site/canonical.ts';
import { appliedSince } from '../store/applied.ts';
import type { Database } from '../store/database.ts';
import { applyOf, createdOf, endedRuns, findRun } from '../store/runs.ts';
import { type ReadPlan, readPlan } from './read-plan.ts';
import { someHosts } from './some-hosts.ts';

/** Plans are large to read and never change: the last few are kept. */
const KEPT = 8;
/** So many different changes are told at once, and so many characters of them. */
const MOST_CHANGES = 200;
const MOST_CHARACTERS = 1_000_000;
/** So many later plans are looked at for one that found something else. */
const LATER = 20;

/** Plans as somebody reads them who decides about them. */
export class Plans {
  readonly #database: Database;
  readonly #hub: Pick<Hub, 'isLinked'>;
  readonly #read = new Map<RunId, Promise<ReadPlan>>();

  constructor(database: Database, hub: Pick<Hub, 'isLinked'>) {
    this.#database = database;
    this.#hub = hub;
  }

  /** A plan that has finished. @throws ControllerError `no_plan` */
  read(plan: RunId): Promise<ReadPlan> {
    const row = this.#rowOf(plan);
    if (row.finished === null) throw new ControllerError('no_plan', `plan ${plan} has not finished yet`);
    const known = this.#read.get(plan) ?? readPlan(this.#database, plan);
    // The one that was asked for last goes last.
    this.#read.delete(plan);
    this.#read.set(plan, known);
    known.catch(() => this.#read.delete(plan));
    for (const [oldest] of this.#read) if (this.#read.size > KEPT) this.#read.delete(oldest);
    return known;
  }

  async show(plan: RunId, from: number): Promise<Output<'plans.show'>> {
    const row = this.#rowOf(plan);
    const { intent, limit } = this.#createdOf(plan);
    const head = { plan: row, intent, limit };
    if (row.finished === null) {
      const [hosts, away] = [someHosts([]), someHosts([])];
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
    const run = applyOf(this.#database, row);
    return {
      ...head,
      ...read,
      disturbed: [...read.disturbed],
      total: changes.length,
      changes: part(changes, from),
      run,
    };
  }

  /** What is known to be otherwise than when this plan was made; hosts are not asked for it. */
  async moved(plan: RunId): Promise<string | null> {
    const { site, started, finished } = this.#rowOf(plan);
    if (finished === null) return null;
    const { instances } = await this.read(plan);
    for (const { host, outcome } of instances.values()) {
      const isAway = !this.#hub.isLinked(host);
      if (outcome === 'unreachable' && !isAway) return `${host} was away, and is back`;
      if ((outcome === 'ok' || outcome === 'changed') && isAway) return `${host} is away now`;
    }
    for (const { instance, catalog, run, operator } of appliedSince(this.#database, site, started)) {
      const before = instances.get(instance);
      if (before !== undefined && (before.outcome === 'changed' || before.catalog !== catalog))
        return `${operator} has applied ${instance} since, in run ${run}`;
    }
    return this.#foundOtherwise(plan, instances, { site, started });
  }

  /** The same plan was made again since, and found something else. */
  async #foundOtherwise(
    plan: RunId,
    instances: ReadPlan['instances'],
    { site, started }: Pick<RunRow, 'site' | 'started'>,
  ): Promise<string | null> {
    const wanted = wishOf(this.#createdOf(plan));
    const later = endedRuns(this.#database, { site, mode: 'plan', since: started, most: LATER });
    const again = later.find(
      ({ run, created, outcome }) => run !== plan && outcome !== 'failed' && wishOf(created) === wanted,
    );
    if (again === undefined) return null;
    const now = (await this.read(again.run)).instances;
    for (const [instance, { said }] of instances)
      if (said !== now.get(instance)?.said) return `${instance} is not as it was, as plan ${again.run} found`;
    return null;
  }

  #rowOf(plan: RunId): RunRow {
    const row = findRun(this.#database, plan);
    if (row?.mode === 'plan') return { ...row };
    throw new ControllerError('no_plan', `there is no plan ${plan}`, { hint: 'controller runs lists them' });
  }

  #createdOf(plan: RunId): RunEventOf<'created'> {
    const created = createdOf(this.#database, plan);
    if (created === undefined) throw new ControllerError('no_plan', `there is no plan ${plan}`);
    return created;
  }
}

/** What was planned, whoever did it. */
const wishOf = ({ run: _, operator: __, scopes: ___, ...wish }: RunEventOf<'created'>): string => canonical(wish);

/** As many as fit into one answer; one at least. */
function part(changes: ReadPlan['changes'], from: number): ReadPlan['changes'] {
  let left = MOST_CHARACTERS;
  const some = changes.slice(from, from + MOST_CHANGES);
  const end = some.findIndex((change) => {
    left -= JSON.stringify(change).length;
    return left < 0;
  });
  return end < 0 ? some : some.slice(0, Math.max(1, end));
}
