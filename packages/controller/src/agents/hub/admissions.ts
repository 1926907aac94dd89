import type { HostName } from '@rolecall/protocol';
import type { Link } from './link.ts';

/** Ping timeout. Must be well below the 10 s that an agent waits for its `welcome`. */
const PROBE_MS = 5_000;

export interface AdmissionHandlers {
  readonly admit: (replaced: Link | undefined) => void;
  /** Called if both connections are alive, which means that they belong to different machines. */
  readonly conflict: (rival: Link) => void;
}

/**
 * Decides whether a host's second connection is a reconnect or a clone. An agent closes its socket before it opens
 * another, so after a reconnect, reboot or address change the old connection cannot respond to a ping. Addresses and
 * boot ids are less reliable: clones share an address behind NAT, and share a boot id if they were copied from a memory
 * snapshot.
 */
export class Admissions {
  readonly #current = new Map<HostName, Link>();
  readonly #probeMs: number;

  constructor(probeMs = PROBE_MS) {
    this.#probeMs = probeMs;
  }

  /** The most recently admitted connection of each host. */
  get links(): ReadonlyMap<HostName, Link> {
    return this.#current;
  }

  /** Admits a connection, after probing the host's existing one. If there is none, admission is synchronous. */
  async request(link: Link, handlers: AdmissionHandlers): Promise<void> {
    let silent: Link | undefined;
    // A third connection may have been admitted during the probe.
    for (let rival = this.#current.get(link.host); rival?.isOpen && rival !== silent;) {
      const isAlive = await rival.respondsWithin(this.#probeMs);
      if (!link.isOpen) return;
      if (isAlive) return handlers.conflict(rival);
      silent = rival;
      rival = this.#current.get(link.host);
    }
    const previous = this.#current.get(link.host);
    this.#current.set(link.host, link);
    handlers.admit(previous);
  }

  remove(link: Link): void {
    if (this.#current.get(link.host) === link) this.#current.delete(link.host);
  }
}
