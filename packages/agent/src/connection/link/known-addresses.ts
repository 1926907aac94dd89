import { setMaxListeners } from 'node:events';
import type { Settings } from '../../settings.ts';

export type SavedAddresses = Pick<Settings, 'controller' | 'enrolledAddress' | 'advertised' | 'isCluster'>;

/** The addresses of all controllers, and the current address. */
export class KnownAddresses {
  readonly #enrolled: string;
  #url: string;
  #advertised: readonly string[];
  #isCluster: boolean;
  #takeover: AbortController | undefined;

  constructor({ controller, enrolledAddress, advertised, isCluster }: SavedAddresses) {
    this.#url = controller;
    this.#enrolled = enrolledAddress ?? controller;
    this.#advertised = advertised ?? [controller];
    this.#isCluster = isCluster === true;
  }

  get url(): string {
    return this.#url;
  }

  /** Whether the addresses belong to several controllers. Otherwise they are routes to the same one. */
  get isCluster(): boolean {
    return this.#isCluster;
  }

  /** Aborts when another controller of the cluster has accepted the connection. */
  get takeover(): AbortSignal | undefined {
    if (!this.#isCluster) return undefined;
    this.#takeover ??= new AbortController();
    setMaxListeners(0, this.#takeover.signal);
    return this.#takeover.signal;
  }

  /**
   * Returns the addresses in the order to try them. The enrollment address is preferred while it is advertised, because
   * the route to the controller determines the host's own `net.address`.
   */
  candidates(): readonly string[] {
    const preferred = this.#advertised.includes(this.#enrolled) ? [this.#enrolled] : [];
    const isEdited = this.#url !== this.#enrolled && !this.#advertised.includes(this.#url);
    return [...new Set([...(isEdited ? [] : preferred), this.#url, ...this.#advertised, this.#enrolled])];
  }

  /** Records the address that worked, and the lists that the controller sent. Older controllers send none. */
  connected(url: string, sent: readonly string[] = this.#advertised, standbys: readonly string[] = []): void {
    if (url !== this.#url) {
      this.#takeover?.abort();
      this.#takeover = undefined;
    }
    this.#url = url;
    this.#advertised = sent.length === 0 ? [url] : sent;
    this.#isCluster = standbys.length > 0;
  }

  toJSON(): SavedAddresses {
    const isCluster = this.#isCluster || undefined;
    return { controller: this.#url, enrolledAddress: this.#enrolled, advertised: this.#advertised, isCluster };
  }
}
