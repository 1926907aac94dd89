import { readFileSync, type Stats, statSync } from 'node:fs';
import { codeOf } from '../error.ts';
import { isSettled, stampOf } from './digests.ts';

interface Kept {
  /** The stamp, or the content of a file that is too young to be known by its stamp. */
  readonly knownBy: string | Buffer;
  readonly value: unknown;
}

/** Enough for /etc/passwd, which is consulted for every file that is written after a new user. An idle agent must not hold dpkg's status. */
const MAX_COMPARED_BYTES = 128 * 1024;

/** What files of the system amount to (dpkg's status, users, groups), parsed again only after they changed. */
export class ParsedFiles {
  /** By path, and by the function that made the value. */
  readonly #kept = new Map<string, Map<unknown, Kept>>();

  /** Nothing where there is no such file. `parse` must always be the same function. */
  get<Value>(path: string, parse: (bytes: Uint8Array) => Value): Value | undefined {
    const now = Date.now();
    const stats = statSync(path, { throwIfNoEntry: false });
    if (stats === undefined) return undefined;
    const kept = this.#kept.get(path)?.get(parse);
    if (kept?.knownBy === stampOf(stats)) return kept.value as Value;
    return this.#read(path, parse, stats, now);
  }

  #read<Value>(path: string, parse: (bytes: Uint8Array) => Value, stats: Stats, now: number): Value | undefined {
    const bytes = readIfThere(path);
    if (bytes === undefined) return undefined;
    const after = statSync(path, { throwIfNoEntry: false });
    const isSame = after !== undefined && stampOf(after) === stampOf(stats);
    const values = this.#kept.get(path) ?? new Map<unknown, Kept>();
    const kept = values.get(parse);
    const value =
      typeof kept?.knownBy === 'object' && kept.knownBy.equals(bytes) ? (kept.value as Value) : parse(bytes);
    if (isSame && isSettled(stats, now)) values.set(parse, { knownBy: stampOf(stats), value });
    else if (bytes.length <= MAX_COMPARED_BYTES) values.set(parse, { knownBy: bytes, value });
    else values.delete(parse);
    this.#kept.set(path, values);
    return value;
  }
}

function readIfThere(path: string): Buffer | undefined {
  try {
    return readFileSync(path);
  } catch (thrown) {
    if (codeOf(thrown) === 'ENOENT') return undefined;
    throw thrown;
  }
}
