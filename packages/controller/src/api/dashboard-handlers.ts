import type { Handlers } from '../contract/handler.ts';
import { checkPath } from '../query/check-paths.ts';
import { classifyHosts, loadPaths, viewHosts } from '../query/select.ts';
import { readHealth } from '../store/hosts/host-health.ts';
import { mapHosts } from './hosts/map.ts';
import type { Parts } from './parts.ts';

/** API methods that count and group the caller's hosts. */
export const dashboardHandlers = ({
  database,
  hub,
}: Pick<Parts, 'database' | 'hub'>): Handlers<'hosts.map' | 'hosts.count'> => ({
  'hosts.map': async ({ by }, { reach }) => {
    if (by !== null) checkPath(by);
    const all = await viewHosts(database, hub.isLinked);
    const views = all.filter(({ host }) => !host.revoked && (reach?.has(host.name) ?? true));
    await loadPaths(views, by === null ? [] : [by]);
    return mapHosts(views, by, await readHealth(database, hub));
  },
  'hosts.count': async ({ where }, { reach }) => {
    const { fitting, unknown } = await classifyHosts(database, hub.isLinked, where, reach);
    return { count: fitting.length, unknown: unknown.length };
  },
});
