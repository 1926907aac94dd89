import type { DeployedVersion, Input, InstanceId, Output, RunId, VersionRow } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { filterAsync, flatMapAsync } from '../../async-arrays.ts';
import type { Reach } from '../../query/reach.ts';
import { type AppliedState, appliedStates, newestFirst, sitesOnHosts } from '../../store/applied/applied-state.ts';
import type { Database } from '../../store/core/database.ts';
import { hostsOfSite } from '../../store/hosts/host-roles.ts';
import { lastWriters } from '../../store/instances/partial-writes.ts';
import { createdOf, findRun, hostsOfRun } from '../../store/runs/runs.ts';
import { findDeployment } from '../../store/versions/deployments.ts';
import { instanceVersions, onLiveHosts } from '../../store/versions/instance-versions.ts';
import { desiredOf, type SiteVersion, siteVersions } from '../../store/versions/site-versions.ts';
import { versionsPresent } from '../../store/versions/versions-present.ts';
import { summariseHosts } from '../sites/host-summary.ts';

const MAX_VERSIONS = 50;

const hostOf = (instance: InstanceId): string => partsOfInstance(instance).host;

async function originOf(database: Database, run: RunId | null | undefined): Promise<DeployedVersion['origin']> {
  if (run == null) return null;
  const [created, row] = await Promise.all([createdOf(database, run), findRun(database, run)]);
  if (created === undefined || row === undefined) return null;
  const { operator, git, parameters = {} } = created;
  return { run, operator, at: row.started, git, parameters };
}

/** Groups hosts by the set of uses that they have. */
function hostGroups(states: readonly AppliedState[]): readonly Pick<DeployedVersion, 'uses' | 'hosts'>[] {
  const hosts = [...Map.groupBy(states, ({ instance }) => hostOf(instance))].map(([host, own]) => ({
    host,
    uses: own.map(({ instance }) => partsOfInstance(instance).use),
  }));
  return [...Map.groupBy(hosts, ({ uses }) => uses.join()).values()].map((same) => ({
    uses: same[0]?.uses ?? [],
    hosts: summariseHosts(same.map(({ host }) => host)),
  }));
}

/** Returns which version of a site each group of hosts has. The caller needs access to all of them. */
export async function deployedVersions(
  database: Database,
  site: string,
  reach: Reach | undefined,
): Promise<Output<'site.versions'>> {
  const [states, writers] = await Promise.all([appliedStates(database, site), lastWriters(database, site)]);
  reach?.check([...states.map(({ instance }) => instance), ...writers.keys()].map(hostOf));
  const byVersion = [...Map.groupBy(states, ({ version }) => version)].sort(([a], [b]) => (b ?? 0) - (a ?? 0));
  const versions = await flatMapAsync(byVersion, async ([version, members]) => {
    const origin = await originOf(database, newestFirst(members).at(-1)?.sourceRun);
    return hostGroups(members).map((group) => ({ version, origin, ...group }));
  });
  return {
    versions: versions.slice(0, MAX_VERSIONS),
    more: Math.max(0, versions.length - MAX_VERSIONS),
    partial: [...Map.groupBy(writers, ([, run]) => run)].map(([run, written]) => ({
      run,
      hosts: summariseHosts(written.map(([instance]) => hostOf(instance))),
    })),
  };
}

/**
 * Returns a site's versions, newest first. Their parameters may concern any of its hosts, so the caller needs access to all.
 * @throws ControllerError `no_site`, `not_allowed`
 */
export async function visibleVersions(
  database: Database,
  site: string,
  reach: Reach | undefined,
): Promise<readonly SiteVersion[]> {
  const hosts = [
    ...hostsOfSite(database, site),
    ...(await instanceVersions(database, site)).map(({ instance }) => hostOf(instance)),
  ];
  reach?.check([...new Set(hosts)]);
  const versions = await filterAsync(
    await siteVersions(database, site),
    async ({ run }) => reach === undefined || (hosts.length > 0 && (await hostsOfRun(database, run)).every(reach.has)),
  );
  if (versions.length > 0) return versions;
  const known = reach === undefined ? await sitesOnHosts(database) : [];
  throw new ControllerError(
    'no_site',
    reach === undefined
      ? `no site named ${site} has been applied`
      : `no version of ${site} concerns only hosts that you have access to`,
    {
      hint: known.length === 0 ? undefined : `applied sites: ${known.slice(0, 20).join(', ')}`,
    },
  );
}

function stateOf(
  { version, rolledBack, succeeded }: SiteVersion,
  present: ReadonlySet<number | null>,
): VersionRow['state'] {
  if (present.has(version)) return present.size === 1 ? 'deployed' : 'partial';
  if (rolledBack === 1) return 'rolled-back';
  return succeeded === 1 ? 'superseded' : 'not-applied';
}

/** Lists a site's versions, with the hosts that have each. */
export async function versionHistory(
  database: Database,
  { site, limit }: Input<'site.history'>,
  reach: Reach | undefined,
): Promise<Output<'site.history'>> {
  const all = await visibleVersions(database, site, reach);
  const current = onLiveHosts(database, await instanceVersions(database, site));
  const present = await versionsPresent(database, site);
  const halfApplied = await Promise.all(
    [...(await lastWriters(database, site))].map(async ([instance, run]) => ({
      instance,
      version: (await findDeployment(database, run))?.version,
      previous: null,
    })),
  );
  const rows = [...current, ...onLiveHosts(database, halfApplied)];
  const hostsWith = (column: 'version' | 'previous', version: number) =>
    summariseHosts(rows.filter((row) => row[column] === version).map(({ instance }) => hostOf(instance)));
  const versions = await flatMapAsync(all.slice(0, limit), async (stored): Promise<VersionRow[]> => {
    const { version, succeeded } = stored;
    const origin = await originOf(database, stored.run);
    const hosts = { hosts: hostsWith('version', version), previousHosts: hostsWith('previous', version) };
    return origin === null
      ? []
      : [{ version, state: stateOf(stored, present), succeeded: succeeded === 1, ...hosts, ...origin }];
  });
  return {
    desired: (await desiredOf(database, site)).version,
    versions,
    more: (await siteVersions(database, site)).length - versions.length,
  };
}
