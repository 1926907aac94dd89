import type { DeployedVersion, InstanceId, Output, RunId } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { Reach } from '../../query/reach.ts';
import { type AppliedState, appliedStates } from '../../store/applied-state.ts';
import type { Database } from '../../store/database.ts';
import { lastWriters } from '../../store/partial-writes.ts';
import { createdOf, findRun } from '../../store/runs.ts';
import { summariseHosts } from '../sites/host-summary.ts';

const MAX_VERSIONS = 50;

const hostOf = (instance: InstanceId): string => partsOfInstance(instance).host;

async function originOf(database: Database, run: RunId | null): Promise<DeployedVersion['origin']> {
  if (run === null) return null;
  const [created, row] = await Promise.all([createdOf(database, run), findRun(database, run)]);
  if (created === undefined || row === undefined) return null;
  const { operator, git, parameters = {} } = created;
  return { run, operator, at: row.started, git, parameters };
}

/** Groups hosts by the set of uses that they have. */
function hostGroups(states: readonly AppliedState[]): readonly Omit<DeployedVersion, 'origin'>[] {
  const hosts = [...Map.groupBy(states, ({ instance }) => hostOf(instance))].map(([host, own]) => ({
    host,
    uses: own.map(({ instance }) => partsOfInstance(instance).use),
  }));
  return [...Map.groupBy(hosts, ({ uses }) => uses.join()).values()].map((same) => ({
    uses: same[0]?.uses ?? [],
    hosts: summariseHosts(same.map(({ host }) => host)),
  }));
}

/** Runs with the same bundle, commit and parameters applied one version. The earliest of them represents it. */
async function versionsOf(database: Database, states: readonly AppliedState[]): Promise<DeployedVersion[]> {
  const runs = await Promise.all(
    [...Map.groupBy(states, ({ sourceRun }) => sourceRun)].map(async ([run, members]) => ({
      origin: await originOf(database, run),
      members,
    })),
  );
  const byVersion = Map.groupBy(
    runs.sort((a, b) => (b.origin?.at ?? 0) - (a.origin?.at ?? 0)),
    ({ origin, members }) =>
      canonical([members[0]?.bundle ?? null, origin?.git?.commit ?? null, origin?.parameters ?? null]),
  );
  return [...byVersion.values()].flatMap((same) =>
    hostGroups(same.flatMap(({ members }) => members)).map((group) => ({
      origin: same.at(-1)?.origin ?? null,
      ...group,
    })),
  );
}

/** Returns which version of a site each group of hosts has. The caller needs access to all of them. */
export async function deployedVersions(
  database: Database,
  site: string,
  reach: Reach | undefined,
): Promise<Output<'site.versions'>> {
  const [states, writers] = await Promise.all([appliedStates(database, site), lastWriters(database, site)]);
  reach?.check([...states.map(({ instance }) => instance), ...writers.keys()].map(hostOf));
  const versions = await versionsOf(database, states);
  return {
    versions: versions.slice(0, MAX_VERSIONS),
    more: Math.max(0, versions.length - MAX_VERSIONS),
    partial: [...Map.groupBy(writers, ([, run]) => run)].map(([run, written]) => ({
      run,
      hosts: summariseHosts(written.map(([instance]) => hostOf(instance))),
    })),
  };
}
