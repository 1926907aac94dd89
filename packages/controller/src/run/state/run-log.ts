import type { RunEvent, RunId, StoredEvent } from '@rolecall/protocol';
import { commit, commitBatched, type StoreWrite } from '../../store/commit.ts';
import type { Database } from '../../store/database.ts';
import { appendEvents, copyEvents, eventsOf } from '../../store/runs.ts';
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
    const page = eventsOf(database, run, seq, PAGE);
    yield* page;
    if (page.length < PAGE) return;
    seq = page.at(-1)?.seq ?? seq;
  }
}

/** A run's state as of a sequence number. */
interface Reading {
  readonly state: RunState;
  readonly seq: number;
}

/**
 * The event log of one run. The store is the source of truth, and the state is a fold over its committed events. Inside
 * a transaction, the state also includes uncommitted events, each read only once. A rollback discards them.
 */
export class RunLog {
  readonly run: RunId;
  readonly changed = new Signal();
  readonly #database: Database;
  #committed: Reading = { state: emptyState, seq: 0 };
  /** Whether a catch-up is scheduled for the end of the current transaction. */
  #isCatchUpPending = false;
  /** The state including uncommitted events. Valid until the next rollback. */
  #latest: Reading & { readonly undone: number };

  constructor(database: Database, run: RunId) {
    this.#database = database;
    this.run = run;
    this.#latest = { ...this.#committed, undone: database.undone };
    this.catchUp();
  }

  get state(): RunState {
    return (this.#database.inTransaction ? this.#readNewEvents() : this.#committed).state;
  }

  append(body: RunEvent): void {
    this.appendAll([body]);
  }

  /** Appends events atomically. The changes in `also` are written first, in the same commit. */
  appendAll(bodies: readonly RunEvent[], ...also: readonly StoreWrite[]): void {
    commit(this.#database, ...also, appendEvents(this.run, bodies));
    this.catchUp();
  }

  /** Copies the plan's events and then appends `bodies`, so that an apply's log is self-contained. */
  appendPlan(plan: RunId, bodies: readonly RunEvent[], ...also: readonly StoreWrite[]): void {
    this.appendAll(
      bodies,
      ...also,
      copyEvents({ from: plan, to: this.run }, ['decided', 'graph', 'noted', 'planned', 'rollout']),
    );
  }

  /** Like `appendAll`, but batched into a group commit. Use it for events from many hosts. */
  async appendTogether(bodies: readonly RunEvent[], ...also: readonly StoreWrite[]): Promise<void> {
    await commitBatched(this.#database, ...also, appendEvents(this.run, bodies));
    this.catchUp();
  }

  /**
   * Reads newly committed events, including those from other writers, and wakes waiters. Inside a transaction, this is
   * deferred until it ends.
   */
  catchUp(): void {
    if (this.#database.inTransaction) {
      if (!this.#isCatchUpPending) queueMicrotask(() => this.catchUp());
      this.#isCatchUpPending = true;
      return;
    }
    this.#isCatchUpPending = false;
    const { seq } = this.#committed;
    this.#committed = this.#readNewEvents();
    if (this.#committed.seq > seq) this.changed.raise();
  }

  /** Yields the events after sequence number `after`. With `follow`, continues until the run has finished. */
  async *events(after: number, follow: boolean, abort: AbortSignal): AsyncIterable<StoredEvent> {
    let seq = after;
    for (;;) {
      const seen = this.changed.count;
      // Check this before reading, so that a slow consumer still gets the events that arrive meanwhile.
      const isFinished = this.#committed.state.finished !== null;
      for await (const event of storedEvents(this.#database, this.run, seq, abort)) {
        yield event;
        seq = event.seq;
      }
      if (!follow || isFinished || abort.aborted) return;
      await this.changed.after(seen, undefined, abort);
    }
  }

  #readNewEvents(): Reading {
    const { undone } = this.#database;
    const { state, seq } = this.#latest.undone === undone ? this.#latest : this.#committed;
    const events = eventsOf(this.#database, this.run, seq);
    this.#latest = { state: events.reduce<RunState>(reduce, state), seq: events.at(-1)?.seq ?? seq, undone };
    return this.#latest;
  }
}
