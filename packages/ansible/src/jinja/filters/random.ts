import { createHash, randomBytes } from 'node:crypto';
import type { Applied } from '../engine.ts';
import { JinjaError } from '../error.ts';
import { assertNotSecret, itemsOf, numberIn, representation } from '../values.ts';

const SIZE = 624;

/** The Mersenne Twister, seeded as in Python's `random.Random`, so that a seed gives the same values as in Ansible. */
class Twister {
  readonly #state = new Uint32Array(SIZE);
  #index = 0;

  constructor(seed: bigint) {
    const key: number[] = [];
    for (let rest = seed; rest > 0n || key.length === 0; rest >>= 32n) key.push(Number(rest & 0xffffffffn));
    const state = this.#state;
    const mixed = (i: number, factor: number) => Math.imul(this.#at(i - 1) ^ (this.#at(i - 1) >>> 30), factor);
    state[0] = 19650218;
    for (let i = 1; i < SIZE; i++) state[i] = mixed(i, 1812433253) + i;
    let i = 1;
    const update = (factor: number, addend: number): void => {
      state[i] = (this.#at(i) ^ mixed(i, factor)) + addend;
      if (++i < SIZE) return;
      state[0] = this.#at(SIZE - 1);
      i = 1;
    };
    for (let k = 0; k < Math.max(SIZE, key.length); k++) update(1664525, (key[k % key.length] ?? 0) + (k % key.length));
    for (let k = 1; k < SIZE; k++) update(1566083941, -i);
    state[0] = 0x80000000;
  }

  #at(index: number): number {
    return this.#state[index % SIZE] ?? 0;
  }

  #word(): number {
    const i = this.#index;
    const joined = (this.#at(i) & 0x80000000) | (this.#at(i + 1) & 0x7fffffff);
    let word = this.#at(i + 397) ^ (joined >>> 1) ^ (joined & 1 ? 0x9908b0df : 0);
    this.#state[i] = word;
    this.#index = (i + 1) % SIZE;
    word ^= word >>> 11;
    word ^= (word << 7) & 0x9d2c5680;
    word ^= (word << 15) & 0xefc60000;
    return (word ^ (word >>> 18)) >>> 0;
  }

  /** Returns an integer from 0 to `limit - 1`. */
  below(limit: number): number {
    const bits = BigInt(limit).toString(2).length;
    for (;;) {
      let value = 0n;
      for (let at = 0; at < bits; at += 32) value |= BigInt(this.#word() >>> Math.max(0, at + 32 - bits)) << BigInt(at);
      if (value < BigInt(limit)) return Number(value);
    }
  }
}

const integerOf = (bytes: Buffer): bigint => BigInt(`0x${bytes.toString('hex')}`);

function generatorFor(seed: unknown, mayVary: boolean): Twister {
  if (seed === undefined || seed === null) {
    if (mayVary) return new Twister(integerOf(randomBytes(64)));
    throw new JinjaError('on_host', 'a random value without `seed` is only known on the host: use t.onHost');
  }
  assertNotSecret(seed, 'a seed');
  if (typeof seed === 'string')
    return new Twister(integerOf(Buffer.concat([Buffer.from(seed), createHash('sha512').update(seed).digest()])));
  if (Number.isSafeInteger(seed)) return new Twister(BigInt(Math.abs(Number(seed))));
  throw new JinjaError('unsupported', `the seed ${representation(seed)} must be a string or an integer`);
}

/** @param mayVary allows calls without a seed, which a plan must not depend on */
export const randomFilters = (mayVary: boolean): Readonly<Record<string, Applied>> => ({
  random: (value, [first, stride, seed], named) => {
    const generator = generatorFor(named.seed ?? seed, mayVary);
    const [start, step] = [numberIn(named.start ?? first) ?? 0, numberIn(named.step ?? stride) || 1];
    const items = Number.isInteger(value) ? undefined : itemsOf(value);
    const count = items?.length ?? Math.ceil((Number(value) - start) / step);
    if (count <= 0) throw new JinjaError('value', 'random needs at least one value to choose from');
    return items === undefined ? start + step * generator.below(count) : items[generator.below(count)];
  },
  shuffle: (value, [seed], named) => {
    // Ansible ignores a seed that is 0 or empty.
    const [generator, items] = [generatorFor((named.seed ?? seed) || undefined, mayVary), [...itemsOf(value)]];
    for (let i = items.length - 1; i > 0; i--) {
      const other = generator.below(i + 1);
      [items[i], items[other]] = [items[other], items[i]];
    }
    return items;
  },
});
