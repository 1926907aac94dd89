import type { Hold, InstanceId, RunEventOf } from '@rolecall/protocol';
import { backoffMs } from '@rolecall/protocol/backoff';
import { EMPTY_ENVIRONMENT, type Environment } from '../schedule/environment.ts';
import { waitReasons } from '../schedule/gates/gates.ts';
import { RoundIndex } from '../schedule/round-index.ts';
import type { RunState } from '../state/state.ts';

/** How long an instance must be blocked before the reason is logged. */
export const WAIT_REPORT_DELAY_MS = 1_000;
/** Maximum number of reports per instance. The interval between them doubles each time. */
const MAX_PER_INSTANCE = 10;
/** Maximum number of reports per scan and per run. In a large run, most instances wait for the same thing. */
const MAX_PER_SCAN = 20;
const MAX_PER_RUN = 1_000;

interface Waiting {
  readonly gates: string;
  /** The last reported reason, the number of reports so far, and the earliest time for the next one. */
  readonly told: string;
  readonly times: number;
  readonly next: number;
}

/** Reports why instances are waiting: once for each new reason, and only after a short delay. */
export class WaitReporter {
  readonly #momentMs: number;
  readonly #waiting = new Map<InstanceId, Waiting>();
  #lastScan = Number.NEGATIVE_INFINITY;
  #reported = 0;

  constructor(momentMs: number = WAIT_REPORT_DELAY_MS) {
    this.#momentMs = momentMs;
  }

  /** Returns the reports that are due at `now`, in monotonic milliseconds. Scans at most once per `momentMs`. */
  news(run: RunState, now: number, environment: Environment = EMPTY_ENVIRONMENT): readonly RunEventOf<'held'>[] {
    if (now - this.#lastScan < this.#momentMs || this.#reported >= MAX_PER_RUN) return [];
    this.#lastScan = now;
    const index = new RoundIndex(run, environment);
    const news: RunEventOf<'held'>[] = [];
    for (const node of run.instances.values()) {
      if (node.phase !== 'waiting') this.#waiting.delete(node.instance);
      else if (news.length < MAX_PER_SCAN)
        news.push(...this.#reportFor(node.instance, waitReasons(index.placed(node), index), now));
    }
    this.#reported += news.length;
    return news;
  }

  /** Keeps a reason that was recorded elsewhere from being reported again. */
  markReported({ instance, holds }: RunEventOf<'held'>): void {
    this.#waiting.set(instance, { gates: '', told: holds.map(({ reason }) => reason).join(), times: 1, next: 0 });
  }

  #reportFor(instance: InstanceId, holds: readonly Hold[], now: number): readonly RunEventOf<'held'>[] {
    const gates = holds.map(({ gate }) => gate).join();
    const reason = holds.map((hold) => hold.reason).join();
    const before = this.#waiting.get(instance) ?? { gates: '', told: '', times: 0, next: 0 };
    const isNew = gates !== before.gates || gates === '';
    if (isNew || reason === before.told || before.times >= MAX_PER_INSTANCE || now < before.next) {
      this.#waiting.set(instance, { ...before, gates });
      return [];
    }
    const times = before.times + 1;
    this.#waiting.set(instance, { gates, told: reason, times, next: now + backoffMs(times, this.#momentMs, Infinity) });
    return [
      { event: 'held', instance, holds: holds.map((hold) => ({ ...hold, reason: hold.reason.slice(0, 1_024) })) },
    ];
  }
}
