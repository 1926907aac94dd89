import type { Calendar, HostName } from '@rolecall/protocol';
import type { Database } from '../../store/database.ts';
import { hostsOfSite } from '../../store/host-roles.ts';
import { periods } from '../../store/records.ts';
import type { RunState } from '../state/state.ts';

/**
 * Returns the controller's own windows and freezes that apply to a run. They are read whenever they are needed, and are
 * not part of the plan, so that a new freeze also holds runs in progress.
 */
export async function storedCalendars(
  database: Database,
  { created, instances }: Pick<RunState, 'created' | 'instances'>,
): Promise<readonly Calendar[]> {
  if (created?.intent.is !== 'converge' && created?.intent.is !== 'patch') return [];
  return [...Map.groupBy(await periods.list(database), ({ site }) => site)].flatMap(([site, own]) => {
    const calendar = {
      windows: own.filter((period) => period.is === 'window'),
      freezes: own.filter((period) => period.is === 'freeze'),
    };
    if (site === null) return [calendar];
    if (created.intent.is === 'converge') return site === created.site ? [calendar] : [];
    const hosts = (hostsOfSite(database, site) as HostName[]).filter((host) => instances.onHost(host).length > 0);
    return hosts.length === 0 ? [] : [{ ...calendar, hosts }];
  });
}
