import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Logger } from 'pino';
import type { Cluster, ClusterMember } from '../../contract/cluster.ts';
import { faultOf } from '../../fault.ts';
import { isStoreClosed } from '../../store/core/engine.ts';
import { PostgresEngine } from '../../store/postgres/engine.ts';
import { type HighWaterMark, isBefore } from '../../store/postgres/high-water-mark.ts';
import { type Candidate, type ControllerRow, Lease, type LeaseState } from '../../store/postgres/lease.ts';
import { ConnectionLost } from '../../store/postgres/session.ts';
import { addressesOf, chooseSuccessor, memberOf } from './members.ts';

const TICK_MS = 500;
/** A controller that could not start leading leaves the lease to the others for this long. */
const BACKOFF_MS = 10_000;
/** How long a leader waits for running plans and commands. systemd allows 30 s for a shutdown. */
const DRAIN_MS = { handover: 120_000, shutdown: 20_000 };

/** The services of a leader. */
export interface Leader {
  /** Waits until the work has ended that another controller could not resume. */
  drain(signal: AbortSignal): Promise<void>;
  announceAddresses(): void;
  /** Called after the store has closed, so that stopping cannot fail a run. */
  stop(): Promise<void>;
}

export interface ElectionOptions {
  readonly database: string;
  readonly self: Candidate;
  /** How long the lease must go without renewal before a standby takes it. */
  readonly takeoverMs: number;
  readonly reached: HighWaterMark;
  readonly log: Logger;
  lead(engine: PostgresEngine, lease: LeaseState): Promise<Leader>;
}

interface Leadership {
  readonly epoch: number;
  readonly timeline: number;
  readonly engine: PostgresEngine;
  readonly started: Promise<Leader>;
  readonly ended: Promise<void>;
}

/** Makes this controller the leader whenever no other one is. Safety rests on the store's fence, not on these timers. */
export class Election implements Cluster {
  readonly #options: ElectionOptions;
  readonly #lease: Lease;
  readonly #stop = new AbortController();
  #loop: Promise<void> | undefined;
  #leadership: Leadership | undefined;
  #rows: readonly ControllerRow[] = [];
  /** The lease, and since when it has been unchanged on this process's monotonic clock. */
  #seen: { readonly lease: LeaseState; readonly since: number } | undefined;
  #failingSince: number | undefined;
  #problem: { readonly message: string; readonly until: number } | undefined;
  #successor: string | null = null;
  #addresses: readonly string[] = [];
  #isLeaving = false;

  constructor(options: ElectionOptions) {
    this.#options = options;
    this.#lease = new Lease(options.database, options.self.id);
  }

