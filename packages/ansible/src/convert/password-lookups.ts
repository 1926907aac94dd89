import { randomInt } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { JinjaError } from '../jinja/error.ts';
import { ansibleEngine } from '../jinja/index.ts';
import { Callable, type Dict, textOf } from '../jinja/values.ts';
import { Variables } from '../variables.ts';
import { DecryptedText } from './load-project.ts';
import { tryFill } from './subjects.ts';

const LOOKUP = /^\{\{\s*lookup\(\s*['"](ansible\.builtin\.)?password['"][^{]*\}\}$/;
const NOT_PLAIN = 'this lookup is not a plain password';
const MAX_LENGTH = 4096;
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';
/** As in Python's `string` module. Without `{`, no password looks like Jinja. */
const CHARACTER_SETS: Readonly<Record<string, string>> = {
  ascii_lowercase: LETTERS,
  ascii_uppercase: LETTERS.toUpperCase(),
  ascii_letters: LETTERS + LETTERS.toUpperCase(),
  digits: '0123456789',
  hexdigits: '0123456789abcdefABCDEF',
  octdigits: '01234567',
  punctuation: '!"#$%&\'()*+,-./:;<=>?@[\\]^_`|}~',
};

export const isPasswordLookup = (value: unknown): boolean => typeof value === 'string' && LOOKUP.test(value);

/** Finds the passwords that Ansible's `password` lookup keeps in files, so that they can become secrets. */
export class PasswordLookups {
  readonly #generated: Map<string, string>;

  /** @param generated receives the passwords whose files do not exist, by path */
  constructor(generated: Map<string, string>) {
    this.#generated = generated;
  }

  /**
   * Evaluates a variable that is such a lookup, possibly with filters. Returns undefined if it is something else, or
   * if it differs between hosts.
   * @param values the variables of each host
   */
  find(value: unknown, values: readonly Dict[], directory: string) {
    if (!isPasswordLookup(value)) return undefined;
    const paths = new Set<string>();
    const lookup = new Callable(([plugin, term], named) => {
      if (!/password$/.test(textOf(plugin))) throw new JinjaError('unsupported', NOT_PLAIN);
      const { path, password } = this.lookUp(textOf(term), named, directory);
      paths.add(path);
      return password;
    });
    const engine = ansibleEngine(undefined, { lookup }, { realpath: (path) => resolve(directory, textOf(path)) });
    const [text, ...others] = values.map((own) => {
      const variables = new Variables(engine);
      variables.add(own, 'inventory');
      return tryFill(variables, value);
    });
    const [path] = paths;
    if (typeof text !== 'string' || path === undefined || others.some((other) => other !== text)) return undefined;
    return { secret: new DecryptedText(text), path, isNew: !existsSync(path) };
  }

  /** Like Ansible, generates a password if the file does not exist. @throws JinjaError */
  lookUp(term: string, named: Dict, directory: string): { path: string; password: string } {
    const [name = '', ...words] = term.trim().split(/\s+/);
    const inline: Dict = Object.fromEntries(words.map((word) => word.split(/=(.*)/)));
    const { length = 20, chars = 'ascii_letters,digits', ...others } = { ...named, ...inline };
    const size = Number(length);
    if (
      /^(\/dev\/null)?$|^~(?!\/)|\$|\{\{/.test(name) ||
      Object.keys(others).length > 0 ||
      /printable|whitespace|^,*$/.test(String(chars)) ||
      !(size > 0 && size <= MAX_LENGTH)
    )
      throw new JinjaError('unsupported', NOT_PLAIN);
    const path = name.startsWith('~/') ? join(homedir(), name.slice(1)) : resolve(directory, name);
    if (existsSync(path))
      return {
        path,
        password: readFileSync(path, 'utf8')
          .trimEnd()
          .replace(/ salt=.*$/, ''),
      };
    const characters = String(chars)
      .split(',')
      .map((set) => CHARACTER_SETS[set] ?? set)
      .join('');
    const password =
      this.#generated.get(path) ??
      Array.from({ length: size }, () => characters.charAt(randomInt(characters.length))).join('');
    this.#generated.set(path, password);
    return { path, password };
  }
}
