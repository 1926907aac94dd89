import type { Answer, Ask, SealedSecret, Sha256 } from '@rolecall/protocol';
import type { Planned, PlanWanted } from '../contract/hub.ts';
import { asksFor, isKnownAt, planFor, TOO_OLD } from './asks-for.ts';
import { collectPlan } from './collect-plan.ts';
import { giveCatalog, type SmallCatalog } from './give-catalog.ts';
import type { Link } from './link.ts';
import type { Requests } from './requests.ts';

/** Added to the timeouts of the questions themselves. */
const QUESTION_MS = 15_000;
/** Between the parts of a plan: a host may wait for dpkg's lock or read many large files. */
const PLAN_PART_MS = 180_000;
/** Agents stop a simulation after 15 minutes. */
const SIMULATED_MS = 960_000;

/** Sends questions and plan requests over a link, and collects the answers. */
export class HostRequests {
  readonly #requests: Requests;
  readonly #smallCatalog: SmallCatalog | undefined;

  constructor(requests: Requests, smallCatalog: SmallCatalog | undefined) {
    this.#requests = requests;
    this.#smallCatalog = smallCatalog;
  }

  async question(
    link: Link,
    asks: readonly Ask[],
    sealed: readonly SealedSecret[],
    withinMs?: number,
  ): Promise<readonly Answer[]> {
    if (asks.length === 0) return [];
    const known = asks.filter((ask) => isKnownAt(link.revision, ask));
    if (known.length < asks.length) {
      const answers = [...(await this.question(link, known, sealed, withinMs))];
      return asks.map((ask) => (isKnownAt(link.revision, ask) ? (answers.shift() as Answer) : TOO_OLD));
    }
    const allowed = withinMs ?? asks.reduce((sum, ask) => sum + ('timeoutMs' in ask ? ask.timeoutMs : 0), QUESTION_MS);
    const send = (id: string) => link.send({ type: 'question', id, asks: asksFor(link, asks), sealed: [...sealed] });
    return this.#requests.ask<readonly Answer[]>(link, allowed, send, (answer) =>
      answer.type === 'answers' && answer.answers.length === asks.length ? { done: answer.answers } : 'unfit',
    );
  }

  async plan(link: Link, wanted: PlanWanted): Promise<Planned> {
    const request = planFor(link, wanted);
    this.give(link, wanted.catalog);
    const send = (id: string) => link.send({ type: 'plan', id, ...request });
    return this.#requests.ask<Planned>(link, wanted.simulate ? SIMULATED_MS : PLAN_PART_MS, send, collectPlan());
  }

  /** Sends a small catalog ahead of the work that names it. */
  give(link: Link, catalog: Sha256): void {
    const smallCatalog = this.#smallCatalog;
    if (smallCatalog !== undefined) giveCatalog(link, catalog, smallCatalog);
  }
}
