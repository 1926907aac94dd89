import type { Host, Observed } from '@rolecall/resources';
import { readOne } from './advance.ts';
import type { BoundResource } from './bound.ts';

/** Initial read-ahead after a write. It is multiplied by `GROWTH` after each read. */
const INITIAL_READ_AHEAD = 16;
const GROWTH = 8;

/** The observed state of each resource. */
export type Observations = Map<BoundResource, Observed<object>>;

/**
 * Reads resources in batches, grouped by kind. A write invalidates earlier reads (a package may install files), so the
 * read-ahead then restarts small, with only the kind that is needed, and grows. Consecutive writes each cost one small
 * read, and a single write among many resources costs little more than a second pass.
 */
export class BatchReader {
  readonly #resources: readonly BoundResource[];
  readonly #host: Host;
  readonly #cache: Map<number, Observed<object>>;
  #readAhead = Number.POSITIVE_INFINITY;
  /** The number of actions that were read since the last write. */
  #actionsRead = 0;
  #hasWritten = false;

  /**
   * @param host The host used for batched reads.
   * @param seen Earlier observations. The map is cleared, because it may hold whole files that must be freed at the
   * first write.
   */
  constructor(resources: readonly BoundResource[], host: Host, seen: Observations = new Map()) {
    this.#cache = new Map([...seen].map(([{ index }, observed]) => [index, observed]));
    seen.clear();
    this.#resources = resources;
    this.#host = host;
  }

  async read(bound: BoundResource): Promise<Observed<object>> {
    if (!this.#cache.has(bound.index)) await this.#readFrom(bound);
    if (bound.provider.action === 'run') this.#actionsRead++;
    return this.#cache.get(bound.index) ?? readOne(bound);
  }

  /** Invalidates all cached reads. Call it for every write. */
  forget(): void {
    this.#cache.clear();
    this.#readAhead = INITIAL_READ_AHEAD;
    this.#actionsRead = 0;
    this.#hasWritten = true;
  }

  /** Reads a batch of resources that will be applied together. */
  async prepare(run: readonly BoundResource[]): Promise<void> {
    const [missing, ...rest] = run.filter((bound) => !this.#cache.has(bound.index));
    if (missing === undefined) return;
    // Writes tend to be followed by more writes, so don't read ahead past the batch.
    if (rest.length > 0 && this.#readAhead === INITIAL_READ_AHEAD) {
      this.#readAhead *= GROWTH;
      await this.#load([missing, ...rest]);
    } else if (this.#readAhead > run.length) await this.#readFrom(missing);
    else if (rest.length > 0) await this.#load([missing, ...rest]);
  }

  async #readFrom({ index, provider }: BoundResource): Promise<void> {
    const next = this.#resources.filter(
      (bound) => bound.index >= index && bound.index < index + this.#readAhead && !this.#cache.has(bound.index),
    );
    this.#readAhead *= GROWTH;
    const byKind = Map.groupBy(next, (bound) => bound.provider);
    // Reading an action runs its guard, so risk no more of those than have just passed.
    const limit = provider.action === 'run' ? this.#actionsRead : undefined;
    const kinds = this.#hasWritten ? [byKind.get(provider)?.slice(0, limit) ?? []] : [...byKind.values()];
    await Promise.all(kinds.filter(({ length }) => length > 1).map((sameKind) => this.#load(sameKind)));
  }

  async #load(sameKind: readonly BoundResource[]): Promise<void> {
    for (const [{ index }, observed] of await readAll(sameKind, this.#host)) this.#cache.set(index, observed);
  }
}

/**
 * Reads resources of one kind in a single call. If that fails, the result is empty and the caller reads each one
 * separately, so that only the culprit fails.
 */
export async function readAll(sameKind: readonly BoundResource[], host = sameKind[0]?.host): Promise<Observations> {
  const found = new Map<BoundResource, Observed<object>>();
  const [first] = sameKind;
  if (first === undefined || host === undefined) return found;
  const observed: readonly Observed<object>[] = await first.provider
    .read(
      host,
      sameKind.map((bound) => bound.params),
    )
    .catch(() => []);
  for (const [i, bound] of sameKind.entries()) {
    const state = observed[i];
    if (state !== undefined) found.set(bound, state);
  }
  return found;
}