  /** Resolves when this controller leads, or has found that another one holds the lease. */
  async start(): Promise<void> {
    await this.#tick().catch((error: unknown) => this.#onFailure(error));
    this.#loop = this.#run();
    if (this.#leadership === undefined) this.#options.log.info('this controller is a standby');
    await this.#leadership?.started;
  }

  members(): readonly ClusterMember[] {
    return this.#rows.map((row) => memberOf(row, this.#leaderId())).sort((a, b) => a.name.localeCompare(b.name));
  }

  addresses(): readonly string[] {
    return this.#addresses;
  }

  readonly handOver: Cluster['handOver'] = async (to, record) => {
    const { id } = this.#options.self;
    const successor = chooseSuccessor(this.#rows, id, to);
    await record(memberOf(successor, id));
    this.#successor = successor.id;
    void this.#resign(`handed over to ${successor.name}`, DRAIN_MS.handover);
    return memberOf(successor, id);
  };

  async close(): Promise<void> {
    this.#isLeaving = true;
    await this.#resign('the controller is shutting down', DRAIN_MS.shutdown);
    this.#stop.abort();
    await this.#loop;
    // Without the database, the others notice the silence instead.
    await this.#lease
      .release()
      .then(() => this.#lease.markStopped())
      .catch(() => {});
    this.#lease.close();
    this.#options.reached.save();
  }

  #updateAddresses(): void {
    const addresses = addressesOf(this.#rows);
    if (String(addresses) === String(this.#addresses)) return;
    this.#addresses = addresses;
    this.#leadership?.started.then(
      (leader) => leader.announceAddresses(),
      () => {},
    );
  }

  #leaderId(): string | null {
    if (this.#leadership?.engine.closed.aborted === false) return this.#options.self.id;
    const holder = this.#seen?.lease.holder ?? null;
    return holder === this.#options.self.id ? null : holder;
  }

  async #run(): Promise<void> {
    const { signal } = this.#stop;
    while (await sleep(TICK_MS, true, { signal }).catch(() => false)) {
      try {
        await this.#tick();
        if (this.#failingSince !== undefined) this.#options.log.info('the database is reachable again');
        this.#failingSince = undefined;
      } catch (error) {
        await this.#onFailure(error);
      }
    }
  }

  async #tick(): Promise<void> {
    const { self, reached } = this.#options;
    const leadership = this.#leadership;
    const isLeading = leadership?.engine.closed.aborted === false;
    if (leadership !== undefined)
      reached.advance({ timeline: leadership.timeline, commits: leadership.engine.commits });
    const problem = leadership !== undefined && !isLeading ? 'it is still stepping down' : this.#problem?.message;
    this.#rows = await this.#lease.beat(self, problem ?? null, isLeading ? leadership.epoch : undefined);
    const lease = await this.#readLease();
    if (leadership === undefined) await this.#standBy(lease);
    else if (lease.timeline !== leadership.timeline) await leadership.engine.close('the database has lost commits');
    else if (lease.epoch !== leadership.epoch) await leadership.engine.close('another controller has taken over');
    this.#updateAddresses();
  }

  async #readLease(): Promise<LeaseState> {
    const { reached, log } = this.#options;
    const { position } = reached;
    let lease = await this.#lease.read();
    if (isBefore(lease, position)) {
      reached.refuseSuperseded(lease);
      log.error(
        { found: lease.commits, expected: position.commits },
        'the database has lost commits, as after a restore',
      );
      await this.#lease.markRewound(lease, position, reached.seenAt);
      lease = await this.#lease.read();
    }
    reached.advance(lease);
    const previous = this.#seen;
    const isUnchanged = previous?.lease.epoch === lease.epoch && previous.lease.renewals === lease.renewals;
    this.#seen = { lease, since: isUnchanged ? previous.since : performance.now() };
    return lease;
  }

  async #standBy(lease: LeaseState): Promise<void> {
    const { self, takeoverMs, database } = this.#options;
    if (this.#isLeaving || !(await this.#canLead())) return;
    const isFree = (lease.holder ?? lease.successor ?? self.id) === self.id;
    const isExpired = this.#seen !== undefined && performance.now() - this.#seen.since >= takeoverMs;
    const fence = isFree || isExpired ? await this.#lease.acquire(lease) : undefined;
    if (fence === undefined || this.#isLeaving) return;
    const engine = new PostgresEngine(database, fence);
    const started = this.#options.lead(engine, lease);
    const { timeline } = lease;
    this.#leadership = { epoch: fence.epoch, timeline, engine, started, ended: this.#lead(engine, timeline, started) };
  }

  async #canLead(): Promise<boolean> {
    if (this.#problem !== undefined && performance.now() < this.#problem.until) return false;
    try {
      await this.#lease.checkUsable();
    } catch (error) {
      if (error instanceof ConnectionLost) throw error;
      this.#setProblem(error);
      return false;
    }
    this.#problem = undefined;
    return true;
  }

  /** Resolves when the leadership has ended for any reason, and its services have stopped. */
  async #lead(engine: PostgresEngine, timeline: number, started: Promise<Leader>): Promise<void> {
    const { log, reached } = this.#options;
    const closed = new Promise((resolve) => engine.closed.addEventListener('abort', resolve));
    const leader = await started.catch(async (error: unknown) => {
      if (!isStoreClosed(error)) this.#setProblem(error);
      await engine.close('it could not start');
    });
    if (leader !== undefined) log.info('this controller is now the leader');
    await closed;
    log.warn({ reason: engine.closed.reason }, 'this controller is no longer the leader');
    const stopped = leader?.stop().catch((err: unknown) => log.error({ err }, 'could not stop cleanly'));
    reached.advance({ timeline, commits: engine.commits });
    // Lost commits must be recorded before another controller leads. If this fails, the lease expires instead.
    await this.#readLease()
      .then(() => this.#lease.release(this.#successor))
      .catch(() => {});
    await stopped;
    this.#successor = null;
    this.#leadership = undefined;
  }

  async #resign(reason: string, drainMs: number): Promise<void> {
    const leadership = this.#leadership;
    if (leadership === undefined) return;
    const timeout = AbortSignal.timeout(drainMs);
    // It resigns even if the start has failed, or the work has not ended in time.
    await Promise.race([leadership.started.then((leader) => leader.drain(timeout)), once(timeout, 'abort')]).catch(
      () => {},
    );
    if (timeout.aborted) this.#options.log.warn('interrupting the plans and commands that are still running');
    await leadership.engine.close(reason);
    await leadership.ended;
  }

  async #onFailure(error: unknown): Promise<void> {
    const { log, takeoverMs } = this.#options;
    const { message, hint } = faultOf(error);
    if (this.#failingSince === undefined) log.error({ reason: message, hint }, 'cannot use the database');
    this.#failingSince ??= performance.now();
    // The leader could not renew during an outage of the database either, so it gets the full time again.
    this.#seen = undefined;
    const engine = this.#leadership?.engine;
    if (performance.now() - this.#failingSince < takeoverMs / 2) engine?.reconnect();
    else await engine?.close(`the lease could not be renewed: ${message}`);
  }

  #setProblem(error: unknown): void {
    const { message } = error as Error;
    if (this.#problem?.message !== message) this.#options.log.error({ err: error }, 'this controller cannot lead');
    this.#problem = { message, until: performance.now() + BACKOFF_MS };
  }
}
