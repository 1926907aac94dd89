import { randomUUID } from 'node:crypto';
import type { Logger } from 'pino';
import { repeat } from '../../repeat.ts';
import { commit, commitBatched, type StoreWrite } from '../../store/commit.ts';
import type { Database } from '../../store/database.ts';
import { Records } from '../../store/records.ts';
import type { Notice, Notify } from './notify.ts';

const POLL_MS = 1_000;
const FIRST_RETRY_MS = 5_000;
const MAX_RETRY_MS = 900_000;
const GIVE_UP_MS = 86_400_000;
/** Per destination. One drift check can produce a notice for each role on each host. */
const MAX_QUEUED = 50_000;
const MAX_QUEUED_IN_OUTAGE = 1_000;

/** A notice that has not reached its destination yet. Times are in epoch milliseconds. */
export interface Pending {
  /** Unique, and ordered by time. */
  readonly name: string;
  readonly notice: Notice;
  readonly at: number;
  readonly attempts: number;
  readonly retryAt: number;
}

export interface Destination {
  readonly name: string;
  /** All events if omitted. */
  readonly events?: readonly Notice['event'][] | undefined;
  readonly retries: boolean;
  send(pending: Pending, signal: AbortSignal): Promise<void>;
}

const queueOf = ({ name }: Destination): Records<Pending> => new Records(`outbox/${name}`);

/** Keeps notices in the store until they are delivered. After a crash, one may be delivered twice. */
export class Outbox {
  readonly #database: Database;
  readonly #destinations: readonly Destination[];
  readonly #log: Pick<Logger, 'error'>;
  #sequence = 0;

  constructor(database: Database, destinations: readonly Destination[], log: Pick<Logger, 'error'>) {
    this.#database = database;
    this.#destinations = destinations;
    this.#log = log;
  }

  /** Returns the writes that queue a notice. Commit them with the state that it reports, so that it is queued once. */
  writesFor(notice: Notice): readonly StoreWrite[] {
    const at = Date.now();
    const name = `${at}${String(this.#sequence++).padStart(9, '0')}${randomUUID().slice(0, 8)}`;
    return this.#destinations
      .filter(({ events }) => events?.includes(notice.event) ?? true)
      .map((destination) => queueOf(destination).put({ name, notice, at, attempts: 0, retryAt: 0 }));
  }

  readonly notify: Notify = (notice) => {
    const writes = this.writesFor(notice);
    if (writes.length === 0) return;
    commitBatched(this.#database, ...writes).catch((err: unknown) =>
      this.#log.error({ err, notice }, 'Could not queue a notification'),
    );
  };

  /** Delivers in the background, to each destination independently. Returns a function that stops it. */
  start(): () => Promise<void> {
    const onError = (err: unknown) => this.#log.error({ err }, 'Could not process the notification queue');
    const stops = this.#destinations.map((destination) =>
      repeat(POLL_MS, (signal) => this.deliver(destination, Date.now(), signal), onError),
    );
    return async () => void (await Promise.all(stops.map((stop) => stop())));
  }

  /** Returns the queue with drift last, so that it cannot crowd out failures. Drops everything beyond `max`. */
  async #trim(destination: Destination, max: number): Promise<readonly Pending[]> {
    const queue = queueOf(destination);
    const rank = ({ notice }: Pending): number => Number(notice.event.startsWith('drift'));
    const all = (await queue.list(this.#database)).sort((a, b) => rank(a) - rank(b));
    const excess = all.splice(max);
    if (excess.length > 0)
      this.#log.error(`Dropped ${excess.length} notifications for ${destination.name}: the queue is full`);
    await Promise.all(excess.map(({ name }) => commit(this.#database, queue.drop(name))));
    return all;
  }

  /** Sends the notices that are due, up to the first failure. */
  async deliver(destination: Destination, now: number, signal: AbortSignal): Promise<void> {
    const queue = queueOf(destination);
    const all = await this.#trim(destination, MAX_QUEUED);
    for (const pending of all.filter(({ retryAt }) => retryAt <= now)) {
      const { name, notice, at, attempts } = pending;
      try {
        await destination.send(pending, signal);
      } catch (err) {
        signal.throwIfAborted();
        const retries = destination.retries && now - at < GIVE_UP_MS;
        this.#log.error({ err, notice, retries }, `could not send a notification with ${destination.name}`);
        const retryAt = now + Math.min(MAX_RETRY_MS, FIRST_RETRY_MS * 2 ** attempts);
        await commit(
          this.#database,
          retries ? queue.put({ ...pending, attempts: attempts + 1, retryAt }) : queue.drop(name),
        );
        await this.#trim(destination, MAX_QUEUED_IN_OUTAGE);
        return;
      }
      await commit(this.#database, queue.drop(name));
    }
  }
}
