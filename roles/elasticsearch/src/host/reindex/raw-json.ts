import { type Decoder, decodeJson, text } from '../api/decode.ts';
import { ReplyError } from '../api/errors.ts';

const [QUOTE, BACKSLASH, COMMA, COLON, OPEN_OBJECT, CLOSE_OBJECT, OPEN_ARRAY, CLOSE_ARRAY] = Buffer.from('"\\,:{}[]');

/** Splits an array into its items, or an object into alternating keys and values. */
function split(json: Buffer): readonly Buffer[] {
  const parts: Buffer[] = [];
  let [depth, start, isInString] = [0, 0, false];
  for (let at = 0; at < json.length; at++) {
    const byte = json[at];
    if (isInString) {
      if (byte === BACKSLASH) at++;
      else if (byte === QUOTE) isInString = false;
    } else if (byte === QUOTE) {
      isInString = true;
    } else if (byte === OPEN_OBJECT || byte === OPEN_ARRAY) {
      if (++depth === 1) start = at + 1;
    } else if (depth === 1 && (byte === COMMA || byte === COLON)) {
      parts.push(json.subarray(start, at));
      start = at + 1;
    } else if ((byte === CLOSE_OBJECT || byte === CLOSE_ARRAY) && --depth === 0) {
      const last = json.subarray(start, at);
      return parts.length === 0 && last.toString().trim() === '' ? [] : [...parts, last];
    }
  }
  throw new ReplyError('the reply is not valid JSON');
}

/** A JSON value that keeps its bytes. Parsing it would round large numbers, reorder keys, and change escapes. */
export class RawJson {
  readonly bytes: Buffer;
  #members: ReadonlyMap<string, RawJson> | undefined;

  constructor(bytes: Buffer) {
    this.bytes = bytes;
  }

  get items(): readonly RawJson[] {
    return split(this.bytes).map((bytes) => new RawJson(bytes));
  }

  get members(): ReadonlyMap<string, RawJson> {
    this.#members ??= new Map(
      this.items.flatMap((key, index, parts) => {
        const value = parts[index + 1];
        return index % 2 === 0 && value !== undefined ? [[key.decode(text), value] as const] : [];
      }),
    );
    return this.#members;
  }

  /** Throws if the object has no such member. */
  member(key: string): RawJson {
    const value = this.members.get(key);
    if (value === undefined) throw new ReplyError(`the reply has no "${key}"`);
    return value;
  }

  decode<T>(decoder: Decoder<T>): T {
    return decodeJson(this.bytes, decoder, 'the reply');
  }

  toString(): string {
    return this.bytes.toString();
  }
}

/** Like `JSON.stringify`, but inserts each `RawJson` unchanged. */
export function stringify(value: unknown): string {
  if (value instanceof RawJson) return value.toString();
  if (Array.isArray(value)) return `[${value.map(stringify).join(',')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const members = Object.entries(value).filter(([, member]) => member !== undefined);
  return `{${members.map(([key, member]) => `${JSON.stringify(key)}:${stringify(member)}`).join(',')}}`;
}
