import {
  type CatalogResource,
  type Change,
  type HostName,
  type InstanceId,
  MAX_DECLARED_PACKAGES,
  MAX_PLANNED_STEPS,
  REVISION_OF_TRANSACTIONS,
  type RunEventOf,
  type Sha256,
  type Warning,
} from '@rolecall/protocol';
import { diagnostic, warningAbout } from '@rolecall/protocol/diagnostic';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import type { DeclaredPackage, PackageRules } from '@rolecall/protocol/package-rules';
import {
  changesPackageSources,
  isPackageKind,
  type PackageStep,
  stepId,
  transactionsOf,
} from '@rolecall/protocol/package-transaction';
import { flatMapAsync } from '../../async-arrays.ts';
import { resourcesIn } from '../../content/blobs/resources-in.ts';
import type { Services } from '../../contract/services.ts';
import { appliedByOthers } from '../../store/applied/applied.ts';
import { cached } from '../cached.ts';
import type { Prepared } from '../prepared.ts';

/** An instance of a run. */
interface Member {
  readonly instance: InstanceId;
  readonly catalog: Sha256 | null;
  readonly formerly: readonly InstanceId[];
}

interface PlannedMember {
  readonly instance: InstanceId;
  readonly planned: RunEventOf<'planned'> | null;
}

/** Returns the packages that resources declare unconditionally. */
export const packagesIn = (
  resources: readonly Pick<CatalogResource, 'kind' | 'key' | 'params' | 'onlyIf'>[],
): DeclaredPackage[] =>
  resources
    .filter(({ kind, onlyIf }) => kind === 'package' && onlyIf === undefined)
    .map(({ key: name, params: { version, absent } }) => ({
      name,
      ...(typeof version === 'string' && { version }),
      ...(absent === true && { absent }),
    }));

/** The agent goes by the first entry for a package, and the list may be cut off, so the strictest entries come first. */
const rankOf = ({ version, absent }: DeclaredPackage): number => (version !== undefined ? 0 : absent ? 2 : 1);

/** Looks up the packages that a host's other roles declare. It reads the applied state once, on first use. */
export class DeclaredPackages {
  readonly #services: Pick<Services, 'database' | 'blobs'>;
  readonly #site: string;
  readonly #unselected: Prepared['unselectedPackages'];
  /** Without it, each of a host's instances would parse the catalogs of all the others. */
  readonly #byCatalog = new Map<Sha256, Promise<DeclaredPackage[]>>();
  #applied: Promise<ReadonlyMap<HostName, Awaited<ReturnType<typeof appliedByOthers>>>> | undefined;

  constructor(
    services: Pick<Services, 'database' | 'blobs'>,
    site: string,
    unselected?: Prepared['unselectedPackages'],
  ) {
    this.#services = services;
    this.#site = site;
    this.#unselected = unselected;
  }

