import type { InstanceId, StoredEvent } from '@rolecall/protocol';
import { emptyRun, follow, type InstanceView, type RunView } from '@rolecall/protocol/run-view';

interface Moment {
  readonly seq: number;
  readonly run: RunView;
}

/** Minimum number of events between checkpoints. */
const MIN_CHECKPOINT_INTERVAL = 1_000;

const PLAN_EVENTS: ReadonlySet<string> = new Set(['decided', 'graph', 'planned', 'interrupts', 'rollout', 'finished']);

/**
 * Stores a run's events and reconstructs its state after any of them. Periodic checkpoints keep seeking fast, and are
 * spaced further apart for larger runs.
 */
export class RunHistory {
  readonly events: StoredEvent[] = [];
  /** State after the latest event. */
  now: RunView = emptyRun();
  /** Sequence number of the first failure. */
  failed: number | undefined;
  /** Sequence number of the latest event that can change the summary of the plan. */
  lastPlanned = 0;
  readonly #checkpoints: Moment[] = [{ seq: 0, run: emptyRun() }];
  /** The last state requested, since the next request is often one step away. */
  #cursor: Moment = { seq: 0, run: emptyRun() };

  /** Sequence number of the latest event. */
  get last(): number {
    return this.events.length;
  }

  /** Appends an event, ignoring duplicates. */
  add(event: StoredEvent): this {
    if (event.seq <= this.last) return this;
    this.events.push(event);
    this.now = follow(this.now, event);
    if (this.failed === undefined && isFailure(event)) this.failed = event.seq;
    if (PLAN_EVENTS.has(event.body.event)) this.lastPlanned = event.seq;
    const step = Math.max(MIN_CHECKPOINT_INTERVAL, this.now.instances.size * 2);
    if (this.last - (this.#checkpoints.at(-1)?.seq ?? 0) >= step)
      this.#checkpoints.push({ seq: this.last, run: copyOf(this.now) });
    return this;
  }

  /** Returns the state after event `seq`. The result is valid only until the next call. */
  at(seq: number): RunView {
    if (seq >= this.last) return this.now;
    const checkpoint = this.#checkpoints.findLast((moment) => moment.seq <= seq);
    const isNear = this.#cursor.seq <= seq && this.#cursor.seq >= (checkpoint?.seq ?? 0);
    let { seq: reached, run } =
      isNear || checkpoint === undefined ? this.#cursor : { seq: checkpoint.seq, run: copyOf(checkpoint.run) };
    for (; reached < seq; reached++) run = follow(run, this.events[reached] as StoredEvent);
    this.#cursor = { seq, run };
    return run;
  }
}

const isFailure = ({ body }: StoredEvent): boolean =>
  (body.event === 'ended' && ['failed', 'unknown', 'unreachable'].includes(body.outcome)) ||
  (body.event === 'reported' && body.report.report === 'resource' && body.report.outcome === 'failed');

/** Copies the state for a checkpoint, because `follow` mutates its argument. */
function copyOf(run: RunView): RunView {
  const instances = new Map<InstanceId, InstanceView>();
  for (const [id, view] of run.instances)
    instances.set(id, view.done.length === 0 ? { ...view, done: [] } : { ...view, done: [...view.done] });
  return { ...run, instances };
}
