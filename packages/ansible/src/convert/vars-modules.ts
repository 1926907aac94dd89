import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { Code } from './code.ts';
import { writeData } from './expression.ts';
import type { LoadedPlay } from './load-project.ts';
import { commentsIn } from './read-yaml.ts';
import { roleNameOf, uniqueName, variableOf } from './role-names.ts';
import type { Secrets } from './secrets.ts';

/** Writes a module for each file in `vars_files`. */
export class VarsModules {
  /** By the path of the file. */
  readonly #names = new Map<string, string>();
  readonly #project: string;
  readonly #into: string;
  readonly #secrets: Secrets;

  constructor(project: string, into: string, secrets: Secrets) {
    this.#project = project;
    this.#into = into;
    this.#secrets = secrets;
  }

  /** Returns how a play imports a file's module. Writes it, unless another play has already done so. */
  use(path: string, { varsFiles }: LoadedPlay) {
    const title = roleNameOf(relative(this.#project, path).replace(/(^|\/)vars\/|\.(ya?ml|json)$/g, ' '));
    const name = this.#names.get(path) ?? uniqueName(title, (other) => [...this.#names.values()].includes(other));
    const variable = variableOf(`${name} vars`);
    if (!this.#names.has(path)) {
      const values = varsFiles.flatMap(({ files }) => Object.values(files)).find((file) => file.path === path);
      const [code, file] = [new Code(), join(this.#into, 'vars', `${name}.ts`)];
      code.line(`/** ${relative(this.#project, path)} */`);
      writeData(code, `export const ${variable} = `, this.#secrets.inPlay(values?.vars ?? {}), ';', commentsIn([path]));
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, code.text());
      this.#names.set(path, name);
    }
    return { variable, statement: `import { ${variable} } from '../../vars/${name}.ts';` };
  }
}
