import { commitBatched, type StoreWrite } from './commit.ts';
import type { Database } from './database.ts';

/** A sender that gets this far ahead of the database is disconnected, and resends later. */
const MAX_WAITING_JOBS = 20_000;
const MAX_JOBS_PER_COMMIT = 200;

/** Returns the writes for a message, or throws to reject it. It runs just before they are queued. */
export type Decide = () => readonly StoreWrite[];

/** A message to store. */
export interface Job<Sender> {
  readonly sender: Sender;
  /**
   * `agent` for an agent's message, `controller` for a record about its connection. The latter is stored even after one
   * of the sender's jobs was rejected.
   */
  readonly from: 'agent' | 'controller';
  /** Reads what the decision needs. The jobs of the host's earlier senders are stored by then, but not this sender's. */
  readonly load: () => Decide | Promise<Decide>;
}

/** Callbacks for writes that were not stored. The sender's later jobs are dropped as if they had never arrived. */
export interface IntakeFailureHandlers<Sender> {
  readonly refused: (sender: Sender, error: unknown) => void;
  /** The commit failed, for example because the disk is full. */
  readonly failed: (sender: Sender, error: unknown) => void;
}

/** Stores each host's messages in order. A host has one commit in progress at a time, and hosts share transactions. */
export class Intake<Sender extends { readonly host: string }> {
  readonly #database: Database;
  readonly #handlers: IntakeFailureHandlers<Sender>;
  readonly #queues = new Map<string, { readonly jobs: Job<Sender>[]; readonly drained: Promise<void> }>();
  readonly #rejected = new WeakSet<Sender>();

  constructor(database: Database, handlers: IntakeFailureHandlers<Sender>) {
    this.#database = database;
    this.#handlers = handlers;
  }

  add(job: Job<Sender>): void {
    const { host } = job.sender;
    const queue = this.#queues.get(host);
    if (queue === undefined) {
      const jobs = [job];
      // Messages that arrived in the same packet join the first commit.
      this.#queues.set(host, { jobs, drained: Promise.resolve().then(() => this.#drain(host, jobs)) });
    } else if (queue.jobs.length < MAX_WAITING_JOBS || job.from === 'controller') queue.jobs.push(job);
    else this.#reject(job.sender, 'failed', new Error('too many messages are waiting for the database'));
  }

  /** Resolves when no job is waiting. */
  async flush(): Promise<void> {
    while (this.#queues.size > 0) await Promise.all([...this.#queues.values()].map(({ drained }) => drained));
  }

  async #drain(host: string, jobs: Job<Sender>[]): Promise<void> {
    for (let first = jobs[0]; first !== undefined; first = jobs[0]) {
      const { sender, from } = first;
      const end = jobs.findIndex((job, i) => i === MAX_JOBS_PER_COMMIT || job.sender !== sender || job.from !== from);
      const batch = jobs.splice(0, end === -1 ? jobs.length : end);
      if (from === 'controller' || !this.#rejected.has(sender)) await this.#store(sender, batch);
    }
    this.#queues.delete(host);
  }

  async #store(sender: Sender, jobs: readonly Job<Sender>[]): Promise<void> {
    const writes: StoreWrite[] = [];
    let refusal: { readonly error: unknown } | undefined;
    try {
      for (const loaded of await Promise.allSettled(jobs.map(async ({ load }) => load()))) {
        if (loaded.status === 'rejected') throw loaded.reason;
        writes.push(...loaded.value());
      }
    } catch (error) {
      refusal = { error };
    }
    try {
      await commitBatched(this.#database, ...writes);
    } catch (error) {
      this.#reject(sender, 'failed', error);
    }
    if (refusal !== undefined) this.#reject(sender, 'refused', refusal.error);
  }

  #reject(sender: Sender, how: keyof IntakeFailureHandlers<Sender>, error: unknown): void {
    this.#rejected.add(sender);
    this.#handlers[how](sender, error);
  }
}
