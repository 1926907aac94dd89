import type { Change } from '@rolecall/protocol';
import { onlyMarksManual } from '@rolecall/protocol/package-transaction';
import type { PendingRestartLedger } from '../../host/contract.ts';
import { type BoundResource, idOf, type Listener } from './bound.ts';

/** Listeners, keyed by the id of the resource they watch. */
export type Listeners = ReadonlyMap<string, readonly Listener[]>;

export function listenersOf(resources: readonly BoundResource[]): Listeners {
  const listeners = new Map<string, Listener[]>();
  for (const bound of resources) {
    for (const { action, because } of bound.provider.listensTo?.(bound.params) ?? []) {
      listeners.set(because, [...(listeners.get(because) ?? []), { service: listenerOf(bound), action, because }]);
    }
  }
  for (const bound of resources.filter(({ otherListeners }) => otherListeners !== undefined))
    listeners.set(idOf(bound), [...new Set([...(listeners.get(idOf(bound)) ?? []), ...(bound.otherListeners ?? [])])]);
  return listeners;
}

/** Commands are identified by resource id. Services use their plain name, as systemd does. */
export const listenerOf = ({ provider, resource }: Pick<BoundResource, 'provider' | 'resource'>): string =>
  provider.action === 'run' ? `${resource.kind}:${resource.key}` : resource.key;

/** Returns true if applying this resource may start, restart or reload a service. */
export const disturbs = ({ provider }: BoundResource): boolean =>
  provider.listensTo !== undefined && provider.action !== 'run';

/**
 * Tracks the pending restarts caused by one write. They are persisted before the write, and confirmed or withdrawn
 * after it.
 */
export class WriteRestarts {
  readonly #listeners: readonly Listener[];
  readonly #ledger: PendingRestartLedger;

  constructor(bound: BoundResource, listeners: Listeners, ledger: PendingRestartLedger) {
    this.#listeners = listeners.get(idOf(bound)) ?? [];
    this.#ledger = ledger;
  }

  async expect(change?: Change): Promise<void> {
    if (change !== undefined && onlyMarksManual(change)) return;
    for (const { service, action, because } of this.#listeners) await this.#ledger.expect(service, action, because);
  }

  async confirm(): Promise<void> {
    for (const { service, because } of this.#listeners) await this.#ledger.confirm(service, because);
  }

  async withdraw(): Promise<void> {
    for (const { service, because } of this.#listeners) await this.#ledger.withdraw(service, because);
  }
}
