import { randomUUID } from 'node:crypto';
import { backoffMs } from '@rolecall/protocol/backoff';
import type { Logger } from 'pino';
import { repeat } from '../../repeat.ts';
import { commit, commitBatched, type StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { positions, Records, recordKinds } from '../../store/records.ts';
import type { Notice, Notify } from './notify.ts';
import { RepeatFilter } from './repeats.ts';

const QUEUE_PREFIX = 'outbox/';
const POLL_MS = 1_000;
const FIRST_RETRY_MS = 5_000;
const MAX_RETRY_MS = 900_000;
const GIVE_UP_MS = 86_400_000;
/** Per destination. One drift check can produce a notice for each role on each host. */
const MAX_QUEUED = 50_000;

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

/** Thrown by a destination that has asked for a pause. */
export class RetryLater extends Error {
  readonly delayMs: number;

  constructor(message: string, delayMs: number) {
    super(message);
    this.delayMs = delayMs;
  }
}

const isDropReport = ({ notice }: Pending): boolean => notice.event === 'notifications-dropped';

/** The report of dropped notices goes first. Drift goes last, so that it cannot crowd out failures. */
const rankOf = (pending: Pending): number =>
  isDropReport(pending) ? -1 : Number(pending.notice.event.startsWith('drift'));

const pauseOf = ({ name }: Destination): string => `outbox-pause/${name}`;
const queueOf = ({ name }: Destination): Records<Pending> => new Records(QUEUE_PREFIX + name);

/** Keeps notices in the store until they are delivered. After a crash, one may be delivered twice. */
export class Outbox {
  readonly #database: Database;
  readonly #destinations: readonly Destination[];
  readonly #log: Pick<Logger, 'error'>;
  readonly #repeats = new RepeatFilter();
  #sequence = 0;

  constructor(database: Database, destinations: readonly Destination[], log: Pick<Logger, 'error'>) {
    this.#database = database;
    this.#destinations = destinations;
    this.#log = log;
  }

  /** Returns the writes that queue a notice. Commit them with the state that it reports, so that it is queued once. */
  writesFor(notice: Notice): readonly StoreWrite[] {
    const pending = this.#pendingOf(notice);
    return this.#destinations
      .filter(({ events }) => events?.includes(notice.event) ?? true)
      .map((destination) => queueOf(destination).put(pending));
  }

  readonly notify: Notify = (notice) => {
    const writes = this.writesFor(notice);
    if (writes.length === 0 || this.#repeats.isRepeat(notice)) return;
    commitBatched(this.#database, ...writes).catch((err: unknown) =>
      this.#log.error({ err, notice }, 'Could not queue a notification'),
    );
  };

  /** Delivers in the background, to each destination independently. Returns a function that stops it. */
  start(loop = repeat): () => Promise<void> {
    const onError = (err: unknown) => this.#log.error({ err }, 'Could not process the notification queue');
    const stops = this.#destinations.map((destination) =>
      loop(POLL_MS, (signal) => this.deliver(destination, Date.now(), signal), onError),
    );
    const reported = this.#reportUnknownQueues().catch(onError);
    return async () => void (await Promise.all([reported, ...stops.map((stop) => stop())]));
  }

  /** Such a queue is kept, because another controller may have its endpoint. */
  async #reportUnknownQueues(): Promise<void> {
    for (const kind of await recordKinds(this.#database)) {
      const endpoint = kind.slice(QUEUE_PREFIX.length);
      if (kind.startsWith(QUEUE_PREFIX) && !this.#destinations.some(({ name }) => name === endpoint))
        this.#log.error(
          `cannot deliver the notifications queued for ${endpoint}: configure that endpoint on this controller`,
        );
    }
  }

  /** Sends the notices that are due, up to the first failure. */
  async deliver(destination: Destination, now: number, signal: AbortSignal): Promise<void> {
    if (now < ((await positions.get(this.#database, pauseOf(destination)))?.at ?? 0)) return;
    const started = performance.now();
    const queue = queueOf(destination);
    const all = (await queue.list(this.#database)).sort((a, b) => rankOf(a) - rankOf(b));
    const excess = all.slice(MAX_QUEUED);
    if (excess.length > 0) await this.#drop(destination, excess, 'the queue was full');
    for (const pending of all.slice(0, MAX_QUEUED).filter(({ retryAt }) => retryAt <= now)) {
      // The report has just been replaced by one with a higher count.
      if (excess.length > 0 && isDropReport(pending)) continue;
      try {
        await destination.send(pending, signal);
      } catch (error) {
        signal.throwIfAborted();
        return this.#onFailure(destination, pending, error, now + Math.ceil(performance.now() - started));
      }
      await commit(this.#database, queue.drop(pending.name));
    }
  }

  /** Pauses the destination. The notice waits longer each time, so that it cannot block the others. */
  async #onFailure(destination: Destination, pending: Pending, err: unknown, now: number): Promise<void> {
    const queue = queueOf(destination);
    const { name, notice, at, attempts } = pending;
    const retries = destination.retries && (now - at < GIVE_UP_MS || isDropReport(pending));
    this.#log.error({ err, notice, retries }, `could not send a notification with ${destination.name}`);
    if (!destination.retries) return void (await commit(this.#database, queue.drop(name)));
    const pauseMs = err instanceof RetryLater ? Math.min(err.delayMs, GIVE_UP_MS) : FIRST_RETRY_MS;
    await commit(this.#database, positions.put({ name: pauseOf(destination), at: now + pauseMs }));
    if (!retries) return this.#drop(destination, [pending], 'the endpoint did not accept them within a day');
    // The notice is not at fault, so it keeps its place.
    if (err instanceof RetryLater) return;
    const retryAt = now + backoffMs(attempts, FIRST_RETRY_MS, MAX_RETRY_MS);
    await commit(this.#database, queue.put({ ...pending, attempts: attempts + 1, retryAt }));
  }

  /** Replaces notices with a report that counts them. An undelivered report is merged into it. */
  async #drop(destination: Destination, dropped: readonly Pending[], reason: string): Promise<void> {
    const queue = queueOf(destination);
    const replaced = [...dropped, ...(await queue.list(this.#database)).filter(isDropReport)];
    const count = replaced.reduce(
      (sum, { notice }) => sum + (notice.event === 'notifications-dropped' ? notice.count : 1),
      0,
    );
    this.#log.error(`Dropped ${dropped.length} notifications for ${destination.name}: ${reason}`);
    const why = `Notifications were dropped, because ${reason}. To see the current problems, run: controller doctor`;
    await Promise.all([
      commit(this.#database, queue.put(this.#pendingOf({ event: 'notifications-dropped', count, why }))),
      ...replaced.map(({ name }) => commit(this.#database, queue.drop(name))),
    ]);
  }

  #pendingOf(notice: Notice): Pending {
    const at = Date.now();
    const name = `${at}${String(this.#sequence++).padStart(9, '0')}${randomUUID().slice(0, 8)}`;
    return { name, notice, at, attempts: 0, retryAt: 0 };
  }
}
