import type { Change } from '@rolecall/protocol';
import { onlyMarksManual } from '@rolecall/protocol/package-transaction';
import type { PendingRestart } from '@rolecall/resources';
import type { PendingRestartLedger } from '../../host/contract.ts';
import { type BoundResource, idOf } from './bound.ts';

/** A service or command that is triggered when a resource changes. */
export interface Listener {
  readonly service: string;
  readonly action: PendingRestart['action'];
}

/** Listeners, keyed by the id of the resource they watch. */
export type Listeners = ReadonlyMap<string, readonly Listener[]>;

export function listenersOf(resources: readonly BoundResource[]): Listeners {
  const listeners = new Map<string, Listener[]>();
  for (const bound of resources) {
    for (const { action, because } of bound.provider.listensTo?.(bound.params) ?? []) {
      listeners.set(because, [...(listeners.get(because) ?? []), { service: listenerOf(bound), action }]);
    }
  }
  return listeners;
}

/** Commands are identified by resource id. Services use their plain name, as systemd does. */
const listenerOf = (bound: BoundResource): string =>
  bound.provider.action === 'run' ? idOf(bound) : bound.resource.key;

/** Returns true if applying this resource may start, restart or reload a service. */
export const disturbs = ({ provider }: BoundResource): boolean =>
  provider.listensTo !== undefined && provider.action !== 'run';

/**
 * Tracks the pending restarts caused by one write. They are persisted before the write, and confirmed or withdrawn
 * after it.
 */
export class WriteRestarts {
  readonly #because: string;
  readonly #listeners: readonly Listener[];
  readonly #ledger: PendingRestartLedger;

  constructor(bound: BoundResource, listeners: Listeners, ledger: PendingRestartLedger) {
    this.#because = idOf(bound);
    this.#listeners = listeners.get(this.#because) ?? [];
    this.#ledger = ledger;
  }

  async expect(change?: Change): Promise<void> {
    if (change !== undefined && onlyMarksManual(change)) return;
    for (const { service, action } of this.#listeners) await this.#ledger.expect(service, action, this.#because);
  }

  async confirm(): Promise<void> {
    for (const { service } of this.#listeners) await this.#ledger.confirm(service, this.#because);
  }

  async withdraw(): Promise<void> {
    for (const { service } of this.#listeners) await this.#ledger.withdraw(service, this.#because);
  }
}
