import type { HostName } from '@rolecall/protocol';
import type { Services } from '../contract/services.ts';

/** Tracks since when each host has been offline. The controller's own downtime does not count. */
export class HostPresence {
  readonly #services: Services;
  /** In epoch milliseconds, or undefined if the host is connected. Missing until it first connects. */
  readonly #offlineSince = new Map<HostName, number | undefined>();
  /** Hosts that have not connected yet count as offline from this time. */
  #startedAt: number;
  /** Whether the previous leader's hosts are still arriving. A busy controller may take minutes to accept them all. */
  #areArriving: boolean;

  constructor(services: Services) {
    this.#services = services;
    this.#startedAt = Date.now() + (services.reconnectGraceMs ?? 0);
    this.#areArriving = services.reconnected !== undefined;
    void services.reconnected?.then(() => {
      this.#areArriving = false;
      this.#startedAt = Math.max(this.#startedAt, Date.now());
    });
  }

  record(host: HostName, isConnected: boolean): void {
    this.#offlineSince.set(host, isConnected ? undefined : Date.now());
  }

  /** A host counts as offline once its connection has fully closed, not while it is closing. */
  offlineSince(host: HostName): number | undefined {
    if (this.#services.hub.isLinked(host)) return undefined;
    if (this.#services.standalone?.abandoned.has(host)) return 0;
    if (this.#areArriving) return Date.now();
    return this.#offlineSince.has(host) ? this.#offlineSince.get(host) : this.#startedAt;
  }
}
