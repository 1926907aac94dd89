import { diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { LOCALTIME, TIMEZONE } from '../host/locations.ts';
import { filePriors } from '../host/path-prior.ts';
import { readEach } from '../host/read-each.ts';
import { insteadOf, putFile, textOf } from '../host/regular-file.ts';
import type { TimezoneParams } from './resource.ts';

export interface TimezoneState {
  /** Zone that /etc/localtime points to, or UTC if it is missing. See localtime(5). */
  readonly zone: string;
  /** Content of Debian's /etc/timezone, or the desired zone if the file does not exist. */
  readonly file: string;
}

const ZONES = '/usr/share/zoneinfo/';

async function linkedZone(host: Host): Promise<string> {
  const entry = await host.stat(LOCALTIME);
  if (entry === undefined) return 'UTC';
  if (entry.type === 'file') return 'a copy of some zone';
  if (entry.type !== 'link') throw new ResourceError('in_the_way', insteadOf('a link', LOCALTIME, entry));
  const zone = (entry.target ?? '').replace(/^(\.\.)?\/usr\/share\/zoneinfo\//, '');
  // An upgrade of tzdata can move a zone to tzdata-legacy. Programs then silently use UTC.
  const isDangling = zone !== entry.target && !/^(Etc\/)?UTC$/.test(zone) && !(await host.stat(`${ZONES}${zone}`));
  return isDangling ? `${zone} (not installed)` : zone;
}

async function read(host: Host, { zone }: TimezoneParams): Promise<Observed<TimezoneState>> {
  const file = ((await textOf(host, TIMEZONE)) ?? zone).trim();
  return { is: 'present', state: { zone: await linkedZone(host), file } };
}

/** Rejects a region name. It is a directory of zones, and programs pointed at it fall back to UTC. */
async function rejectRegion(host: Host, { zone }: TimezoneParams): Promise<void> {
  if ((await host.stat(`${ZONES}${zone}`))?.type !== 'directory') return;
  const names = (await host.list(`${ZONES}${zone}`)).slice(0, 3).map((name) => `${zone}/${name}`);
  throw new ResourceError('no_zone', `invalid time zone ${zone}: it is a directory of time zones.`, {
    hint: `Name one of them, such as ${names.join(', ')}.`,
  });
}

async function write(host: Host, params: TimezoneParams): Promise<void> {
  const { zone } = params;
  await rejectRegion(host, params);
  if ((await host.stat(`${ZONES}${zone}`)) === undefined) {
    throw new ResourceError('no_zone', `unknown time zone ${zone}: ${ZONES}${zone} does not exist.`, {
      hint: "Check the name, and declare pkg('tzdata'). Some old names need pkg('tzdata-legacy').",
    });
  }
  if ((await host.stat(LOCALTIME))?.type === 'file') await host.removeEntry(LOCALTIME);
  await host.makeLink(LOCALTIME, `${ZONES}${zone}`);
  if ((await host.stat(TIMEZONE)) === undefined) return;
  const content = new TextEncoder().encode(`${zone}\n`);
  await putFile(host, TIMEZONE, { content, owner: 'root', group: 'root', mode: 0o644 });
}

/** Manages the time zone. A host always has one, so removal is a no-op. */
export const timezoneProvider: Provider<TimezoneParams, TimezoneState> = {
  simulates: true,
  want: ({ zone }) => ({ zone, file: zone }),
  read: (host, wanted) => readEach(wanted, (params) => read(host, params)),
  // A missing zone is not an error yet, because an earlier package may install it.
  foresee: (host, { params }) => rejectRegion(host, params),
  async write(host, changes) {
    for (const { params } of changes) await write(host, params);
  },
  affects: async (host, { params, state, back }) =>
    (back !== undefined || state?.zone !== params.zone) && (await host.stat('/run/crond.pid')) !== undefined
      ? [diagnostic('waits_for_restart', 'cron and other running programs keep the old time zone until they restart')]
      : [],
  footprint: () => ({}),
  holdsData: true,
  alwaysExists: true,
  remove: async () => {},
  ...filePriors<TimezoneParams>(() => [LOCALTIME, TIMEZONE]),
};
