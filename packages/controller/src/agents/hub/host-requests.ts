import type { Answer, Ask, SealedSecret, Sha256, ToAgentOf } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { HostPlanRequest, Planned } from '../../contract/hub.ts';
import { waitForAbandonedWork } from './abandoned-work.ts';
import { asksFor, isKnownAt, planFor, TOO_OLD } from './agent-compatibility.ts';
import { collectPlan } from './collect-plan.ts';
import { sendCatalogInline } from './inline-catalog.ts';
import type { Link } from './link.ts';
import type { HubOptions } from './options.ts';
import type { Requests } from './requests.ts';

/** Added to the timeouts of the queries themselves. */
const QUESTION_MS = 15_000;
/** Timeout between the parts of a plan. A host may be waiting for the dpkg lock or reading many large files. */
const PLAN_PART_MS = 180_000;
/** Agents stop a simulation after 15 minutes. */
const SIMULATED_MS = 960_000;
/** Longer than an agent waits for its worker. */
const EXCHANGE_MS = 40_000;

export type Exchange = Omit<ToAgentOf<'exchange'>, 'type' | 'id'>;

/** Sends queries and plan requests over a connection, and collects the responses. */
export class HostRequests {
  readonly #requests: Requests;
  readonly #options: HubOptions;

  constructor(requests: Requests, options: HubOptions) {
    this.#requests = requests;
    this.#options = options;
  }

  async question(
    link: Link,
    asks: readonly Ask[],
    sealed: readonly SealedSecret[],
    withinMs?: number,
  ): Promise<readonly Answer[]> {
    if (asks.length === 0) return [];
    const supported = asks.filter((ask) => isKnownAt(link.revision, ask));
    if (supported.length < asks.length) {
      const answers = [...(await this.question(link, supported, sealed, withinMs))];
      return asks.map((ask) => (isKnownAt(link.revision, ask) ? (answers.shift() as Answer) : TOO_OLD));
    }
    if (withinMs === undefined) await this.#waitUntilReady(link);
    const deadlineMs =
      withinMs ?? asks.reduce((sum, ask) => sum + ('timeoutMs' in ask ? ask.timeoutMs : 0), QUESTION_MS);
    const send = (id: string) => link.send({ type: 'question', id, asks: asksFor(link, asks), sealed: [...sealed] });
    return this.#requests.ask<readonly Answer[]>(link, deadlineMs, send, (answer) =>
      answer.type === 'answers' && answer.answers.length === asks.length ? { done: answer.answers } : 'unfit',
    );
  }

  async plan(link: Link, planRequest: HostPlanRequest): Promise<Planned> {
    const request = planFor(link, planRequest);
    await this.give(link, planRequest.catalog);
    await this.#waitUntilReady(link);
    const send = (id: string) => link.send({ type: 'plan', id, ...request });
    return this.#requests.ask<Planned>(link, planRequest.simulate ? SIMULATED_MS : PLAN_PART_MS, send, collectPlan());
  }

  exchange(link: Link, message: Exchange): Promise<string> {
    const send = (id: string) => link.send({ type: 'exchange', id, ...message });
    return this.#requests.ask<string>(link, EXCHANGE_MS, send, (answer) =>
      answer.type === 'exchanged' ? { done: answer.body } : 'unfit',
    );
  }

  /** Sends a small catalog ahead of the work that refers to it. */
  async give(link: Link, catalog: Sha256): Promise<void> {
    const { smallCatalog } = this.#options;
    if (smallCatalog !== undefined) await sendCatalogInline(link, catalog, smallCatalog);
  }

  async #waitUntilReady(link: Link): Promise<void> {
    await waitForAbandonedWork(this.#options.database, link);
    if (!link.isOpen) throw new ControllerError('unreachable', `${link.host} disconnected before responding`);
  }
}
