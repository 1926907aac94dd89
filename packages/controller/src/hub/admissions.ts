import type { HostName } from '@rolecall/protocol';
import type { Link } from './link.ts';

/** An agent waits 10 s for its welcome. */
const PROBE_MS = 5_000;

export interface AdmissionHandlers {
  readonly admit: (replaced: Link | undefined) => void;
  /** Both links are alive, so they belong to different machines. */
  readonly conflict: (rival: Link) => void;
}

/**
 * Decides whether a second link of a host is a reconnect or a clone. An agent closes its socket before it opens another.
 * So after a reconnect, reboot or change of address the old link cannot answer a ping. Addresses and boot ids prove
 * less: clones share an address behind NAT, and a boot id if they were copied with their memory.
 */
export class Admissions {
  readonly #current = new Map<HostName, Link>();
  readonly #probeMs: number;

  constructor(probeMs = PROBE_MS) {
    this.#probeMs = probeMs;
  }

  /** The link that was admitted last for each host. */
  get links(): ReadonlyMap<HostName, Link> {
    return this.#current;
  }

  /** Admits the link synchronously if its host has no other. */
  async request(link: Link, handlers: AdmissionHandlers): Promise<void> {
    let silent: Link | undefined;
    // A third link may have been admitted during the probe.
    for (let rival = this.#current.get(link.host); rival?.isOpen && rival !== silent; ) {
      const isAlive = await rival.respondsWithin(this.#probeMs);
      if (!link.isOpen) return;
      if (isAlive) return handlers.conflict(rival);
      silent = rival;
      rival = this.#current.get(link.host);
    }
    const former = this.#current.get(link.host);
    this.#current.set(link.host, link);
    handlers.admit(former);
  }

  remove(link: Link): void {
    if (this.#current.get(link.host) === link) this.#current.delete(link.host);
  }
}
