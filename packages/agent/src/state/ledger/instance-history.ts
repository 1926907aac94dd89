import type { Catalog, CatalogResource, Removal, Sha256 } from '@rolecall/protocol';
import { partsOfInstance, resourceId } from '@rolecall/protocol/id-parts';
import type { DeclarationRef, Ledger } from './ledger.ts';

/** A resource that was written for an instance but is no longer in its catalog. Plain data. */
export interface Leftover extends DeclarationRef {
  /** `KIND:KEY` */
  readonly id: string;
  /** True if the agent created it. */
  readonly made: boolean;
  /** Another instance owns parts of it too, so only this instance's parts are removed. */
  readonly shared?: true;
}

/** A resource that moves to another instance on this host. */
export interface TransferredResource extends DeclarationRef {
  readonly id: string;
  readonly to: string;
}

/**
 * Filters and maps the resources of a previously applied catalog, in order. Those that `choose` maps to undefined are
 * skipped.
 */
export type FromCatalog = <T>(
  hash: Sha256,
  choose: (resource: CatalogResource, index: number) => T | undefined,
) => Promise<readonly T[]>;

/** Returns true if a resource manages only parts of something, such as a file. */
export type OwnsParts = (resource: CatalogResource) => boolean;

/** The declarations of a shared resource. */
export interface Declarations {
  /** This instance's earlier declarations, under any of its names. */
  readonly former: readonly CatalogResource[];
  readonly others: readonly CatalogResource[];
}

/** Another instance on this host, and the catalog that it is about to get. */
export interface Sibling {
  readonly instance: string;
  readonly catalog: Sha256;
  /** Its catalog before the run, if that is a different one. */
  readonly applied?: Sha256 | undefined;
  /** Its turn is still to come, and its plan changes a service. */
  readonly due?: true | undefined;
}

const idOf = ({ kind, key }: CatalogResource): string => resourceId(kind, key);

/** The ledger's history for a catalog's instance and the host's other instances. Computed lazily and cached. */
export class InstanceHistory {
  readonly #catalog: Catalog;
  readonly #hash: Sha256;
  readonly #ledger: Ledger;
  readonly #fromCatalog: FromCatalog;
  readonly #ownsParts: OwnsParts;
  #own: Promise<Entries> | undefined;
  #others: Promise<Entries> | undefined;

  constructor(
    catalog: Catalog,
    hash: Sha256,
    ledger: Ledger,
    fromCatalog: FromCatalog,
    ownsParts: OwnsParts = () => false,
  ) {
    this.#ownsParts = ownsParts;
    this.#catalog = catalog;
    this.#hash = hash;
    this.#ledger = ledger;
    this.#fromCatalog = fromCatalog;
  }

