import { createHash } from 'node:crypto';
import { type EvaluatorCall, SHARED_PARTS, type Sha256, type SharedPart } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { mapInTimeSlices } from '../../time-slicing.ts';

/** Input that many calls share, with its length as JSON. */
export interface Part {
  readonly hash: Sha256;
  readonly length: number;
  readonly value: object;
}

/** A call split into its own fields, and the input that it shares with other calls for the same use. */
export interface Divided {
  readonly brief: object;
  readonly shared: { readonly [P in SharedPart]?: Sha256 };
  readonly parts: readonly Part[];
}

/** Caches parts by object identity. Callers pass the same objects for every host of a use, and never mutate them. */
const cache = new WeakMap<object, Promise<Part>>();

function partOf(value: object): Promise<Part> {
  const part = cache.get(value) ?? readPart(value);
  cache.set(value, part);
  return part;
}

/**
 * Hashes a value as JSON. A list is hashed item by item, so that the facts of thousands of hosts do not block the event
 * loop. Their keys are not sorted: that would take longer than the rest, and another order only causes a cache miss.
 */
async function readPart(value: object): Promise<Part> {
  const hash = createHash('sha256');
  let length = 0;
  const append = (text: string): void => {
    hash.update(text);
    length += text.length;
  };
  if (Array.isArray(value)) {
    await mapInTimeSlices(value, (item) => append(`${length === 0 ? '[' : ','}${JSON.stringify(item)}`));
    append(length === 0 ? '[]' : ']');
  } else append(canonical(value));
  return { hash: hash.digest('hex') as Sha256, length, value };
}

/** Separates the parts of a call that grow with the number of hosts in its use. */
export async function splitSharedParts(call: EvaluatorCall): Promise<Divided> {
  if (!('peers' in call)) return { brief: call, shared: {}, parts: [] };
  const { peers, params, decided, ...brief } = call;
  const parts = { peers: await partOf(peers), params: await partOf(params), decided: await partOf(decided) };
  const shared = Object.fromEntries(SHARED_PARTS.map((name) => [name, parts[name].hash]));
  return { brief, shared, parts: Object.values(parts) };
}
