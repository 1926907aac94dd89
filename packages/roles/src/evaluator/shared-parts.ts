import { EvaluatorCall, type Json, type RoleContext, SHARED_PARTS, type SharedPart } from '@rolecall/protocol';
import { z } from 'zod';

type Parts = { [P in SharedPart]?: RoleContext[P] };

/** Cache fields of a call: references to cached parts by hash, and new parts to cache. */
const Sharing = z.looseObject({
  forget: z.literal(true).optional(),
  keep: z.record(z.string(), z.unknown()).default({}),
  shared: z.partialRecord(z.enum(SHARED_PARTS), z.string()).default({}),
});

/** A leading chunk of a list that is too long for one line. The final chunk arrives in `keep`. */
const Chunk = z.looseObject({ forget: z.literal(true).optional(), add: z.string(), items: z.array(z.unknown()) });

/** Deep-freezes shared input. If a role mutated it, results would depend on the order of calls. */
function freeze(value: unknown): void {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value)) return;
  Object.freeze(value);
  for (const inner of Object.values(value)) freeze(inner);
}

/**
 * Caches the input that calls for one use share: hosts with their facts, parameters and the decision. With many hosts
 * these dominate the payload, so each is sent once and then referenced by hash.
 */
export class SharedPartCache {
  readonly #parts = new Map<string, Json>();
  readonly #partial = new Map<string, unknown[]>();
  readonly #complete: (peers: readonly unknown[]) => void;

  /** `complete` adds the host properties that are not serialised. */
  constructor(complete: (peers: readonly unknown[]) => void = () => undefined) {
    this.#complete = complete;
  }

  /** Stores the line if it is a leading chunk. Returns false if it is a call. */
  takes(line: object): boolean {
    if (!('add' in line)) return false;
    const { forget, add, items } = Chunk.parse(line);
    if (forget) this.#forget();
    this.#partial.set(add, [...(this.#partial.get(add) ?? []), ...items]);
    return true;
  }

  /** Parses a line into a complete call, filling in the cached parts. */
  callOf(line: object): EvaluatorCall {
    const { forget, keep, shared, ...brief } = Sharing.parse(line);
    if (forget) this.#forget();
    const parts: Parts = {};
    for (const [name, hash] of Object.entries(shared) as [SharedPart, string][]) {
      if (!this.#parts.has(hash)) this.#keep(name, hash, keep[hash]);
      Object.assign(parts, { [name]: this.#parts.get(hash) });
    }
    // Validate with minimal placeholders instead of the large parts.
    const placeholders = {
      ...(parts.peers && { peers: parts.peers.slice(0, 1).map((peer) => ({ ...peer, facts: {} })) }),
      ...(parts.params && { params: {} }),
      ...(parts.decided && { decided: {} }),
    };
    return { ...EvaluatorCall.parse({ ...brief, ...placeholders }), ...parts } as EvaluatorCall;
  }

  /**
   * Does not validate. The controller has already checked the hosts' facts, and repeating that for a whole fleet would
   * dominate the run time.
   */
  #keep(name: SharedPart, hash: string, part: unknown): void {
    if (part === undefined) throw new RangeError(`no cached value for ${hash}`);
    const partial = this.#partial.get(hash);
    const whole = partial === undefined ? part : [...partial, ...(part as unknown[])];
    this.#partial.delete(hash);
    if (name === 'peers') this.#complete(whole as readonly unknown[]);
    freeze(whole);
    this.#parts.set(hash, whole as Json);
  }

  #forget(): void {
    this.#parts.clear();
    this.#partial.clear();
  }
}
