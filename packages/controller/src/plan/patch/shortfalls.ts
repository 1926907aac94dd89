import type { Fault, HostName, RunEventOf, RunMode } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { NOT_CONFIGURED, NOT_INSTALLED } from '@rolecall/protocol/package-transaction';
import { succeeded } from '@rolecall/protocol/run-result';
import { flavoursOf } from '../../query/kernel-series.ts';
import { type Exposure, exposuresTo } from '../../query/vulnerabilities.ts';
import type { Reader } from '../../store/core/reader.ts';
import { NOT_REFRESHED } from './refresh-lists.ts';

type Planned = RunEventOf<'planned'>;

/** A reason why hosts are not fully patched, although their upgrade succeeds. */
export interface Shortfall {
  readonly hosts: readonly HostName[];
  readonly faultOn: (hosts: string) => Fault;
}

const MAX_MESSAGE_LENGTH = 4_096;

const hostOf = ({ instance }: Planned): HostName => partsOfInstance(instance).host;

const warns = ({ warnings }: Planned, prefix: string): boolean =>
  warnings.some(({ kind, sentence }) => kind === 'packageUpdates' && sentence.startsWith(prefix));

const upgrades = ({ changes }: Planned): boolean =>
  changes.some(({ kind, action }) => kind === 'packageUpdates' && action !== 'keep');

/** With old lists, an upgrade succeeds and misses updates. */
export const staleLists = (plans: readonly Planned[], mode: RunMode): Shortfall => ({
  hosts: plans.filter((planned) => warns(planned, NOT_REFRESHED)).map(hostOf),
  faultOn: (hosts) => ({
    code: mode === 'plan' ? 'stale_lists' : 'package_lists',
    message: `updates may be missing on ${hosts}, because the package lists could not be fetched`,
    hint: 'fix the cause and patch again, or use --no-refresh to accept the old lists',
  }),
});

/** An upgrade configures all pending packages first, and fails if it cannot. */
function leavesUnfinished(planned: Planned): boolean {
  return warns(planned, NOT_INSTALLED) || (warns(planned, NOT_CONFIGURED) && !upgrades(planned));
}

/** apt regards half-installed packages as up to date. */
export const unfinishedPackages = (plans: readonly Planned[]): Shortfall => ({
  hosts: plans.filter(leavesUnfinished).map(hostOf),
  faultOn: (hosts) => ({
    code: 'package_unfinished',
    message: `some packages are only half installed on ${hosts}`,
    hint: 'run "dpkg --audit" on the host, repair the packages that it lists, and patch again',
  }),
});

const describeExposure = (exposure: Exposure): string =>
  'unknown' in exposure
    ? exposure.unknown
    : exposure
        .map(
          (found) => `${found.package} ${found.installed} (${found.state}${found.needsPro ? ', with Ubuntu Pro' : ''})`,
        )
        .join(', ');

/** Returns the hosts that are not known to be free of a vulnerability, grouped by the reason. */
export async function remainingExposure(
  reader: Reader,
  plans: readonly Planned[],
  cve: string | undefined,
): Promise<readonly Shortfall[]> {
  if (cve === undefined || plans.length === 0) return [];
  // A patch that installed every existing fix has succeeded, and warns of the other packages. An unfixed
  // kernel still counts, because the patch itself may have moved to its series.
  const upgraded = new Set(plans.filter(upgrades).map(hostOf));
  const exposures = await exposuresTo(
    reader,
    plans.map(hostOf),
    cve,
    (found, host) => upgraded.has(host) && found.state === 'no-fix' && flavoursOf(found).length === 0,
  );
  return [...Map.groupBy(exposures, ([, exposure]) => describeExposure(exposure))].map(([reason, group]) => ({
    hosts: group.map(([host]) => host as HostName),
    faultOn: (hosts) => ({
      code: 'not_fixed',
      message: `${cve} is not known to be fixed on ${hosts}: ${reason}`,
      hint: 'check for holds, outdated mirrors and pending restarts',
    }),
  }));
}

/** Describes all shortfalls in one error, or returns null if no host has any. */
export function faultOfShortfalls(shortfalls: readonly Shortfall[]): Fault | null {
  const faults = shortfalls.flatMap(({ hosts, faultOn }) => (hosts.length === 0 ? [] : faultOn(foldNames(hosts))));
  const [first] = faults;
  if (first === undefined) return null;
  return {
    ...first,
    message: faults
      .map(({ message }) => message)
      .join('. ')
      .slice(0, MAX_MESSAGE_LENGTH),
  };
}

/** Returns why the plan of a patch may lack updates. It can still be applied, because some updates are better than none. */
export async function whyPatchIsIncomplete(
  reader: Reader,
  created: RunEventOf<'created'> | null,
  plans: readonly Planned[],
): Promise<Fault | null> {
  if (created?.intent.is !== 'patch') return null;
  const reached = plans.filter(({ outcome }) => succeeded(outcome));
  const unchanged = plans.filter(({ outcome }) => outcome === 'ok');
  return faultOfShortfalls([
    staleLists(reached, 'plan'),
    ...(await remainingExposure(reader, unchanged, created.intent.cve)),
  ]);
}
