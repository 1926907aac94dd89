import type { Catalog } from '@rolecall/protocol';
import { resourceId } from '@rolecall/protocol/id-parts';
import type { Host } from '@rolecall/resources';
import { unitName } from '@rolecall/resources/unit-name';
import type { PendingRestartLedger } from '../../host/contract.ts';
import type { BoundResource } from '../engine/bound.ts';
import { listenersOf, WriteRestarts } from '../engine/restart-on-change.ts';
import type { SnapshotRecord } from '../snapshots/record.ts';

const RESET_TIMEOUT_MS = 30_000;

/** Selects the snapshots of a service's own unit, and of the files that restart or reload it, now or in `previous`. */
export function filesOf(
  { resource: service, provider, params }: BoundResource,
  snapshots: readonly SnapshotRecord[],
  previous?: Pick<Catalog, 'resources'>,
): readonly SnapshotRecord[] {
  const earlier = previous?.resources.find(({ kind, key }) => kind === 'service' && key === service.key)?.params;
  const triggers = new Set(
    [params, earlier ?? params].flatMap((own) => provider.listensTo?.(own) ?? []).map(({ because }) => because),
  );
  return snapshots.filter(({ resource: { kind, key, params: own } }) =>
    kind === 'unit'
      ? own.name === unitName(service.key) || triggers.has(resourceId(kind, key))
      : kind === 'file' && triggers.has(resourceId(kind, key)),
  );
}

/** Writes snapshots back. Every service among `resources` that reads one of the files gets a pending restart. */
export async function restoreFiles(
  host: Host,
  restorers: readonly BoundResource[],
  resources: readonly BoundResource[],
  ledger: PendingRestartLedger,
): Promise<void> {
  const listeners = listenersOf(resources);
  for (const bound of restorers) {
    const restarts = new WriteRestarts(bound, listeners, ledger);
    await restarts.expect();
    await bound.provider.write(host, [{ params: bound.params, found: { is: 'absent' } }]);
    await restarts.confirm();
  }
}

/** Starts a service, or performs its pending restart or reload. Throws unless it stays up. */
export async function startAgain(host: Host, { resource: { key }, provider, params }: BoundResource): Promise<void> {
  // Its crashes may have used up its start limit. If this fails, so does the start.
  await host.run({ argv: ['systemctl', 'reset-failed', unitName(key)], timeoutMs: RESET_TIMEOUT_MS });
  const running = { name: key, running: true, reloadCommand: params.reloadCommand };
  await provider.write(host, [{ params: running, found: { is: 'absent' } }]);
}

/** Selects the steps that have left nothing behind once `services` run with their previous files: those, and checks. */
export function withoutTrace(
  attempted: readonly BoundResource[],
  services: readonly BoundResource[],
  previous: Pick<Catalog, 'resources'> | undefined,
): readonly BoundResource[] {
  const isAsBefore = ({ resource: { key, params } }: BoundResource): boolean => {
    const earlier = previous?.resources.find((other) => other.kind === 'service' && other.key === key);
    return earlier !== undefined && earlier.params.enabled === params.enabled;
  };
  const checks = attempted.filter(
    ({ provider, params }) => provider.leavesNothing || provider.changesNothing?.(params),
  );
  return [...services.filter(isAsBefore), ...checks];
}
