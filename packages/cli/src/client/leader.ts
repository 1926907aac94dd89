import { setTimeout as pause } from 'node:timers/promises';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { MAX_ADDRESSES } from '@rolecall/protocol/limits';
import { type Address, describeAddress } from './address.ts';
import type { Answer, Request } from './request.ts';

const POLL_MS = 500;
/** How long the current controller has to respond before the others count. */
const HEAD_START_MS = 1_000;
/** A controller that responded this recently is assumed to still lead. */
const CONFIRMED_MS = 1_000;
/** Leaves room for configured and outdated addresses. */
const MAX_KNOWN = 3 * MAX_ADDRESSES;

type Send = (address: Address, request: Request) => Promise<Answer>;

/** Tracks which controller of a cluster leads. */
export class Leader {
  readonly #configured: Address;
  readonly #send: Send;
  readonly #known = new Map<string, Address>();
  #current: Address;
  #confirmedAt = Number.NEGATIVE_INFINITY;
  #sawStandby = false;

  constructor(address: Address, send: Send) {
    this.#configured = this.#current = address;
    this.#send = send;
    this.#known.set(describeAddress(address), address);
    this.#add(address.cluster?.urls ?? []);
  }

  get isCluster(): boolean {
    return this.#known.size > 1 || this.#sawStandby;
  }

  /** Sends a request to one controller, and learns about the others from its response. */
  async send(address: Address, request: Request): Promise<Answer> {
    const response = await this.#send(address, request);
    const { isStandby, leader, controllers } = response.cluster;
    this.#sawStandby ||= isStandby;
    this.#add(leader === undefined ? controllers : [leader, ...controllers]);
    if (controllers.length > 0) this.#configured.cluster?.remember?.(controllers);
    if (isStandby && address === this.#current) this.invalidate();
    else if (address === this.#current) this.#confirmedAt = performance.now();
    return response;
  }

  /** Makes the next request look for the leader first. */
  invalidate(): void {
    this.#confirmedAt = Number.NEGATIVE_INFINITY;
  }

  /**
   * Returns the leader, waiting for a takeover if necessary. Checking first matters because a call that was sent to a
   * dead controller cannot safely be repeated.
   * @throws ControllerError `no_controller`
   */
  async find(timeoutMs: number, cancel?: AbortSignal): Promise<Address> {
    if (!this.isCluster || performance.now() - this.#confirmedAt < CONFIRMED_MS) return this.#current;
    const timeout = AbortSignal.timeout(timeoutMs);
    this.#current = await this.#search(this.#current, cancel ? AbortSignal.any([cancel, timeout]) : timeout);
    this.#confirmedAt = performance.now();
    return this.#current;
  }

  /** Waits until some controller leads, and returns whether it has replaced the one at `address`. */
  async isReplaced(address: Address, signal: AbortSignal): Promise<boolean> {
    const leader = await this.#search(address, signal);
    if (leader === address) return false;
    // This may be another address of the same controller, which has just recovered from a stall.
    if (await this.#leads(address, AbortSignal.timeout(2 * HEAD_START_MS)).catch(() => false)) return false;
    this.#current = leader;
    return true;
  }

  #add(urls: readonly string[]): void {
    const configured = this.#configured;
    const ca = configured.cluster?.ca ?? (configured.by === 'https' ? () => configured.ca : undefined);
    if (ca === undefined) return;
    for (const url of urls.map((text) => new URL(text))) {
      if (this.#known.has(url.origin) || this.#known.size >= MAX_KNOWN) continue;
      this.#known.set(url.origin, { by: 'https', url, token: configured.token, ca: ca() });
    }
  }

  /** A controller from before standbys existed returns 404, and counts as the leader. */
  async #leads(address: Address, signal: AbortSignal): Promise<boolean> {
    const response = await this.send(address, { method: 'GET', path: '/health/leader', headers: {}, body: '', signal });
    // Read the body, so that the connection can be reused.
    for await (const _ of response.body);
    return response.status < 500;
  }

  /** Polls each controller independently, so that an unreachable controller does not delay the rest. */
  async #search(preferred: Address, cancel: AbortSignal): Promise<Address> {
    cancel.throwIfAborted();
    const { promise, resolve, reject } = Promise.withResolvers<Address>();
    const done = new AbortController();
    const states = new Map<Address, string | Error>();
    const poll = async (address: Address): Promise<void> => {
      states.set(address, 'did not respond');
      const signal = AbortSignal.any([done.signal]);
      while (!signal.aborted) {
        const result = await this.#leads(address, signal).catch((error: Error) => error);
        if (result === true) return resolve(address);
        states.set(address, result || 'is a standby');
        pollOthers();
        // No controller is running, so there is no takeover to wait for.
        if ([...states.values()].every((state) => state instanceof Error)) return reject(states.get(this.#configured));
        await pause(POLL_MS, undefined, { signal }).catch(() => {});
      }
    };
    const pollOthers = (): void => {
      for (const address of this.#known.values()) if (!states.has(address)) void poll(address);
    };
    const timer = setTimeout(pollOthers, HEAD_START_MS);
    cancel.addEventListener('abort', () => reject(noLeader(states)), { signal: done.signal });
    void poll(preferred);
    return promise.finally(() => {
      clearTimeout(timer);
      done.abort();
    });
  }
}

function noLeader(states: ReadonlyMap<Address, string | Error>): ControllerError {
  const details = [...states].map(([address, state]) =>
    typeof state === 'string' ? `${describeAddress(address)} ${state}` : state.message,
  );
  return new ControllerError('no_controller', `found no leading controller: ${details.join('; ')}.`, {
    hint: 'Check that the controllers can reach their database.',
  });
}
