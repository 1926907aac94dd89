import type { HostName } from '@rolecall/protocol';
import type { Link } from './link.ts';

/** Connections by host, with a running count for each relay. */
export class LinkMap extends Map<HostName, Link> {
  readonly #counts = new Map<string | undefined, number>();

  /** Returns the number of connections through a relay, or of direct ones if `relay` is undefined. */
  readonly countVia = (relay: string | undefined): number => this.#counts.get(relay) ?? 0;

  override set(host: HostName, link: Link): this {
    this.delete(host);
    this.#counts.set(link.relay, this.countVia(link.relay) + 1);
    return super.set(host, link);
  }

  override delete(host: HostName): boolean {
    const link = this.get(host);
    if (link !== undefined) this.#counts.set(link.relay, this.countVia(link.relay) - 1);
    return super.delete(host);
  }
}