  /** `onHost` lists the run's instances on the same host. Their new catalogs take the place of the applied ones. */
  async besides(own: InstanceId, onHost: readonly Member[]): Promise<DeclaredPackage[]> {
    const { database, blobs } = this.#services;
    // No site has an empty name, so this returns the instances of all sites.
    this.#applied ??= appliedByOthers(database, '').then((all) =>
      Map.groupBy(all, ({ instance }) => partsOfInstance(instance).host),
    );
    const known = onHost.filter(({ catalog }) => catalog !== null);
    const superseded = new Set([own, ...known.flatMap(({ instance, formerly }) => [instance, ...formerly])]);
    const { host } = partsOfInstance(own);
    const applied = ((await this.#applied).get(host) ?? []).filter(
      ({ site, instance }) => site !== this.#site || !superseded.has(instance),
    );
    const declared = await flatMapAsync(
      [...known.filter(({ instance }) => instance !== own), ...applied],
      ({ catalog }) =>
        catalog === null ? [] : cached(this.#byCatalog, catalog, () => resourcesIn(blobs, catalog).then(packagesIn)),
    );
    const packages = [...declared, ...(this.#unselected?.get(host) ?? [])];
    return packages.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, MAX_DECLARED_PACKAGES);
  }

  /** Adds an instance's own packages to its rules, because a catalog that is applied ahead of its turn lacks some. */
  async withOwn({ catalog }: Member, rules: PackageRules): Promise<PackageRules> {
    const own = catalog === null ? [] : packagesIn(await resourcesIn(this.#services.blobs, catalog));
    const declared = [...own, ...rules.declared].toSorted((a, b) => rankOf(a) - rankOf(b));
    return { ...rules, declared: declared.slice(0, MAX_DECLARED_PACKAGES) };
  }
}

const stepsIn = (changes: readonly Change[]) => changes.flatMap(transactionsOf).flatMap(({ steps }) => steps);

export const hasTransactions = (changes: readonly Change[]): boolean =>
  changes.some((change) => transactionsOf(change).length > 0);

/** Returns true if knowing these declarations could change the transactions of a plan. */
export function touchesAny(changes: readonly Change[], declared: readonly DeclaredPackage[]): boolean {
  const byName = Map.groupBy(declared, ({ name }) => name.split(':', 1).join());
  const isUnresolved = changes.flatMap(transactionsOf).some(({ unknown }) => unknown !== undefined);
  if (isUnresolved && declared.some(({ version }) => version !== undefined)) return true;
  return stepsIn(changes).some(({ name, to }) =>
    byName
      .get(name.split(':', 1).join())
      ?.some(({ version, absent }) => to === null || absent === true || (version ?? to) !== to),
  );
}

/** After such a change, the package lists may no longer be the ones that the plan used. */
const mayChangeLists = (change: Change): boolean =>
  change.action !== 'keep' &&
  (changesPackageSources(change) || transactionsOf(change).some(({ unknown }) => unknown !== undefined));

/** Returns another instance on the host that may change the package lists. */
const listsChangedBy = (own: InstanceId, onHost: readonly PlannedMember[]): InstanceId | undefined =>
  onHost.find(({ instance, planned }) => instance !== own && planned?.changes.some(mayChangeLists))?.instance;

/**
 * Returns the removals that other plans on the host list for packages that this one keeps. Whichever role drops a shared
 * package last removes it, and by then nothing may need it.
 */
function sharedRemovals(own: readonly Change[], onHost: readonly PlannedMember[]): readonly PackageStep[] {
  const kept = new Set(
    own.filter(({ kind, action }) => isPackageKind(kind) && action === 'keep').map(({ key }) => key),
  );
  if (kept.size === 0) return [];
  return stepsIn(onHost.flatMap(({ planned }) => planned?.changes ?? [])).filter(
    ({ name, to }) => to === null && kept.has(name),
  );
}

/** Returns the rules that hold an instance's apply to the transactions in its plan. */
export async function packageRulesFor(
  { instance, planned }: PlannedMember,
  onHost: readonly (Member & PlannedMember)[],
  packages: DeclaredPackages,
): Promise<PackageRules> {
  const wasRead = isOkOrChanged(planned?.outcome);
  if (!wasRead || listsChangedBy(instance, onHost) !== undefined)
    return { declared: await packages.besides(instance, onHost) };
  const unknownFrom = planned.changes.find(mayChangeLists)?.index;
  // A warning about held-back updates means that the plan may depend on another role's pins without having a change.
  const involvesPackages =
    unknownFrom !== undefined || [...planned.changes, ...planned.warnings].some(({ kind }) => isPackageKind(kind));
  const steps = [...stepsIn(planned.changes), ...sharedRemovals(planned.changes, onHost)];
  return {
    declared: involvesPackages ? await packages.besides(instance, onHost) : [],
    planned: [...new Set(steps.map(stepId))].slice(0, MAX_PLANNED_STEPS),
    ...(unknownFrom !== undefined && { unknownFrom }),
  };
}

/** Returns a note if an instance's transactions look final in its plan, although another role may change them. */
export function uncertainTransactionNotes(
  { instance, planned }: PlannedMember,
  onHost: readonly PlannedMember[],
): readonly RunEventOf<'noted'>[] {
  const looksFinal = planned?.changes.flatMap(transactionsOf).some(({ unknown }) => unknown === undefined);
  const other = looksFinal ? listsChangedBy(instance, onHost) : undefined;
  if (other === undefined) return [];
  const note = `its package transactions may change, because ${other} changes the package sources or lists`;
  return [{ event: 'noted', about: instance, note }];
}

/** An older agent runs apt without simulating it first. */
export function olderAgentWarnings(revision: number | undefined, changes: readonly Change[]): readonly Warning[] {
  if (revision === undefined || revision >= REVISION_OF_TRANSACTIONS) return [];
  const text = diagnostic(
    'agent_too_old',
    'this agent is too old to check package transactions, so apt may change or remove other packages, which a rollback does not restore',
  );
  return changes
    .filter(({ kind, action }) => isPackageKind(kind) && action !== 'keep' && action !== 'remove')
    .slice(0, 1)
    .map((change) => warningAbout(change, text));
}
