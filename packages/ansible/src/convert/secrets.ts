import { type Dict, isDict, isList } from '../jinja/values.ts';
import { literal, SourceCode } from './expression.ts';
import { DecryptedText } from './load-project.ts';

/** A secret for the controller's store. It is never written to a file. */
export interface FoundSecret {
  readonly name: string;
  readonly value: string;
}

/** The inventory variable through which plays read their secrets, since only a site can call `secret()`. */
export const PLAY_SECRETS = 'rolecall_secrets';

/** Collects decrypted strings, and replaces them with references. */
export class Secrets {
  readonly #values = new Map<string, string>();
  readonly #ofPlays = new Set<string>();
  readonly #fingerprint: ((value: string) => string) | undefined;
  /** The files that `password` lookups would create, with their contents. */
  readonly newPasswords = new Map<string, string>();

  constructor(fingerprint?: (value: string) => string) {
    this.#fingerprint = fingerprint;
  }

  get found(): readonly FoundSecret[] {
    return [...this.#values].map(([name, value]) => ({ name, value }));
  }

  /** The value of `PLAY_SECRETS`. */
  get ofPlays(): Dict {
    return Object.fromEntries([...this.#ofPlays].map((name) => [name, call(name)]));
  }

  /** Replaces secrets with calls of `secret()`. */
  inInventory(values: Dict): Dict {
    return this.#replace(values, '', call) as Dict;
  }

  /** Replaces secrets with Jinja that reads them from the inventory. */
  inPlay(values: Dict): Dict {
    return this.#replace(values, '', (name) => {
      this.#ofPlays.add(name);
      return `{{ ${PLAY_SECRETS}['${name}'] }}`;
    }) as Dict;
  }

  #replace(value: unknown, path: string, reference: (name: string) => unknown): unknown {
    if (isList(value)) return value.map((item, i) => this.#replace(item, `${path}-${i + 1}`, reference));
    if (isDict(value)) {
      return Object.fromEntries(
        Object.entries(value).map(([name, item]) => [name, this.#replace(item, `${path}-${name}`, reference)]),
      );
    }
    if (!(value instanceof DecryptedText)) return value;
    if (value.text === '') return '';
    // Identical values share one secret across hosts. A different value gets a numbered name.
    const base = `ansible/${path
      .replace(/[^A-Za-z0-9]+/g, '-')
      .replace(/^-|-$/g, '')
      .toLowerCase()}`;
    let name = this.#fingerprint === undefined ? base : `${base.slice(0, 150)}.${this.#fingerprint(value.text)}`;
    for (let count = 2; this.#values.has(name) && this.#values.get(name) !== value.text; count++)
      name = `${base}-${count}`;
    this.#values.set(name, value.text);
    return reference(name);
  }
}

const call = (name: string): SourceCode => new SourceCode(`secret(${literal(name)})`);