  /**
   * Returns the resources that the ledger has for this instance, under any of its names, but that the catalog no longer
   * declares. They are in removal order, last declared first. Resources that another instance declares or is taking
   * over are excluded, unless they are shared in parts.
   * @param siblings In a plan, the ledger does not yet show what these instances drop in the same run.
   */
  async leftovers(siblings: readonly Sibling[] = []): Promise<readonly Leftover[]> {
    const { resources, elsewhere = [] } = this.#catalog;
    if (this.#isSettled) return [];
    const declared = new Set<string>(resources.map(idOf));
    const moving = new Set<string>(elsewhere.map(({ id }) => id));
    const own = await this.#ownEntries();
    const undeclared = [...own.byId.values()].filter(
      ({ id }) => !declared.has(id) && (!moving.has(id) || own.inParts.has(id)),
    );
    if (undeclared.length === 0) return [];
    const others = await this.#otherEntries();
    const mayDropTogether = siblings.length > 0 && undeclared.some(({ id }) => others.byId.has(id));
    const remaining = mayDropTogether ? await this.#declaredAfter(siblings) : others.byId;
    return undeclared
      .flatMap((entry): readonly Leftover[] => {
        if (!others.byId.has(entry.id)) return moving.has(entry.id) ? [] : [entry];
        if (own.inParts.has(entry.id)) return [{ ...entry, shared: true }];
        return remaining.has(entry.id) || moving.has(entry.id) ? [] : [entry];
      })
      .reverse();
  }

  /** Returns the IDs that other instances will declare once the siblings have their new catalogs. */
  async #declaredAfter(siblings: readonly Sibling[]): Promise<ReadonlySet<string>> {
    const unchanged = this.#otherNames.filter((name) => !siblings.some(({ instance }) => instance === name));
    const ids = new Set((await entriesOf(this.#ledger, unchanged, this.#fromCatalog, this.#ownsParts)).byId.keys());
    for (const { catalog } of siblings) for (const id of await this.#fromCatalog(catalog, idOf)) ids.add(id);
    return ids;
  }

  /**
   * Returns the earlier declarations of a shared resource. Returns undefined if there are none or the catalog is
   * unchanged.
   */
  async partsOf(id: string): Promise<Declarations | undefined> {
    if (this.#isSettled) return undefined;
    const former = (await this.#ownEntries()).inParts.get(id);
    return former === undefined ? undefined : { former, others: await this.othersOf(id) };
  }

  /** Returns other instances' declarations of a shared resource. */
  async othersOf(id: string): Promise<readonly CatalogResource[]> {
    return (await this.#otherEntries()).inParts.get(id) ?? [];
  }

  /** Whether `instance` is this instance, under its current or a previous name. */
  isOwn(instance: string): boolean {
    return this.#names.includes(instance);
  }

  /** True if only this catalog has been written for the instance. */
  get #isSettled(): boolean {
    return this.#names.every((name) => isSettled(this.#ledger, name, this.#hash));
  }

  /** Returns the resources that are new to this instance according to the ledger. */
  async newAmong<One extends { readonly resource: CatalogResource }>(
    declared: readonly One[],
  ): Promise<readonly One[]> {
    const { byId } = await this.#ownEntries();
    return declared.filter(({ resource }) => !byId.has(idOf(resource)));
  }

  /** Returns each resource's removal setting from earlier catalogs. Empty if the catalog is unchanged. */
  async removals(): Promise<ReadonlyMap<string, Removal | undefined>> {
    return this.#isSettled ? new Map() : (await this.#ownEntries()).removals;
  }

  /** Returns the last applied declarations of these resources, by ID. Empty if the catalog is unchanged. */
  async lastDeclared(ids: ReadonlySet<string>): Promise<ReadonlyMap<string, CatalogResource>> {
    const found = new Map<string, CatalogResource>();
    if (ids.size === 0 || this.#isSettled) return found;
    for (const catalog of this.#names.flatMap((name) => this.#ledger.instances[name]?.catalogs ?? [])) {
      const chosen = await this.#fromCatalog(catalog, (resource) => (ids.has(idOf(resource)) ? resource : undefined));
      for (const resource of chosen) found.set(idOf(resource), resource);
    }
    return found;
  }

  /** Returns the resources that move from this instance to another one on this host that doesn't have them yet. */
  async passedOn(): Promise<readonly TransferredResource[]> {
    const { elsewhere = [] } = this.#catalog;
    if (elsewhere.length === 0) return [];
    const [{ byId: own }, { byId: theirs }] = [await this.#ownEntries(), await this.#otherEntries()];
    return elsewhere.flatMap(({ id, instance: to }) => {
      const isHere = partsOfInstance(to).host === partsOfInstance(this.#catalog.instance).host;
      const entry = theirs.has(id) || !isHere ? undefined : own.get(id);
      return entry === undefined ? [] : [{ id, to, catalog: entry.catalog, index: entry.index }];
    });
  }

  /** The instance's current and former names. */
  get #names(): readonly string[] {
    return [...this.#catalog.formerly, this.#catalog.instance];
  }

  get #otherNames(): readonly string[] {
    return Object.keys(this.#ledger.instances).filter((name) => !this.isOwn(name));
  }

  #ownEntries(): Promise<Entries> {
    this.#own ??= entriesOf(this.#ledger, this.#names, this.#fromCatalog, this.#ownsParts);
    return this.#own;
  }

  /** Loads the ledger entries of all other instances on this host. */
  #otherEntries(): Promise<Entries> {
    this.#others ??= entriesOf(this.#ledger, this.#otherNames, this.#fromCatalog, this.#ownsParts);
    return this.#others;
  }
}

interface Entries {
  readonly byId: ReadonlyMap<string, Leftover>;
  /** Declarations that manage only parts of a resource. There can be several after a failed apply. */
  readonly inParts: ReadonlyMap<string, readonly CatalogResource[]>;
  readonly removals: ReadonlyMap<string, Removal | undefined>;
}

/** Returns true if only this catalog has been written, in which case there can be no leftovers. */
function isSettled(ledger: Ledger, name: string, hash: Sha256): boolean {
  const { catalogs = [], others = {} } = ledger.instances[name] ?? {};
  return catalogs.every((catalog) => catalog === hash) && Object.keys(others).length === 0;
}

/** Loads the ledger entries of these instances by id, in the order they were applied. */
async function entriesOf(
  ledger: Ledger,
  names: readonly string[],
  fromCatalog: FromCatalog,
  ownsParts: OwnsParts,
): Promise<Entries> {
  const byId = new Map<string, Leftover>();
  const owning: CatalogResource[] = [];
  const removals = new Map<string, Removal | undefined>();
  for (const name of names) {
    const { catalogs = [], others = {} } = ledger.instances[name] ?? {};
    const add = (id: string, place: DeclarationRef): void => {
      byId.delete(id);
      byId.set(id, { id, ...place, made: ledger.made[id] === true });
    };
    const visit = (resource: CatalogResource): string => {
      if (ownsParts(resource)) owning.push(resource);
      removals.set(idOf(resource), resource.remove);
      return idOf(resource);
    };
    for (const catalog of catalogs) {
      for (const [index, id] of (await fromCatalog(catalog, visit)).entries()) add(id, { catalog, index });
    }
    for (const [id, place] of Object.entries(others)) add(id, place);
    for (const [catalog, places] of Map.groupBy(Object.values(others), (place) => place.catalog)) {
      const indices = new Set(places.map(({ index }) => index));
      await fromCatalog(catalog, (resource, index) => (indices.has(index) ? visit(resource) : undefined));
    }
  }
  return { byId, inParts: Map.groupBy(owning, idOf), removals };
}
