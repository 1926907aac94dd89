import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, relative, resolve } from 'node:path';
import { readAtMost } from '@rolecall/protocol/saved-text';
import type { BuildFailure, Plugin } from 'esbuild';
import { type FilesRead, filesRead, READERS } from './files-read.ts';
import { hashOf } from './hash.ts';
import { inComment } from './in-comment.ts';
import type { SiteSize } from './size-limits.ts';
import { machinesFile, PULL } from './terraform/state.ts';

/** A file that a site or role names by `new URL('literal', import.meta.url)`. */
export interface LocalFile {
  readonly path: string;
  /** Its name in the archive. */
  readonly name: string;
  readonly content: Uint8Array;
  /** Other files that it was made of. */
  readonly inputs: readonly string[];
}

/** What a site has beside its modules. */
export interface Found {
  /** By their names in the archive. */
  readonly files: Map<string, LocalFile>;
  /** Folders, each with `/` at its end, where a file that is added belongs to the site. */
  readonly folders: Set<string>;
  readonly size: SiteSize;
}

/** `new URL('FILE', import.meta.url)`, with what it is named for, and `fromTerraform('FILE'`. */
const NAMED =
  /(?:(\bprovider\s*:\s*)|(\bfromTerraform\s*\(\s*))?new\s+URL\(\s*(['"])(\.{1,2}\/[^'"\n]+)\3\s*,\s*import\.meta\.url\s*,?\s*\)|(\bfromTerraform\s*\(\s*)(['"`])([^'"`\n]+)\6/g;

/** Names under which Terraform keeps states, also former ones, with the passwords and keys that are in them. */
const STATE = /\.tfstate(\.|$)/;

/** Only the machines of a state go into the bundle, but all of it is parsed. */
const MAX_STATE_BYTES = 256 * 1024 * 1024;

/** What a module has that names files. */
const CONCERNED = ['import.meta.url', 'fromTerraform', ...READERS];

/** How a file goes into the archive: as it is, or as what is made of it. Throws an `Error` that says why it cannot. */
type Maker = (path: string, literal: string) => LocalFile | Promise<LocalFile>;

interface Mistake {
  readonly text: string;
  readonly location: { file: string; line: number; column: number; lineText: string };
}

/**
 * Finds files named in modules, notes them, and makes the modules look for them in the archive. What a kind names as its `provider` is made one
 * module first, by `bundle`; of a state of Terraform only its machines are taken.
 */
export function localFiles(found: Found, bundle: (path: string) => Promise<LocalFile>): Plugin {
  const asProvider: Maker = (path, literal) =>
    bundle(path).catch((cause: unknown) => {
      throw new Error(`${literal} is no provider: ${firstError(cause)}`);
    });
  const asFile: Maker = (path, literal) => {
    // A Terraform state is refused for a more important reason than its size.
    if (!STATE.test(path)) found.size.add(path);
    return asItIs(path, literal);
  };
  return {
    name: 'local-files',
    setup(build) {
      build.onLoad({ filter: /\.[cm]?[jt]sx?$/, namespace: 'file' }, async ({ path }) => {
        const written = readFileSync(path, 'utf8');
        if (!CONCERNED.some((word) => written.includes(word))) return undefined;
        const read = filesRead(path, written, found.size);
        const { text } = read;
        const errors: Mistake[] = read.mistakes.map(({ at, text: said }) => ({
          text: said,
          location: locate(path, text, at),
        }));
        let contents = '';
        let done = 0;
        for (const match of text.matchAll(NAMED)) {
          const [whole, provider, machines, , url, terraform, , file] = match;
          const make = provider ? asProvider : (machines ?? terraform) ? asMachines : asFile;
          const literal = file ?? decodeURIComponent(url ?? '');
          const named = await fileNamed(path, text, match.index, literal, make, errors);
          if (named === undefined) continue;
          found.files.set(named.name, named);
          const before = provider ?? machines ?? terraform ?? '';
          contents += `${text.slice(done, match.index)}${before}new URL('./${named.name}', import.meta.url)`;
          done = match.index + whole.length;
        }
        contents += text.slice(done) + readersFor(path, read, found);
        return errors.length > 0 ? { errors } : { contents, loader: loaderOf(path) };
      });
    },
  };
}

/** The functions with which a module reads what it takes along, behind its last line: they are there before the first one runs. */
function readersFor(module: string, { files, folders, readers }: FilesRead, found: Found): string {
  if (readers.length === 0) return '';
  const taken = files.map(({ name, path }) => [name, asItIs(path, name)] as const);
  for (const [, file] of taken) found.files.set(file.name, file);
  for (const folder of folders) found.folders.add(folder);
  const here = {
    folder: relative(process.cwd(), dirname(module)),
    files: Object.fromEntries(taken.map(([name, file]) => [name, file.name])),
  };
  const functions = readers.map(
    ({ local, reader }) =>
      `function ${local}(...words) { return rolecall$files(${local}, import.meta.url, rolecall$here()).${reader}(...words); }`,
  );
  return [
    "\nimport { bundledFiles as rolecall$files } from '@rolecall/roles/files';",
    `function rolecall$here() { return ${JSON.stringify(here)}; }`,
    ...functions,
  ].join('\n');
}

const asItIs = (path: string, literal: string): LocalFile => {
  if (!STATE.test(path)) return { path, name: archiveName(path), content: readFileSync(path), inputs: [] };
  throw new Error(`${literal} holds secrets, which must not leave this machine: write fromTerraform('${literal}')`);
};

const asMachines: Maker = (path, literal) => {
  const state = readAtMost(path, MAX_STATE_BYTES);
  try {
    return { path, ...machinesFile(state), inputs: [] };
  } catch (cause) {
    throw new Error(`${literal} ${cause instanceof Error ? cause.message : cause}`);
  }
};

/** The file that a module names there; nothing where that is only talked of, or a mistake, which is noted. */
async function fileNamed(
  module: string,
  text: string,
  at: number,
  literal: string,
  make: Maker,
  errors: Mistake[],
): Promise<LocalFile | undefined> {
  if (inComment(text, at)) return undefined;
  const target = asBuilt(resolve(dirname(module), literal));
  const wrong = (said: string) => void errors.push({ text: said, location: locate(module, text, at) });
  if (!isFile(target)) {
    if (!inTemplate(text, at))
      wrong(`${literal} is no file: ${make === asMachines ? PULL : 'name each file by itself'}`);
    return undefined;
  }
  try {
    return await make(target, literal);
  } catch (cause) {
    wrong(cause instanceof Error ? cause.message : String(cause));
    return undefined;
  }
}

/** What a published package names as TypeScript lies there as JavaScript. */
const asBuilt = (path: string): string => (path.endsWith('.ts') && !isFile(path) ? path.replace(/\.ts$/, '.js') : path);

/** The first of esbuild's errors with its place; what else was thrown by its message. */
function firstError(cause: unknown): string {
  const [error] = (cause as Partial<BuildFailure>).errors ?? [];
  if (error === undefined) return cause instanceof Error ? cause.message : String(cause);
  const { location, text } = error;
  return location === null ? text : `${location.file}:${location.line}:${location.column + 1}: ${text}`;
}

const isFile = (path: string): boolean => existsSync(path) && statSync(path).isFile();

function archiveName(path: string): string {
  const safe = basename(path)
    .replace(/[^A-Za-z0-9._-]/g, '_')
    .replace(/^\.+/, '_');
  return `files/${hashOf(readFileSync(path)).slice(0, 32)}/${safe}`;
}

function loaderOf(path: string): 'ts' | 'tsx' | 'jsx' | 'js' {
  if (path.endsWith('.tsx')) return 'tsx';
  if (path.endsWith('.jsx')) return 'jsx';
  return /\.[cm]?ts$/.test(path) ? 'ts' : 'js';
}

/** Text in backquotes, such as an example in documentation. One that names a file that is there is code within it, and is taken. */
const inTemplate = (text: string, at: number): boolean => (text.slice(0, at).match(/(?<!\\)`/g) ?? []).length % 2 === 1;

/** A place in a module, as the bundler names places. */
export function locate(file: string, text: string, at: number) {
  const before = text.slice(0, at).split('\n');
  const line = before.length;
  const column = before.at(-1)?.length ?? 0;
  return { file, line, column, lineText: text.split('\n')[line - 1] ?? '' };
}
