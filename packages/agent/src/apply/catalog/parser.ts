import type { Catalog, Decoded } from '@rolecall/protocol';
import { parseShallow, refuse } from '@rolecall/protocol/json-text';
import { MAX_JSON_DEPTH } from '@rolecall/protocol/limits';
import { checkCatalog } from '../../connection/wire/decode.ts';

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const OPEN_ARRAY = 0x5b;
const CLOSE_ARRAY = 0x5d;
const OPEN_OBJECT = 0x7b;
const CLOSE_OBJECT = 0x7d;

/** Matches text that ends with the `resources` key. Only the last `KEY_BYTES` bytes are searched. */
const RESOURCES = /(?<!\\)"resources"\s*:\s*$/;
const KEY_BYTES = 64;

/**
 * A streaming parser that splits a catalog's JSON into resources, so that the full text is never in memory. For 10,000
 * resources that would be 12 MB, once as bytes and again as a string. Nesting depth is checked before parsing. The
 * remainder is parsed at the end, with a `0` in place of each resource.
 */
export class CatalogStreamParser {
  readonly #onResource: (resource: unknown, index: number) => void;
  #count = 0;
  /** The text outside the resources, as Latin-1 (one character per byte). */
  #rest = '';
  /** Earlier chunks of the resource being read. */
  #open: Buffer[] | undefined;
  #depth = 0;
  #inString = false;
  #isEscaped = false;
  #inResources = false;
  #error: Extract<Decoded<never>, { ok: false }> | undefined;

  /** @param onResource Called with each element of `resources`, unvalidated. */
  constructor(onResource: (resource: unknown, index: number) => void) {
    this.#onResource = onResource;
  }

  /** Consumes the next chunk. The caller may reuse the buffer afterwards. */
  push(bytes: Buffer): void {
    let from = 0;
    for (let i = 0; i < bytes.length && this.#error === undefined;) {
      if (this.#inString) {
        i = this.#skipString(bytes, i);
        continue;
      }
      const c = bytes[i];
      if (c === QUOTE) this.#inString = true;
      else if (c === OPEN_OBJECT || c === OPEN_ARRAY) from = this.#enter(bytes, from, i);
      else if (c === CLOSE_OBJECT || c === CLOSE_ARRAY) from = this.#leave(bytes, from, i);
      i++;
    }
    if (this.#open === undefined) this.#rest += bytes.toString('latin1', from);
    else this.#open.push(Buffer.from(bytes.subarray(from)));
  }

  /** Returns the catalog without its resources, or a decoding error. */
  end(): Decoded<unknown> {
    if (this.#error !== undefined) return this.#error;
    const parsed = parseShallow(Buffer.from(this.#rest, 'latin1').toString('utf8'));
    if (!parsed.ok) return parsed;
    const { resources } = Object(parsed.message) as { readonly resources?: unknown };
    const isWhole = Array.isArray(resources) && resources.length === this.#count;
    return isWhole ? parsed : refuse('malformed', 'resources: must be a list of objects');
  }

  /** Returns the index just past the end of the string, or the chunk's length if the string continues. */
  #skipString(bytes: Buffer, start: number): number {
    let i = start;
    if (this.#isEscaped) i++;
    this.#isEscaped = false;
    for (; i < bytes.length; i++) {
      const c = bytes[i];
      if (c === QUOTE) {
        this.#inString = false;
        return i + 1;
      }
      if (c === BACKSLASH) i++;
    }
    this.#isEscaped = i > bytes.length;
    return bytes.length;
  }

  /** Handles an opening bracket. Like `#leave`, returns the index of the first unconsumed byte. */
  #enter(bytes: Buffer, from: number, i: number): number {
    const depth = this.#depth++;
    if (this.#depth > MAX_JSON_DEPTH) this.#error = refuse('malformed', `nested deeper than ${MAX_JSON_DEPTH}`);
    if (depth === 1 && bytes[i] === OPEN_ARRAY) this.#inResources = RESOURCES.test(this.#before(bytes, from, i));
    if (!this.#inResources || depth !== 2 || bytes[i] !== OPEN_OBJECT) return from;
    this.#rest += `${bytes.toString('latin1', from, i)}0`;
    this.#open = [];
    return i;
  }

  #leave(bytes: Buffer, from: number, i: number): number {
    this.#depth--;
    if (this.#depth === 1) this.#inResources = false;
    if (this.#open === undefined || this.#depth !== 2) return from;
    const last = bytes.subarray(from, i + 1);
    const parsed = parseShallow((this.#open.length === 0 ? last : Buffer.concat([...this.#open, last])).toString());
    this.#open = undefined;
    if (parsed.ok) this.#onResource(parsed.message, this.#count++);
    else this.#error = parsed;
    return i + 1;
  }

  #before(bytes: Buffer, from: number, i: number): string {
    return this.#rest.slice(-KEY_BYTES) + bytes.toString('latin1', Math.max(from, i - KEY_BYTES), i);
  }
}

/** Parses and validates a complete catalog. */
export class CatalogParser {
  readonly #resources: unknown[] = [];
  readonly #text = new CatalogStreamParser((resource) => this.#resources.push(resource));

  push(bytes: Buffer): void {
    this.#text.push(bytes);
  }

  /** Returns the catalog, or a decoding error. */
  end(): Decoded<Catalog> {
    const rest = this.#text.end();
    return rest.ok ? checkCatalog(Object.assign(Object(rest.message), { resources: this.#resources })) : rest;
  }
}
