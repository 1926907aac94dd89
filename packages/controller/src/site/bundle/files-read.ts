import { readdirSync, statSync } from 'node:fs';
import { dirname, join, posix, relative, resolve } from 'node:path';
import { inComment } from './in-comment.ts';
import type { SiteSize } from './size-limits.ts';

/** Functions of `@rolecall/roles` that read files beside the module that calls them. */
export const READERS = ['fileText', 'template', 'fileNames'] as const;
const IMPORT = /(\bimport\s*\{)([^}]*)(\}\s*from\s*(['"])@rolecall\/roles\4)/g;
/** More in one folder were hardly meant. */
const MOST = 1000;

/** A file that a module reads: its path from the module, and where it is. */
interface Read {
  readonly name: string;
  readonly path: string;
}

/** What a module reads by those functions. */
export interface FilesRead {
  readonly files: readonly Read[];
  /** Folders whose names count: a file that is added there belongs to the site. */
  readonly folders: readonly string[];
  readonly mistakes: readonly { readonly at: number; readonly text: string }[];
  /** The module's text without the imports of those functions, each place in it where it was. */
  readonly text: string;
  /** The names that the module has for them. */
  readonly readers: readonly { readonly local: string; readonly reader: string }[];
}

/** Finds the files that a module reads by `fileText('…')` and its likes. A name that is worked out stands for all files of its folder. */
export function filesRead(module: string, text: string, size: SiteSize): FilesRead {
  const readers: { local: string; reader: string }[] = [];
  const without = text.replace(IMPORT, (_, open: string, names: string, close: string) => {
    const others = names.replace(
      new RegExp(`(?<![\\w$])(${READERS.join('|')})(?:\\s+as\\s+([\\w$]+))?(?![\\w$])\\s*,?`, 'g'),
      (whole: string, reader: string, local = reader) => {
        readers.push({ local, reader });
        return whole.replace(/[^\n]/g, ' ');
      },
    );
    return `${open}${others}${close}`;
  });
  const found = new Map<string, Read>();
  const folders = new Set<string>();
  const mistakes: { at: number; text: string }[] = [];
  for (const { at, reader, name, isWhole } of callsOf(readers, without)) {
    try {
      const inside =
        isWhole && reader !== 'fileNames' ? oneFile(module, name) : filesBelow(module, name, reader, folders);
      for (const file of inside) size.add(file.path);
      for (const file of inside) found.set(file.name, file);
    } catch (error) {
      mistakes.push({ at, text: error instanceof Error ? error.message : String(error) });
    }
  }
  return { files: [...found.values()], folders: [...folders], mistakes, text: without, readers };
}

interface Call {
  readonly at: number;
  readonly reader: string;
  /** The beginning of its first word, as far as it is known before the site runs. */
  readonly name: string;
  readonly isWhole: boolean;
}

function callsOf(readers: FilesRead['readers'], text: string): readonly Call[] {
  return readers.flatMap(({ local, reader }) => {
    // A name from elsewhere, such as one of `fileNames`, is looked for among what was taken along.
    const call = new RegExp(
      `(?<![\\w$.]|function\\s)${local.replaceAll('$', '\\$')}\\s*\\(\\s*(['"\`])(.*?)(\\1|\\$\\{)`,
      'g',
    );
    return [...text.matchAll(call)]
      .filter(({ index }) => !inComment(text, index))
      .map(({ index, 2: name = '', 3: end }) => ({ at: index, reader, name, isWhole: end !== '${' }));
  });
}

function oneFile(module: string, name: string): readonly Read[] {
  const path = resolve(dirname(module), name);
  if (isFile(path)) return [{ name: posix.normalize(name), path }];
  const folder = dirname(path);
  const shown = relative(process.cwd(), folder) || '.';
  const has = isFolder(folder) ? `has ${readdirSync(folder).slice(0, 10).join(', ') || 'no files'}` : 'is no folder';
  throw new Error(`${name} is no file: ${shown} ${has}`);
}

function filesBelow(module: string, name: string, reader: string, folders: Set<string>): readonly Read[] {
  const folder = posix.normalize(posix.dirname(`${name.split(/[*?]/)[0]}x`));
  const path = resolve(dirname(module), folder);
  if (`${module}/`.startsWith(`${path}/`)) {
    throw new Error(`the name of a file begins with its folder where it is worked out: ${reader}(\`files/\${name}\`)`);
  }
  if (!isFolder(path)) throw new Error(`${relative(process.cwd(), path)} is no folder`);
  const names = readdirSync(path, { recursive: true, encoding: 'utf8' }).sort();
  if (names.length > MOST) throw new Error(`${relative(process.cwd(), path)} has more than ${MOST} files`);
  folders.add(`${path}/`);
  for (const name of names) if (isFolder(join(path, name))) folders.add(`${join(path, name)}/`);
  return names
    .map((name) => ({ name: posix.join(folder, name), path: join(path, name) }))
    .filter((file) => isFile(file.path));
}

const isFile = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isFile() === true;
const isFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
