import type { Calendar, HostName, RunEventOf } from '@rolecall/protocol';
import type { Database } from '../../store/core/database.ts';
import { hostsOfSite } from '../../store/hosts/host-roles.ts';
import { heldWork, periods } from '../../store/records.ts';
import type { RunState } from '../state/state.ts';

type Cause = RunEventOf<'created'>['cause'];

/** Returns each calendar with its site, which is null for all sites. */
async function allCalendars(
  database: Database,
  cause: Cause,
): Promise<readonly (readonly [string | null, Calendar])[]> {
  const stored = [...Map.groupBy(await periods.list(database), ({ site }) => site)].map(([site, own]) => {
    const windows = own.filter((period) => period.is === 'window');
    return [site, { windows, freezes: own.filter((period) => period.is === 'freeze') }] as const;
  });
  if (cause === undefined || cause === 'commit') return stored;
  // A commit that brings both a freeze and a change waits for that freeze. Other unattended work must observe it too.
  const waiting = (await heldWork.list(database)).filter((work) => work.cause === 'commit');
  const pending = waiting.flatMap(({ site, wait }) =>
    (wait?.declared ?? []).map(({ freezes }): [string, Calendar] => [site, { windows: [], freezes }]),
  );
  return [...stored, ...pending];
}

/** Returns the controller's own windows and freezes for an apply of a site. */
export const calendarsOfSite = async (
  database: Database,
  run: { readonly site: string; readonly cause?: Cause },
): Promise<readonly Calendar[]> =>
  (await allCalendars(database, run.cause)).flatMap(([site, calendar]) =>
    (site ?? run.site) === run.site ? calendar : [],
  );

/**
 * Returns the controller's own windows and freezes that apply to a run. They are read whenever they are needed, and are
 * not part of the plan, so that a new freeze also holds runs in progress.
 */
export async function storedCalendars(
  database: Database,
  { created, instances }: Pick<RunState, 'created' | 'instances'>,
): Promise<readonly Calendar[]> {
  if (created?.intent.is === 'converge') return calendarsOfSite(database, created);
  if (created?.intent.is !== 'patch') return [];
  return calendarsOfHosts(database, (host) => instances.onHost(host).length > 0, created.cause);
}

/** Returns the controller's own windows and freezes for work on whole hosts, whichever sites they belong to. */
export async function calendarsOfHosts(
  database: Database,
  isIncluded: (host: HostName) => boolean,
  cause?: Cause,
): Promise<readonly Calendar[]> {
  return (await allCalendars(database, cause)).flatMap(([site, calendar]) => {
    if (site === null) return [calendar];
    const hosts = (hostsOfSite(database, site) as HostName[]).filter(isIncluded);
    return hosts.length === 0 ? [] : [{ ...calendar, hosts }];
  });
}
