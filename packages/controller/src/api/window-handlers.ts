import type { Period } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Handlers } from '../contract/handler.ts';
import { Mutex } from '../mutex.ts';
import { hasEnded, isFrozen, isOpen, isTimeZone, refuseAmbiguousZone } from '../run/rollout/calendar.ts';
import { recordAuditEntry } from '../store/access/audit.ts';
import { sitesOnHosts } from '../store/applied/applied-state.ts';
import { commit } from '../store/core/commit.ts';
import type { Database } from '../store/core/database.ts';
import { hostsOfSite } from '../store/hosts/host-roles.ts';
import { periods } from '../store/records.ts';
import { declaredPeriods, type SiteOf } from './sites/declared-periods.ts';

const MAX_PERIODS = 200;

const isActive = (period: Period): boolean =>
  period.is === 'window' ? isOpen(period, Date.now()) : isFrozen(period, Date.now());

/** Rejects a period that would silently have no effect, or lift an unrelated one. */
async function check(database: Database, period: Period): Promise<void> {
  const { name, site, timeZone } = period;
  if (!isTimeZone(timeZone))
    throw new ControllerError('malformed', `unknown time zone "${timeZone}". Use a name such as Europe/Berlin or UTC.`);
  if (period.is === 'freeze' && hasEnded(period, Date.now()))
    throw new ControllerError('malformed', `the freeze "${name}" ends in the past: ${period.until} ${timeZone}`);
  if (site !== null && !(await sitesOnHosts(database)).includes(site))
    throw new ControllerError('no_site', `no site named ${site} is applied`);
  const existing = await periods.get(database, name);
  refuseAmbiguousZone(timeZone, existing?.timeZone);
  if (existing !== undefined && (existing.is !== period.is || existing.site !== site))
    throw new ControllerError(
      'malformed',
      `"${name}" is already a ${existing.is} for ${existing.site ?? 'all sites'}`,
      { hint: 'choose another name, or remove it first' },
    );
  if ((await periods.list(database)).filter((other) => other.name !== name).length >= MAX_PERIODS)
    throw new ControllerError('too_large', `there can be at most ${MAX_PERIODS} windows and freezes`);
}

/** API methods for the maintenance windows and freezes that are stored on the controller. */
export const windowHandlers = (
  database: Database,
  siteOf: SiteOf,
  lock = new Mutex(),
): Handlers<'windows.list' | 'windows.set' | 'windows.remove'> => ({
  'windows.list': async ({ declared }, { reach }) => {
    const stored = (await periods.list(database))
      .filter(({ site }) => site === null || reach === undefined || hostsOfSite(database, site).some(reach.has))
      .map((period) => ({ period }));
    const inSites = declared ? await declaredPeriods(database, siteOf, (host) => reach?.has(host) ?? true) : [];
    return [...stored, ...inSites].map((row) => ({ ...row, active: isActive(row.period) }));
  },
  'windows.set': ({ period }, { operator }) =>
    lock.run(async () => {
      await check(database, period);
      const entry = recordAuditEntry({ operator, verb: 'windows.set', subject: JSON.stringify(period) });
      await commit(database, periods.put(period), entry);
      return { active: isActive(period) };
    }),
  'windows.remove': async ({ name }, { operator }) => {
    if ((await periods.get(database, name)) === undefined)
      throw new ControllerError(
        'not_found',
        `no window or freeze is named ${name}. List them with: controller maintenance`,
        { hint: 'to remove a period that a site declares, edit the site and apply it' },
      );
    await commit(database, periods.drop(name), recordAuditEntry({ operator, verb: 'windows.remove', subject: name }));
    return {};
  },
});
