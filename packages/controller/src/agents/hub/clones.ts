import type { HostName } from '@rolecall/protocol';
import { cloneProblem } from '@rolecall/protocol/clone-text';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { commit, type StoreWrite } from '../../store/core/commit.ts';
import { forgetClones, recordClones } from '../../store/hosts/clones.ts';
import type { HubOptions } from './options.ts';

/** A rejected agent retries within a minute. If there has been no retry for this long, only one machine is left. */
const HOLD_MS = 90_000;
const MAX_ADDRESSES = 10;

interface Conflict {
  readonly addresses: readonly string[];
  readonly timer: NodeJS.Timeout;
}

/** Tracks the hosts whose certificate is used by several machines. The list survives a restart of the controller. */
export class Clones {
  readonly #options: HubOptions;
  readonly #onResolved: (host: HostName) => void;
  readonly #conflicts = new Map<HostName, Conflict>();

  constructor(options: HubOptions, onResolved: (host: HostName) => void) {
    this.#options = options;
    this.#onResolved = onResolved;
  }

  restore(stored: readonly { readonly host: HostName; readonly addresses: readonly string[] }[]): void {
    for (const { host, addresses } of stored) this.#hold(host, addresses);
  }

  addressesOf(host: HostName): readonly string[] | undefined {
    return this.#conflicts.get(host)?.addresses;
  }

  /**
   * Records that two machines were connected as `host` at the same time. Their addresses may be equal, for example
   * behind NAT.
   */
  record(host: HostName, pair: readonly [string, string]): void {
    const known = this.addressesOf(host);
    const addresses = known === undefined ? pair : [...known, ...pair.filter((address) => !known.includes(address))];
    this.#hold(host, addresses.slice(-MAX_ADDRESSES));
    this.#options.log.warn({ host, addresses }, cloneProblem(host, addresses));
    if (addresses.length === known?.length || addresses.length > MAX_ADDRESSES) return;
    const entry = { operator: `host ${host}`, verb: 'link.cloned', subject: addresses.join(', ') };
    this.#store(recordClones(host, addresses), recordAuditEntry(entry));
  }

  forget(host: HostName): void {
    clearTimeout(this.#conflicts.get(host)?.timer);
    if (this.#conflicts.delete(host)) this.#store(forgetClones(host));
  }

  close(): void {
    for (const { timer } of this.#conflicts.values()) clearTimeout(timer);
  }

  #hold(host: HostName, addresses: readonly string[]): void {
    clearTimeout(this.#conflicts.get(host)?.timer);
    const resolve = (): void => {
      this.forget(host);
      this.#onResolved(host);
    };
    this.#conflicts.set(host, { addresses, timer: setTimeout(resolve, this.#options.cloneHoldMs ?? HOLD_MS) });
  }

  /** A full disk must not stop the detection, which works from memory. */
  #store(...changes: readonly StoreWrite[]): void {
    commit(this.#options.database, ...changes).catch((err: unknown) =>
      this.#options.log.error({ err }, 'could not store the list of cloned hosts'),
    );
  }
}
