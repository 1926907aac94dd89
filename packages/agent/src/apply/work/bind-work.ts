import type { Catalog, InstanceId, RunId, SealedSecret, Sha256 } from '@rolecall/protocol';
import type { ExclusiveRules } from '@rolecall/protocol/exclusive-rules';
import { partsOfAssignment } from '@rolecall/protocol/id-parts';
import { AgentError, codeOf, messageOf } from '../../error.ts';
import { hiddenValues } from '../../fault.ts';
import { type FromCatalog, InstanceHistory, type Leftover, type Sibling } from '../../state/ledger/instance-history.ts';
import { ledgerCatalogs } from '../../state/ledger/ledger.ts';
import type { StateSnapshot } from '../../state/snapshot.ts';
import type { ActiveWork } from '../../state/work.ts';
import { type BoundCatalog, bindCatalog } from '../catalog/bind.ts';
import { fetchWithRetries } from '../catalog/fetch-with-retries.ts';
import type { BoundResource } from '../engine/bound.ts';
import { bindLeftovers } from '../leftovers/bind-leftovers.ts';
import { neighboursOf } from '../leftovers/neighbours.ts';
import { withOtherWatchers } from '../leftovers/other-watchers.ts';
import { ownsParts, withReleasedParts } from '../leftovers/release-parts.ts';
import { type Surroundings, withAbsentChecks } from '../leftovers/used-paths.ts';
import { providerOf } from '../packs/provider-of.ts';
import { bindUndo } from '../snapshots/bind-undo.ts';
import { withLostExtras } from '../snapshots/file-extras.ts';
import type { WorkDeps } from './deps.ts';
import { withExclusiveScope } from './exclusive-scope.ts';

/** A catalog to plan or apply. */
export interface Task {
  readonly catalog: Catalog;
  readonly hash: Sha256;
  readonly sealed: readonly SealedSecret[];
  /** The prefix of its command IDs. */
  readonly work: string;
  readonly exclusive?: ExclusiveRules | undefined;
  /** Omitted for jobs and drills, and by older controllers. */
  readonly siblings?: readonly Sibling[] | undefined;
}

export async function taskOf({ message }: ActiveWork, { catalogs }: WorkDeps): Promise<Task> {
  const { assignment, catalog: hash, sealed, exclusive, siblings } = message;
  return {
    catalog: await fetchWithRetries(() => catalogs.get(hash)),
    hash,
    sealed,
    exclusive,
    siblings,
    work: assignment,
  };
}

/** Returns the ledger's current record of earlier writes for the task's instance. */
export const pastOf = ({ catalog, hash }: Task, parts: WorkDeps): InstanceHistory =>
  new InstanceHistory(catalog, hash, parts.journal.state.ledger, catalogReader(catalog.instance, parts), (resource) =>
    ownsParts(resource, providerOf(resource, parts.binding)),
  );

/** The work to do in addition to the declared resources. */
export interface Besides {
  readonly past: InstanceHistory;
  readonly leftovers: readonly Leftover[];
  /** True if the catalog is the instance's complete declaration, so anything missing from it should be removed. */
  readonly isWhole: boolean;
  readonly isPlan?: true;
}

