import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { JinjaError } from '../jinja/error.ts';
import { ansibleEngine } from '../jinja/index.ts';
import { Callable, type Dict, textOf } from '../jinja/values.ts';
import { NOT_PLAIN, passwordTerm } from '../password-term.ts';
import { Variables } from '../variables.ts';
import { DecryptedText } from './load-project.ts';
import { tryFill } from './subjects.ts';

const LOOKUP = /^\{\{\s*lookup\(\s*['"](ansible\.builtin\.)?password['"][^{]*\}\}$/;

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
    const { name, generate } = passwordTerm(term, named);
    if (/^(\/dev\/null)?$|^~(?!\/)|\$|\{\{/.test(name)) throw new JinjaError('unsupported', NOT_PLAIN);
    const path = name.startsWith('~/') ? join(homedir(), name.slice(1)) : resolve(directory, name);
    if (existsSync(path))
      return {
        path,
        password: readFileSync(path, 'utf8')
          .trimEnd()
          .replace(/ salt=.*$/, ''),
      };
    const password = this.#generated.get(path) ?? generate();
    this.#generated.set(path, password);
    return { path, password };
  }
}
