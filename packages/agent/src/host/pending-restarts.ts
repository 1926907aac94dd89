import type { PendingRestart } from '@rolecall/resources';
import { unitName } from '@rolecall/resources/unit-name';
import type { Boot } from './boot.ts';
import type { PendingRestartLedger } from './contract.ts';
import { type PendingAction, PendingRestartStore } from './pending-restart-store.ts';
import { queryServiceStart, type ServiceStart } from './service-start.ts';

/** Pending service restarts. The engine records them, and providers read and settle them through `Host`. */
export interface PendingRestarts extends PendingRestartLedger {
  /** Returns the actions that are currently pending. */
  list(service: string): Promise<readonly PendingRestart[]>;
  /** Marks all of a service's pending actions as done. */
  settle(service: string): Promise<void>;
}

export interface PendingRestartsOptions {
  /** The agent's state directory. */
  readonly folder: string;
  readonly boot: Boot;
  /** Queries when a service was started. */
  readonly startOf?: (service: string) => Promise<ServiceStart>;
}

export function openPendingRestarts({
  folder,
  boot,
  startOf: queryStart = queryServiceStart,
}: PendingRestartsOptions): PendingRestarts {
  const store = new PendingRestartStore(folder);
  const change = (
    service: string,
    because: string,
    update: (debt: PendingAction) => PendingAction | undefined,
  ): void => {
    const matches = (debt: PendingAction): boolean => debt.service === unitName(service) && debt.because === because;
    store.replace(store.debts.flatMap((debt) => (matches(debt) ? (update(debt) ?? []) : debt)));
  };
  return {
    expect: async (service, action, because) =>
      store.replace(expecting(store.debts, unitName(service), action, because)),
    confirm: async (service, because) => {
      const written = { bootId: boot.id, at: boot.now() };
      change(service, because, (debt) => (debt.isExpected ? { ...debt, isExpected: false, written } : debt));
    },
    withdraw: async (service, because) =>
      change(service, because, (debt) => (debt.written === undefined ? undefined : { ...debt, isExpected: false })),
    list: async (service) => {
      const debts = store.debts.filter((debt) => debt.service === unitName(service));
      // A command stays pending until it runs. Only a service picks up a change by starting.
      if (debts.every(({ action }) => action === 'run')) return debts.map(asPendingRestart);
      const start = await queryStart(unitName(service));
      return debts.filter((debt) => isStillPending(debt, start, boot)).map(asPendingRestart);
    },
    settle: async (service) => {
      const remaining = store.debts.filter((debt) => debt.service !== unitName(service));
      if (remaining.length < store.debts.length) store.replace(remaining);
    },
  };
}

const asPendingRestart = ({ action, because }: PendingAction): PendingRestart => ({ action, because });

function expecting(
  debts: readonly PendingAction[],
  service: string,
  action: PendingAction['action'],
  because: string,
): readonly PendingAction[] {
  const isSame = (debt: PendingAction): boolean =>
    debt.service === service && debt.action === action && debt.because === because;
  const written = debts.find(isSame)?.written;
  return [...debts.filter((debt) => !isSame(debt)), { service, action, because, isExpected: true, written }];
}

/**
 * Returns true if an action is still needed. A stopped service needs none, because it will read everything when it
 * starts. A running one has seen the writes that completed before its start, but not one that may be unfinished. A
 * start also covers a reload.
 */
function isStillPending({ isExpected, written }: PendingAction, start: ServiceStart, boot: Boot): boolean {
  if (start.is === 'inactive') return false;
  if (isExpected || written === undefined) return true;
  return written.bootId === boot.id && start.at <= written.at;
}
