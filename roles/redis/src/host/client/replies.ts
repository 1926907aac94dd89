import { ProgramError } from '@rolecall/roles/program';

const unexpected = (expected: string, reply: unknown): ProgramError =>
  new ProgramError(`expected ${expected} in the reply, but got ${JSON.stringify(reply)?.slice(0, 200)}`);

export function asText(reply: unknown): string {
  if (typeof reply === 'string') return reply;
  throw unexpected('text', reply);
}

export function asList(reply: unknown): readonly unknown[] {
  if (Array.isArray(reply)) return reply;
  throw unexpected('a list', reply);
}

/** The named values in a reply. Except for `get`, its accessors throw if a value is missing or malformed. */
export class Fields extends Map<string, string> {
  /** Reads a list of alternating names and values. */
  static fromPairs(reply: unknown): Fields {
    const items = asList(reply);
    const fields = new Fields();
    for (let at = 0; at < items.length; at += 2) fields.set(asText(items[at]), asText(items[at + 1]));
    return fields;
  }

  /** Reads entries such as `role:master`, and skips those without the separator. */
  static fromEntries(entries: readonly string[], separator: string): Fields {
    const fields = new Fields();
    for (const entry of entries) {
      const at = entry.indexOf(separator);
      if (at > 0) fields.set(entry.slice(0, at), entry.slice(at + 1));
    }
    return fields;
  }

  static fromInfo(reply: unknown): Fields {
    return Fields.fromEntries(asText(reply).split(/\r?\n/), ':');
  }

  text(name: string): string {
    const value = this.get(name);
    if (value === undefined) throw unexpected(`the field ${name}`, [...this.keys()]);
    return value;
  }

  bigint(name: string): bigint {
    const value = this.text(name);
    if (!/^-?\d+$/.test(value)) throw unexpected(`an integer for ${name}`, value);
    return BigInt(value);
  }

  number(name: string): number {
    return Number(this.bigint(name));
  }
}
