import { isDeepStrictEqual } from 'node:util';
import type { Catalog, Change, RunEventOf, Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { INSTALL_NODE_COMMAND, isProgramRuntime } from '@rolecall/protocol/host-programs';
import { partsOfInstance, resourceId } from '@rolecall/protocol/id-parts';
import { limitWarnings } from '@rolecall/protocol/limit-warnings';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import { filterAsync } from '../../async-arrays.ts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { Planned } from '../../contract/hub.ts';
import type { Services } from '../../contract/services.ts';
import { whyOffline } from '../../contract/why-offline.ts';
import { needsOf } from '../../plan/catalog/catalog.ts';
import { clusterRecord } from '../../store/applied/cluster-records.ts';
import type { DriftFinding } from '../../store/applied/drift-results.ts';
import { isAnyResource } from '../../store/instances/partial-writes.ts';
import { withEditedCheckouts } from './edited-checkouts.ts';
import type { Target } from './targets.ts';

export type Comparison = RunEventOf<'planned'>;

type Stores = Pick<Services, 'database' | 'blobs'>;

/**
 * Compares a host with the stored catalogs that were sent to it. No bundle is evaluated, so a check runs only programs
 * that the host has already received. Failures are returned as part of the result.
 */
export async function compare(services: Services, target: Target): Promise<Comparison> {
  const { instance, host, applied, writes } = target;
  const empty = { changes: [], okCount: 0, drains: false, simulated: null, warnings: [], fault: null };
  const base = { event: 'planned' as const, instance, ...empty };
  try {
    if (!services.hub.isLinked(host)) throw new ControllerError('unreachable', whyOffline(services.hub, host));
    const results = new Map<Sha256, Planned>();
    for (const catalog of new Set([applied?.catalog, ...writes.map((write) => write.catalog)])) {
      if (catalog != null) results.set(catalog, await planCatalog(services, target, catalog));
    }
    const changes = await driftAcross(services, target, results);
    const fault = [...results.values()].find((result) => result.fault !== undefined)?.fault ?? null;
    const warnings = limitWarnings([...results.values()].flatMap((result) => result.warnings));
    return {
      ...base,
      changes,
      warnings,
      fault,
      outcome: fault !== null ? 'failed' : changes.length > 0 ? 'changed' : 'ok',
    };
  } catch (error) {
    if (!(error instanceof ControllerError)) throw error;
    const isOffline = error.code === 'unreachable' || error.code === 'no_answer';
    return { ...base, outcome: isOffline ? 'unreachable' : 'failed', fault: error.toFault() };
  }
}

async function planCatalog({ blobs, secrets, hub }: Services, { instance, host, applied }: Target, hash: Sha256) {
  const bytes = await blobs.get(hash);
  if (bytes === undefined) {
    throw new ControllerError('no_catalog', `the controller no longer has the catalog of ${instance}; apply its site`);
  }
  const catalog = JSON.parse(Buffer.from(bytes).toString('utf8')) as Catalog;
  // Grants expire, and the last apply may be months old.
  const expired = await filterAsync(
    [hash, ...(await needsOf(blobs, catalog)).granted],
    async (blob) => !(await blobs.isGranted(host, blob)),
  );
  await Promise.all(expired.map((blob) => blobs.grantTogether(host, blob)));
  const sealed = await secrets.sealVersions(host, catalog.secrets);
  // The guards of a failed run are not applied, so they get no write access.
  const planned = await hub.plan(host, {
    instance: catalog.instance,
    catalog: hash,
    sealed,
    simulate: false,
    applied: applied?.catalog,
  });
  return { ...planned, changes: [...(await withEditedCheckouts(blobs, hash, planned))] };
}

/** Whether a change only updates the Node runtime of host programs, or restarts a service because of that. */
function followsAgentUpgrade(change: Change): boolean {
  const [difference, ...others] = change.differences;
  const isOnlyRestart = others.length === 0 && difference?.how === 'value' && difference.property === 'owed';
  return (
    isProgramRuntime(change) ||
    (isOnlyRestart && isDeepStrictEqual(difference.from, [`restart: command:${INSTALL_NODE_COMMAND}`]))
  );
}

/** Filters changes down to drift: a resource differs, a command's guard fails, or a module's check mode finds a change. */
export async function driftIn(
  { database, blobs }: Stores,
  { site, instance }: Pick<Target, 'site' | 'instance'>,
  catalog: Sha256,
  changes: readonly Change[],
): Promise<readonly Change[]> {
  if (changes.length === 0) return changes;
  const declared = new Map((await resourcesIn(blobs, catalog)).map((resource) => [idOf(resource), resource]));
  // A cluster's commands depend on its state when it was applied, such as which member was the primary.
  const isCluster = (await clusterRecord(database, site, partsOfInstance(instance).use)) !== null;
  return changes.filter((change) => {
    if (followsAgentUpgrade(change)) return false;
    const params = declared.get(idOf(change))?.params;
    if (params === undefined || change.action !== 'run') return params !== undefined;
    if (change.kind === 'ansible.task') return change.differences.some(({ property }) => property === 'checkMode');
    return change.kind === 'command' && !isCluster && (params.unless ?? params.creates) !== undefined;
  });
}

const idOf = ({ kind, key }: Pick<Change, 'kind' | 'key'>): string => resourceId(kind, key);

/** How a host compares with one catalog. */
interface Version {
  readonly drift: ReadonlyMap<string, Change>;
  readonly declared: ReadonlySet<string>;
}

async function driftAcross(stores: Stores, target: Target, results: ReadonlyMap<Sha256, Planned>): Promise<Change[]> {
  if ([...results.values()].every(({ changes }) => changes.length === 0)) return [];
  const versions = new Map<Sha256, Version>();
  for (const [catalog, { changes }] of results) {
    versions.set(catalog, {
      drift: new Map((await driftIn(stores, target, catalog, changes)).map((change) => [idOf(change), change])),
      declared: new Set((await resourcesIn(stores.blobs, catalog)).map(idOf)),
    });
  }
  return unexpectedChanges(target, versions);
}

/**
 * After a failed run, some resources have the new version, some the old, and some either. A resource has drifted if it
 * differs from every version that it may have. It matches a version that does not declare it by being absent.
 */
function unexpectedChanges({ applied, writes }: Target, versions: ReadonlyMap<Sha256, Version>): Change[] {
  const byResource = Map.groupBy(writes, ({ resource }) => resource);
  const unreported = writes.filter(({ resource }) => isAnyResource(resource));
  const ids = new Set([...versions.values()].flatMap(({ drift }) => [...drift.keys()]));
  return [...ids].flatMap((id) => {
    const own = byResource.get(id) ?? [];
    const possible = [own.find(({ done }) => done === 1) ?? applied, ...own, ...unreported].map((write) =>
      write?.catalog == null ? undefined : versions.get(write.catalog),
    );
    const change = possible.find((version) => version?.drift.has(id))?.drift.get(id);
    const differsFrom = (version: Version | undefined): boolean =>
      version?.declared.has(id) ? version.drift.has(id) : change?.action === 'update';
    return change !== undefined && possible.every(differsFrom) ? [change] : [];
  });
}

const describe = ({ action, kind, key, reason }: Change): string =>
  kind === 'git' && action === 'keep' ? `git ${reason}` : `${action} ${kind} ${key}`;

export const findingOf = (
  { instance, outcome, changes, warnings, fault }: Comparison,
  checked: number,
): DriftFinding => ({
  instance,
  checked,
  changes: changes.map(describe),
  warnings,
  problem: isOkOrChanged(outcome) ? null : (fault?.message ?? outcome),
  offline: outcome === 'unreachable',
});
