import type { Change, Warning } from '@rolecall/protocol';
import { diagnostic, warningAbout } from '@rolecall/protocol/diagnostic';
import { isPackageKind, withTransaction } from '@rolecall/protocol/package-transaction';
import {
  type PackageParams,
  PackagePreview,
  type PackageUpdatesParams,
  type Previews,
} from '@rolecall/resources/package-preview';
import { predictedFailure } from '@rolecall/resources/predicted-failure';
import { messageOf } from '../../error.ts';
import { isRoutine } from '../engine/advance.ts';
import { batchAt } from '../engine/batch.ts';
import type { BoundResource } from '../engine/bound.ts';
import { type OnPlannedChange, type Planned, planCatalog } from '../engine/plan.ts';
import { readOnlyHost } from '../engine/read-only-host.ts';
import { hostWarnings } from './host-warnings.ts';
import type { ScopedCatalog } from './scope.ts';
import { mayChangeSources } from './sources.ts';

/** The controller waits three minutes for each part of a plan, so start no further simulation after this long. */
const SIMULATION_BUDGET_MS = 90_000;

/** Returns the index at which each resource's batch starts, as the apply will form them. */
function batchStarts(resources: readonly BoundResource[]): readonly number[] {
  const starts: number[] = [];
  for (let start = 0; start < resources.length; start = starts.length) {
    const size = resources[start]?.resource.parallel === undefined ? batchAt(resources, start).length : 1;
    starts.push(...Array.from({ length: size }, () => start));
  }
  return starts;
}

/** Adds transactions to a plan's package changes. It holds those back until their batch is complete. */
class TransactionPlanner {
  readonly warnings: Warning[] = [];
  readonly #resources: readonly BoundResource[];
  readonly #preview: PackagePreview;
  readonly #onChange: OnPlannedChange;
  #starts: readonly number[] | undefined;
  #pending: Change[] = [];
  #spentMs = 0;
  /** The index of the first resource whose change may alter the package sources. */
  #sourcesChangeAt = Number.POSITIVE_INFINITY;
  readonly #changed = new Set<number>();
  /** The first command that uses apt and never counts as a change, so that `add` does not see it. */
  readonly #routine: BoundResource | undefined;

  constructor({ resources, host }: ScopedCatalog, onChange: OnPlannedChange) {
    this.#resources = resources;
    this.#preview = new PackagePreview(readOnlyHost(host, () => []));
    this.#onChange = onChange;
    this.#routine = resources.find((bound) => isRoutine(bound) && mayChangeSources(bound));
  }

  async add(change: Change): Promise<void> {
    const bound = this.#resources[change.index];
    const [first] = this.#pending;
    if (first !== undefined && this.#batchOf(first) !== this.#batchOf(change)) await this.#flush();
    if (this.#routine !== undefined && this.#routine.index < change.index) this.#sourcesChange(this.#routine);
    if (isPackageKind(change.kind) && change.action !== 'keep') {
      this.#pending.push(change);
      this.#changed.add(change.index);
      return;
    }
    await this.#flush();
    if (bound !== undefined && change.action !== 'keep' && mayChangeSources(bound)) this.#sourcesChange(bound);
    await this.#onChange(change);
  }

  async end(): Promise<void> {
    await this.#flush();
    if (this.#routine !== undefined) this.#sourcesChange(this.#routine);
    for (const { index, resource, params, instead } of this.#resources.slice(this.#sourcesChangeAt)) {
      const followsLists =
        resource.kind === 'packageUpdates' || (resource.kind === 'package' && params.newest === true);
      if (followsLists && instead === undefined && !this.#changed.has(index)) {
        const message = `the apply may find updates that this plan cannot show: ${this.#preview.unknown}`;
        this.warnings.push(warningAbout(resource, diagnostic('updates_not_previewed', message)));
      }
    }
    this.warnings.push(...(await hostWarnings(this.#resources, this.#changed, this.#preview)));
  }

  #sourcesChange({ index, resource: { kind, key } }: BoundResource): void {
    this.#sourcesChangeAt = Math.min(this.#sourcesChangeAt, index);
    this.#preview.markUnknown(`${kind} ${key.slice(0, 200)} is applied first`);
  }

  #batchOf({ index }: Change): number | undefined {
    this.#starts ??= batchStarts(this.#resources);
    return this.#starts[index];
  }

  async #flush(): Promise<void> {
    const changes = this.#pending;
    if (changes.length === 0) return;
    this.#pending = [];
    const previews = await this.#previewsOf(changes.flatMap(({ index }) => this.#resources[index] ?? []));
    for (const change of changes) {
      const preview = previews.get(change.key);
      if (preview?.failure !== undefined) this.warnings.push(warningAbout(change, predictedFailure(preview.failure)));
      await this.#onChange(preview === undefined ? change : withTransaction(change, preview));
    }
  }

  async #previewsOf(batch: readonly BoundResource[]): Promise<Previews> {
    const started = performance.now();
    try {
      if (this.#spentMs > SIMULATION_BUDGET_MS) throw new Error('it takes too long on this host');
      return await this.#simulate(batch);
    } catch (error) {
      const unknown = `the transaction could not be simulated: ${messageOf(error).slice(0, 300)}`;
      this.#preview.markUnknown(unknown);
      return new Map(batch.map(({ resource }) => [resource.key, { steps: [], unknown }]));
    } finally {
      this.#spentMs += performance.now() - started;
    }
  }

  /** The casts are safe, because the parameters were validated when they were bound. */
  async #simulate(batch: readonly BoundResource[]): Promise<Previews> {
    const [first] = batch;
    if (first === undefined) return new Map();
    const { resource, provider, params, instead } = first;
    if (resource.kind === 'packageUpdates') return this.#preview.ofUpdates(params as PackageUpdatesParams);
    if (instead?.do === 'restore')
      return this.#preview.ofRestore(params as PackageParams, { state: provider.want(params) });
    const packages = batch.map((bound) => bound.params as PackageParams);
    return instead?.do === 'remove' ? this.#preview.ofRemoval(packages) : this.#preview.ofWrite(packages);
  }
}

/** Like `planCatalog`, but package changes include their transactions. */
export async function planWithTransactions(catalog: ScopedCatalog, onChange: OnPlannedChange): Promise<Planned> {
  const { resources, host } = catalog;
  if (host.packageScope === undefined) return planCatalog(resources, host, onChange);
  const planner = new TransactionPlanner(catalog, onChange);
  const planned = await planCatalog(resources, host, (change) => planner.add(change));
  await planner.end();
  return { ...planned, warnings: [...planner.warnings, ...planned.warnings] };
}