/** Binds the declared resources followed by the leftovers or, for a rollback, the snapshots to restore. */
export async function bindWork(
  task: Task,
  { past, leftovers, isWhole, isPlan }: Besides,
  parts: WorkDeps,
): Promise<BoundCatalog> {
  const { catalog, hash, sealed, work, siblings } = task;
  await parts.binding.packs?.load(catalog.resources);
  const { resources, hide } = bindCatalog(catalog, sealed, work, parts.binding);
  // Earlier writes may contain secrets that this catalog doesn't include.
  const blank = { by: parts.binding, work, hide: hiddenValues([...hide, ...parts.binding.known.values()]) };
  const { ledger } = parts.journal.state;
  const around: Surroundings = {
    instance: catalog.instance,
    declared: catalog.resources,
    neighbours: neighboursOf(past, ledger, siblings ?? []),
    select: catalogReader(catalog.instance, parts),
    knowsRun: siblings !== undefined,
  };
  const stage = isPlan ? 'plan' : isWhole ? 'change' : 'staging';
  const complete = async (bounds: readonly BoundResource[]) =>
    withExclusiveScope(around.knowsRun ? await withOtherWatchers(bounds, around, blank, stage) : bounds, task, parts);
  if (catalog.undo !== null) {
    const records = await parts.priors.of(
      catalog.undo,
      catalog.instance,
      hasChanged(catalog.undo, catalog.instance, parts),
    );
    await parts.binding.packs?.loadAdmitted(records.map(({ resource }) => resource));
    const inRun = instancesIn(catalog.undo, parts);
    const neighbours = neighboursOf(past, ledger, await unrecorded(parts)).filter(
      ({ instance }) => !inRun.has(instance),
    );
    const restorers = await bindUndo(await withLostExtras(records), past, blank, { ...around, neighbours });
    return { resources: await complete(restorers), hide: blank.hide };
  }
  const checked = withAbsentChecks(resources, around);
  const declared = isWhole ? await withReleasedParts(checked, { past, ledger }, blank) : checked;
  const dropped = await bindLeftovers(
    leftovers,
    { catalog: hash, resources: declared },
    around,
    { past, ledger },
    blank,
  );
  return { resources: await complete([...declared, ...dropped]), hide };
}

/** Returns the applied catalogs that the ledger lacks. Until 0.3.0, an apply without changes did not reach the host. */
async function unrecorded({ appliedCatalogs, catalogs, journal }: WorkDeps): Promise<readonly Sibling[]> {
  const known = new Set<string>(ledgerCatalogs(journal.state.ledger));
  const found: Sibling[] = [];
  for (const hash of (await fetchWithRetries(appliedCatalogs)).filter((applied) => !known.has(applied)))
    found.push({ instance: (await fetchWithRetries(() => catalogs.get(hash))).instance, catalog: hash as Sha256 });
  return found;
}

/** Returns the hashes of the catalogs that open assignments and the ledger still depend on. */
export const catalogsIn = ({ ledger, active }: StateSnapshot): ReadonlySet<string> =>
  new Set([
    ...ledgerCatalogs(ledger),
    ...active.flatMap(({ message, beyond }) => [
      message.catalog,
      ...(beyond?.leftovers ?? []).map(({ catalog }) => catalog),
      ...(beyond?.passed ?? []).map(({ catalog }) => catalog),
      ...(beyond?.prepares === undefined ? [] : [beyond.prepares]),
    ]),
  ]);

const catalogReader =
  (instance: InstanceId, { catalogs }: WorkDeps): FromCatalog =>
  (hash, choose) =>
    fetchWithRetries(() => catalogs.select(hash, choose)).catch((cause: unknown) => {
      throw codeOf(cause) === 'refused' ? catalogLostError(instance, cause) : cause;
    });

function catalogLostError(instance: InstanceId, cause: unknown): AgentError {
  const message = `the previous catalog of ${instance} was not found on this host or on the controller: ${messageOf(cause)}`;
  return new AgentError('catalog_lost', message, {
    hint: 'restore the catalog directory under /var/lib/rolecall from a backup of this host, or re-enroll the host',
    cause,
  });
}

/** Returns true if a remembered assignment of `run` changed the instance. */
function hasChanged(run: RunId, instance: InstanceId, { journal }: WorkDeps): boolean {
  return journal.state.finished.some(({ body }) => {
    const id = partsOfAssignment(body.assignment);
    return (
      id.run === run &&
      id.instance === instance &&
      (id.stage === 'converge' || id.stage === 'prepare') &&
      body.counts.changed + body.counts.removed > 0
    );
  });
}

const instancesIn = (run: RunId, { journal }: WorkDeps): ReadonlySet<string> =>
  new Set(
    journal.state.finished
      .map(({ body }) => partsOfAssignment(body.assignment))
      .flatMap((id) => (id.run === run ? [id.instance] : [])),
  );
