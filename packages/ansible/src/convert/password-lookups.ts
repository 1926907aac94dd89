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
const CHARACTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789';

export const isPasswordLookup = (value: unknown): boolean => typeof value === 'string' && LOOKUP.test(value);

/** Finds the passwords that Ansible's `password` lookup keeps in files, so that they can become secrets. */
export class PasswordLookups {
  readonly #passwords = new Map<string, string>();

  /** The passwords whose files do not exist, by path. */
  get generated(): readonly (readonly [string, string])[] {
    return [...this.#passwords].filter(([path]) => !existsSync(path));
  }

  /**
   * Evaluates a variable that is such a lookup, possibly with filters. Returns undefined if it is something else, or
   * if it differs between hosts.
   * @param values the variables of each host
   */
  find(value: unknown, values: readonly Dict[], directory: string) {
    if (!isPasswordLookup(value)) return undefined;
    const paths = new Set<string>();
    const lookup = new Callable(([plugin, term], { length, encrypt, chars, seed }) => {
      const [, name, inline] = /^(\S+)(?:\s+length=(\d+))?$/.exec(textOf(term)) ?? [];
      if (
        !/password$/.test(textOf(plugin)) ||
        name === undefined ||
        name === '/dev/null' ||
        /^~(?!\/)|\$/.test(name) ||
        (encrypt ?? chars ?? seed) !== undefined
      )
        throw new JinjaError('unsupported', 'this lookup is not a plain password');
      const file = name.startsWith('~/') ? join(homedir(), name.slice(1)) : resolve(directory, name);
      paths.add(file);
      return this.#passwordIn(file, Number(length ?? inline ?? 20));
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

  /** Like Ansible, generates a password if the file does not exist. */
  #passwordIn(path: string, length: number): string {
    const generate = () => Array.from({ length }, () => CHARACTERS.charAt(randomInt(CHARACTERS.length))).join('');
    const read = () =>
      readFileSync(path, 'utf8')
        .trimEnd()
        .replace(/ salt=.*$/, '');
    const password = this.#passwords.get(path) ?? (existsSync(path) ? read() : generate());
    this.#passwords.set(path, password);
    return password;
  }
}
