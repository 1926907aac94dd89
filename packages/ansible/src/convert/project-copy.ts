import { copyFileSync, mkdirSync, readdirSync, readFileSync, type Stats, statSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { JinjaError } from '../jinja/error.ts';
import type { Dict } from '../jinja/values.ts';
import { type Disk, HOME } from '../project.ts';
import { Code } from './code.ts';
import { encodeBinaries } from './encode-binaries.ts';
import { writeData } from './expression.ts';
import { hasVault, readProjectFile, readYaml } from './read-yaml.ts';
import type { Finding } from './report.ts';
import { dictIn } from './role-folder.ts';
import { SyncArchives } from './sync-archives.ts';

/** The most files that a site can bundle from one directory. */
const MAX_FILES = 1000;

/** Reads the project's real files, and records the ones that plans will need. */
export class ProjectCopy implements Disk {
  readonly copied = new Set<string>();
  readonly archives = new SyncArchives();
  readonly loaded: Record<string, Dict> = {};
  readonly #folder: string;
  readonly #into: string;
  readonly #known = new Set<string>();
  readonly #listed = new Set<string>();

  constructor(folder: string, into: string) {
    this.#folder = folder;
    this.#into = resolve(into);
  }

  #pathOf(name: string): string {
    return name.startsWith(`${HOME}/`) ? join(homedir(), name.slice(HOME.length)) : resolve(this.#folder, name);
  }

  #stat(name: string): Stats | undefined {
    try {
      return this.#pathOf(name) === this.#into ? undefined : statSync(this.#pathOf(name));
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === 'ENOENT' || code === 'ENOTDIR' || code === 'ENAMETOOLONG') return undefined;
      throw new JinjaError('unsupported', `cannot read ${name}: ${code}`);
    }
  }

  isKnown(): boolean {
    return true;
  }

  /** A plan takes everything below a known directory for known, so all of it is listed. */
  kindOf(name: string): 'file' | 'directory' | undefined {
    const stats = this.#stat(name);
    if (stats?.isDirectory() && !this.#listed.has(`${name}/`)) {
      for (const entry of this.#namesBelow(name)) this.#listed.add(entry);
    } else if (stats?.isFile()) this.#listed.add(name);
    this.#known.add(name);
    return stats && (stats.isDirectory() ? 'directory' : 'file');
  }

  #namesBelow(directory: string): readonly string[] {
    const names = [`${directory}/`];
    // Iterating an array also visits entries that are added during the loop.
    for (const name of names) {
      if (names.length > MAX_FILES)
        throw new JinjaError('unsupported', `${directory} has more than ${MAX_FILES} files`);
      for (const entry of name.endsWith('/') ? this.list(name.slice(0, -1)) : [])
        names.push(`${name}${entry}${this.#stat(`${name}${entry}`)?.isDirectory() ? '/' : ''}`);
    }
    return names;
  }

  list(name: string): readonly string[] {
    return readdirSync(this.#pathOf(name)).filter((entry) => this.#stat(`${name}/${entry}`) !== undefined);
  }

  #plainText(name: string): string {
    const text = readFileSync(this.#pathOf(name), 'utf8');
    if (!text.startsWith('$ANSIBLE_VAULT')) return text;
    throw new JinjaError('unsupported', `${name} is encrypted with ansible-vault: store its content as a secret`);
  }

  text(name: string): string {
    const text = this.#plainText(name);
    this.copied.add(name);
    return text;
  }

  variables(name: string): Dict | undefined {
    if (this.kindOf(name) !== 'file') return undefined;
    this.#plainText(name);
    const values = dictIn(readYaml(readProjectFile(this.#pathOf(name)), name));
    if (hasVault(values)) throw new JinjaError('unsupported', `${name} has values encrypted with ansible-vault`);
    this.loaded[name] = values;
    return values;
  }

  /** Writes project.ts, and the copies in project/. Returns a finding for each copy. */
  write(): readonly Finding[] {
    for (const name of this.copied) {
      const path = join(this.#into, 'project', name);
      mkdirSync(dirname(path), { recursive: true });
      copyFileSync(this.#pathOf(name), path);
    }
    for (const [name, { content }] of this.archives.all) {
      const path = join(this.#into, 'project', name);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, content);
    }
    const origins = [
      ...[...this.copied].map((name) => ({ name, at: name.replace(HOME, '~') })),
      ...[...this.archives.all].map(([name, { src }]) => ({ name, at: src })),
    ];
    encodeBinaries(join(this.#into, 'project'));
    const known = [...this.#known].filter((name, _, all) => !all.some((other) => name.startsWith(`${other}/`)));
    const listed = [...this.#listed].filter((name) => !this.copied.has(name) && !(name in this.loaded));
    const code = new Code();
    code.line("import type { ProjectFiles } from '@rolecall/ansible';");
    if (origins.length > 0) code.line("import { fileNames, fileText } from '@rolecall/roles';");
    code.line('');
    code.line('/** The files outside of roles that tasks read on the machine that ran Ansible. */');
    const properties = (): void => {
      writeData(code, 'known: ', known.sort(), ',');
      if (listed.length > 0) writeData(code, 'listed: ', listed.sort(), ',');
      if (Object.keys(this.loaded).length > 0) writeData(code, 'variables: ', this.loaded, ',');
      if (origins.length === 0) return;
      code.line("names: () => fileNames('project/**'),");
      code.line(`text: (name) => fileText(\`project/\${name}\`),`);
    };
    code.block('export const project: ProjectFiles = {', properties, '};');
    writeFileSync(join(this.#into, 'project.ts'), code.text());
    return origins.map(({ name, at }) => ({
      role: 'site',
      at,
      what: this.archives.all.has(name)
        ? 'the site stores a copy of these files for synchronize, in plain text'
        : `copied to project/${name}, in plain text. The site does not see later changes to the original`,
      impact: this.archives.all.has(name) ? 'value_in_plain_text' : 'none',
    }));
  }
}
