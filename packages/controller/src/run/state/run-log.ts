import type { RunEvent, RunId, StoredEvent } from '@rolecall/protocol';
import { commit, commitBatched, type StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { appendEvents, copyEvents, eventsOf } from '../../store/runs/runs.ts';
import { nextTurn } from '../../time-slicing.ts';
import { Signal } from './signal.ts';
import { emptyState, type RunState, reduce } from './state.ts';

/** Run events, and the store changes to commit with them. */
export interface Written {
  readonly events: readonly RunEvent[];
  readonly changes: readonly StoreWrite[];
}

/** Events per page. Paging keeps a long run from blocking the event loop. */
const PAGE = 1_000;

/** Yields a run's stored events after sequence number `after`. */
export async function* storedEvents(
  database: Database,
  run: RunId,
  after: number,
  abort: AbortSignal,
): AsyncIterable<StoredEvent> {
  for (let seq = after; !abort.aborted; await nextTurn()) {
    const page = await eventsOf(database, run, seq, PAGE);
    yield* page;
    if (page.length < PAGE) return;
    seq = page.at(-1)?.seq ?? seq;
  }
}

/** Events that are waiting to be committed, with the states that they are expected to connect. */
interface Staged {
  readonly bodies: readonly RunEvent[];
  before: RunState;
  after: RunState;
}

const fold = (state: RunState, bodies: readonly RunEvent[]): RunState =>
  bodies.reduce((run, body) => reduce(run, { body }), state);

/** The event log of one run. Its state is a fold over the committed events, and is kept in memory. */
export class RunLog {
  readonly run: RunId;
  readonly changed = new Signal();
  readonly #database: Database;
  readonly #staged = new Set<Staged>();
  #state = emptyState;
  /** The sequence number of the last event in `#state`. */
  #seq = 0;
  /** The highest sequence number that is known to be committed. It is ahead if another writer has added events. */
  #storedSeq = 0;
  /** Undefined if it must be computed again, because a commit had another result than expected. */
  #expected: RunState | undefined;

  private constructor(database: Database, run: RunId) {
    this.#database = database;
    this.run = run;
  }

  static async open(database: Database, run: RunId): Promise<RunLog> {
    const log = new RunLog(database, run);
    await log.catchUp();
    return log;
  }

  get state(): RunState {
    return this.#state;
  }

  /** The state after all queued events. Use it only to decide what else to queue, because their commits may fail. */
  get expectedState(): RunState {
    this.#expected ??= [...this.#staged].reduce((before, staged) => {
      staged.before = before;
      staged.after = fold(before, staged.bodies);
      return staged.after;
    }, this.#state);
    return this.#expected;
  }

  /** Returns the write that appends events. The caller must commit it at once. */
  stage(bodies: readonly RunEvent[]): StoreWrite<number | undefined> {
    const before = this.expectedState;
    const staged = { bodies, before, after: fold(before, bodies) };
    this.#staged.add(staged);
    this.#expected = staged.after;
    return {
      ...appendEvents(this.run, bodies),
      onSettled: (outcome) => this.#settle(staged, outcome.status === 'fulfilled' ? outcome.value : undefined),
    };
  }

  append(body: RunEvent): Promise<void> {
    return this.appendAll([body]);
  }

  /** Appends events atomically. The changes in `also` are written first, in the same commit. */
  async appendAll(bodies: readonly RunEvent[], ...also: readonly StoreWrite[]): Promise<void> {
    await commit(this.#database, ...also, this.stage(bodies));
    if (this.#seq < this.#storedSeq) await this.catchUp();
  }

  /** Copies the plan's events and then appends `bodies`, so that an apply's log is self-contained. */
  async appendPlan(plan: RunId, bodies: readonly RunEvent[], ...also: readonly StoreWrite[]): Promise<void> {
    const copy = copyEvents({ from: plan, to: this.run }, [
      'decided',
      'graph',
      'interrupts',
      'noted',
      'planned',
      'rollout',
    ]);
    await commit(this.#database, ...also, copy, appendEvents(this.run, bodies));
    await this.catchUp();
  }

  /** Like `appendAll`, but batched into a group commit. Use it for events from many hosts. */
  async appendTogether(bodies: readonly RunEvent[], ...also: readonly StoreWrite[]): Promise<void> {
    await commitBatched(this.#database, ...also, this.stage(bodies));
    if (this.#seq < this.#storedSeq) await this.catchUp();
  }

  /** Reads new events and wakes waiters. Call it after committing events without this log. */
  async catchUp(): Promise<void> {
    for (let isBehind = true; isBehind;) {
      const known = this.#storedSeq;
      const page = await eventsOf(this.#database, this.run, this.#seq, PAGE);
      const unseen = page.filter(({ seq }) => seq > this.#seq);
      const last = unseen.at(-1);
      if (last !== undefined) {
        this.#expected = undefined;
        this.#advance(unseen.reduce<RunState>(reduce, this.#state), last.seq);
      }
      isBehind = page.length === PAGE || this.#storedSeq > Math.max(known, this.#seq);
    }
  }

  /** Yields the events after sequence number `after`. With `follow`, continues until the run has finished. */
  async *events(after: number, follow: boolean, abort: AbortSignal): AsyncIterable<StoredEvent> {
    let seq = after;
    for (;;) {
      const seen = this.changed.count;
      // Check this before reading, so that a slow consumer still gets the events that arrive meanwhile.
      const isFinished = this.#state.finished !== null;
      for await (const event of storedEvents(this.#database, this.run, seq, abort)) {
        yield event;
        seq = event.seq;
      }
      if (!follow || isFinished || abort.aborted) return;
      await this.changed.after(seen, undefined, abort);
    }
  }

  /** @param seq The sequence number of the last staged event, or undefined if they were not stored. */
  #settle(staged: Staged, seq: number | undefined): void {
    this.#staged.delete(staged);
    this.#storedSeq = Math.max(this.#storedSeq, seq ?? 0);
    const isNext = seq === this.#seq + staged.bodies.length;
    const isAsExpected = isNext && staged.before === this.#state;
    if (!isAsExpected) this.#expected = undefined;
    if (isNext) this.#advance(isAsExpected ? staged.after : fold(this.#state, staged.bodies), seq);
  }

  #advance(state: RunState, seq: number): void {
    this.#state = state;
    this.#seq = seq;
    this.changed.raise();
  }
}
