import type { Change, PlanPage, RunEvent } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { summaryOf } from '@rolecall/protocol/plan-summary';
import { emptyRun, follow } from '@rolecall/protocol/run-view';
import { summariseHosts } from './host-summary.ts';

/** A sentence can grow with the number of hosts, if each of them has services of its own. */
const MAX_TEXT_LENGTH = 1_000;

const shortened = (text: string): string =>
  text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text;

/** The summary does not read diffs, and those of a large plan would fill the memory. */
const withoutDiffs = (change: Change): Change => ({
  ...change,
  differences: change.differences.map((it) => (it.how === 'text' ? { ...it, diff: '' } : it)),
});

/** Collects what `summaryOf` needs from a plan's events. */
export class SummaryReader {
  #view = emptyRun();

  take(event: RunEvent): void {
    const body: RunEvent =
      event.event === 'planned' ? { ...event, changes: event.changes.map(withoutDiffs), simulated: null } : event;
    this.#view = follow(this.#view, { seq: 0, at: 0, body });
  }

  end(): NonNullable<PlanPage['summary']> {
    const { services, risks, isHarmless } = summaryOf(this.#view);
    const quoted = this.#view.decided.filter(({ decided }) => decided.planSummary !== undefined);
    const hostsOf = new Map<string, readonly string[]>(quoted.map(({ use, order }) => [use, order]));
    const plain = summaryOf({
      ...this.#view,
      instances: new Map([...this.#view.instances].filter(([id]) => hostsOf.has(partsOfInstance(id).use))),
      decided: quoted.map((event) => ({ ...event, decided: {} })),
    });
    return {
      services: services.map(({ use, text }) => {
        const other = plain.services.find((service) => service.use === use)?.text ?? text;
        const fallback = { text: shortened(other), hosts: summariseHosts(hostsOf.get(use) ?? []) };
        return { use, text: shortened(text), ...(other !== text && { fallback }) };
      }),
      risks: risks.map((risk) => ({ ...risk, text: shortened(risk.text) })),
      isHarmless,
    };
  }
}
