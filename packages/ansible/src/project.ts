import { posix } from 'node:path';
import { readStored, withoutBinarySuffix } from './binary-files.ts';
import { JinjaError } from './jinja/error.ts';
import type { Dict } from './jinja/values.ts';

/** The files outside of roles that tasks read on the machine that ran Ansible, as generated in `project.ts`. */
export interface ProjectFiles {
  /** The paths that the import has looked at, with everything below them. A plan rejects any other path. */
  readonly known: readonly string[];
  /** Files that exist but were not copied, and directories, which end with a slash. */
  readonly listed?: readonly string[];
  /** The files that `include_vars` loads. */
  readonly variables?: Readonly<Record<string, Dict>>;
  /** Lists and reads the copied files. */
  readonly names?: () => readonly string[];
  readonly text?: (name: string) => string;
}

/** Access to files by their path in the project. The import reads the real ones, and a plan their copies. */
export interface Disk {
  isKnown(name: string): boolean;
  kindOf(name: string): 'file' | 'directory' | undefined;
  /** Returns the names in a directory. */
  list(name: string): readonly string[];
  text(name: string): string;
  variables(name: string): Dict | undefined;
}

/** The value of `playbook_dir`. */
export const PLAYBOOK = '/playbook';
/** The directory that stands for the home of the user who ran Ansible. */
export const HOME = '_home';

const isBelow = (name: string, directory: string): boolean => name === directory || name.startsWith(`${directory}/`);

export function diskOf({ known, listed = [], variables = {}, names, text }: ProjectFiles): Disk {
  const stored = (): readonly string[] => (names?.() ?? []).map((name) => name.replace(/^project\//, ''));
  const copied = () => stored().map(withoutBinarySuffix);
  const all = () => [...listed, ...Object.keys(variables), ...copied()];
  const list = (name: string) => {
    const prefix = name === '.' ? '' : `${name}/`;
    const inside = all().filter((other) => other.startsWith(prefix));
    return [...new Set(inside.map((other) => other.slice(prefix.length).split('/')[0] ?? ''))];
  };
  return {
    isKnown: (name) => known.some((path) => isBelow(name, path)) || copied().includes(name),
    kindOf: (name) => (all().includes(name) ? 'file' : list(name).length > 0 ? 'directory' : undefined),
    list: (name) => list(name).filter((entry) => entry !== ''),
    variables: (name) => variables[name],
    text(name) {
      if (text !== undefined && copied().includes(name)) return readStored(name, stored(), text);
      throw new JinjaError(
        'unsupported',
        `the task reads ${name}, but its path was not known in advance: add it to the site's project/`,
      );
    },
  };
}

/** Converts a shell pattern for one file name to a regular expression. */
export const globPattern = (glob: string): RegExp =>
  new RegExp(
    `^${glob.replace(/\[!?[^\]]+\]|\W/g, (part) => {
      if (part.length > 1) return part.replace('[!', '[^');
      return { '*': '.*', '?': '.' }[part] ?? `\\${part}`;
    })}$`,
    's',
  );

/** Resolves the paths in a play's tasks the way that Ansible does on the machine where it runs. */
export class Project {
  readonly #disk: Disk;
  readonly #directory: string;

  /** @param directory the playbook's directory in the project */
  constructor(disk: Disk, directory = '.') {
    this.#disk = disk;
    this.#directory = directory;
  }

  /** Returns a path's name in the project, or undefined if it is outside. Of a home, only public keys are inside. */
  #nameOf(path: string): string | undefined {
    // The `env` lookup gives /root for HOME.
    const inHome = /^(?:~|\/root)\/((?:[\w-]+\/|\.\w+\/)*[^/]+\.pub)$/.exec(path)?.[1];
    if (inHome !== undefined) return `${HOME}/${inHome}`;
    const relative = isBelow(path, PLAYBOOK) ? `.${path.slice(PLAYBOOK.length)}` : path;
    const name = posix.join(this.#directory, relative).replace(/\/$/, '');
    return /^[/~]/.test(relative) || /^\.\.?(\/|$)/.test(name) ? undefined : name;
  }

  #require(path: string): string {
    const name = this.#nameOf(path);
    if (name === undefined)
      throw new JinjaError('unsupported', `${path} is on the machine that ran Ansible, and not a file of the project`);
    if (this.#disk.isKnown(name)) return name;
    throw new JinjaError(
      'unsupported',
      `the task looks for ${name}, but that path was not known in advance: copy it to project/, and add it to project.ts`,
    );
  }

  /** Returns true if the site can tell whether the path exists. */
  knows(path: string): boolean {
    const name = this.#nameOf(path);
    return name !== undefined && this.#disk.isKnown(name);
  }

  /** Returns undefined if nothing is there. @throws JinjaError unless the path is known */
  kindOf(path: string): 'file' | 'directory' | undefined {
    return this.#disk.kindOf(this.#require(path));
  }

  list(path: string): readonly string[] {
    return this.kindOf(path) === 'directory' ? this.#disk.list(this.#require(path)).toSorted() : [];
  }

  text(path: string): string {
    if (this.kindOf(path) !== 'file') throw new JinjaError('value', `the file ${path} does not exist`);
    return this.#disk.text(this.#require(path));
  }

  /** Returns an archive that the import has made, or undefined if there is none. */
  archive(name: string): string | undefined {
    return this.#disk.kindOf(name) === 'file' ? this.#disk.text(name) : undefined;
  }

  variables(path: string): Dict | undefined {
    return this.knows(path) ? this.#disk.variables(this.#require(path)) : undefined;
  }

  /** Returns the places where Ansible looks for a path that is not in the role. `folder` is `files` or `templates`. */
  placesOf(folder: string, path: string): readonly string[] {
    return /^[/~]/.test(path) ? [path] : [`${PLAYBOOK}/${folder}/${path}`, `${PLAYBOOK}/${path}`];
  }

  /** Returns the files that match a pattern, which may only have wildcards in its last part. */
  glob(pattern: string): readonly string[] {
    const name = posix.basename(pattern);
    const places = pattern.includes('/') ? this.placesOf('files', posix.dirname(pattern)) : [`${PLAYBOOK}/files`];
    const matchesIn = (directory: string, entries = this.list(directory)) =>
      entries
        .filter((entry) => globPattern(name).test(entry) && (name.startsWith('.') || !entry.startsWith('.')))
        .map((entry) => posix.join(directory, entry))
        .filter((path) => this.kindOf(path) === 'file');
    if (posix.dirname(this.#nameOf(pattern) ?? '/') === '.' && pattern.startsWith('/')) {
      // The whole project is too large to list, so the site only knows the pattern and its matches.
      this.kindOf(pattern);
      return matchesIn(posix.dirname(pattern), this.#disk.list('.').toSorted());
    }
    const directory = places.find((place) => this.kindOf(place) === 'directory');
    return directory === undefined ? [] : matchesIn(directory);
  }
}
