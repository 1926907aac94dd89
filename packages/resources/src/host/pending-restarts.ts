import type { Host, PendingRestart } from '../contract/host.ts';

/**
 * Returns the pending restarts and reloads of a service, or the pending runs of a command given as `command:NAME`.
 * They stay pending until `host.settle` is called.
 *
 * @example
 *   const isStale = (await pendingRestarts(host, 'nginx')).length > 0;
 */
export const pendingRestarts = (host: Host, service: string): Promise<readonly PendingRestart[]> => host.owed(service);
