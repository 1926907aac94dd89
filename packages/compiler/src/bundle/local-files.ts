import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, relative, resolve } from 'node:path';
import { PROGRAM_SOURCE } from '@rolecall/protocol/host-programs';
import { readAtMost } from '@rolecall/protocol/saved-text';
import type { BuildFailure, Plugin } from 'esbuild';
import { checkConfined } from './confine.ts';
import { type FilesRead, filesRead, READERS } from './files-read.ts';
import { hashOf } from './hash.ts';
import { inComment } from './in-comment.ts';
import type { SiteSize } from './size-limits.ts';
import { machinesFile, PULL } from './terraform/state.ts';

/** A file that a site or role references with `new URL('literal', import.meta.url)`. */
export interface LocalFile {
  readonly path: string;
  /** Its name in the archive. */
  readonly name: string;
  readonly content: Uint8Array;
  /** Other files that it was built from. */
  readonly inputs: readonly string[];
  /** Warnings about omitted parts. */
  readonly omissions?: readonly string[];
}

/** The non-module files of a site. */
export interface Found {
  /** Keyed by archive name. */
  readonly files: Map<string, LocalFile>;
  /** Directories included as a whole, each with a trailing `/`. Adding a file to one changes the site. */
  readonly folders: Set<string>;
  readonly size: SiteSize;
}

/**
 * Matches `new URL('FILE', import.meta.url)` with an optional `provider:` or `fromTerraform(` prefix, and
 * `fromTerraform('FILE'`.
 */
const FILE_REFERENCE =
  /(?:(\bprovider\s*:\s*)|(\bfromTerraform\s*\(\s*))?new\s+URL\(\s*(['"])(\.{1,2}\/[^'"\n]+)\3\s*,\s*import\.meta\.url\s*,?\s*\)|(\bfromTerraform\s*\(\s*)(['"`])([^'"`\n]+)\6/g;

/** Terraform state files and their backups, which contain passwords and keys. */
const STATE = /\.tfstate(\.|$)/;

/** Only the machines of a state go into the bundle, but all of it is parsed. */
const MAX_STATE_BYTES = 256 * 1024 * 1024;

/** A module that references files contains at least one of these strings. */
const KEYWORDS = ['import.meta.url', 'fromTerraform', ...READERS];

/** Converts a referenced file into an archive entry. Throws an `Error` with the reason if it cannot. */
type EntryFactory = (path: string, literal: string) => LocalFile | Promise<LocalFile>;

type Bundlers = Readonly<Record<'provider' | 'program', (path: string) => Promise<LocalFile>>>;

interface Mistake {
  readonly text: string;
  readonly location: { file: string; line: number; column: number; lineText: string };
}

/**
 * An esbuild plugin that collects the files referenced by modules, and rewrites the references to point into the
 * archive. A kind's `provider` and a host program are first bundled. A Terraform state is reduced to its
 * machines.
 */
export function localFiles(found: Found, bundlers: Bundlers): Plugin {
  const bundled =
    (type: keyof Bundlers): EntryFactory =>
    (path, literal) =>
      bundlers[type](path).catch((cause: unknown) => {
        throw new Error(`cannot bundle ${type} ${literal}: ${firstError(cause)}`);
      });
  const asFile: EntryFactory = (path, literal) => {
    // A Terraform state is rejected because it holds secrets, which matters more than its size.
    if (!STATE.test(path)) found.size.add(path);
    return asIs(path, literal);
  };
  return {
    name: 'local-files',
    setup(build) {
      build.onLoad({ filter: /\.[cm]?[jt]sx?$/, namespace: 'file' }, async ({ path }) => {
        const written = readFileSync(path, 'utf8');
        if (!KEYWORDS.some((keyword) => written.includes(keyword))) return undefined;
        const read = filesRead(path, written, found.size);
        const { text } = read;
        const errors: Mistake[] = read.mistakes.map(({ at, text: message }) => ({
          text: message,
          location: locate(path, text, at),
        }));
        let contents = '';
        let offset = 0;
        for (const match of text.matchAll(FILE_REFERENCE)) {
          const [whole, provider, machines, , url, terraform, , file] = match;
          const literal = file ?? decodeURIComponent(url ?? '');
          const plain = PROGRAM_SOURCE.test(literal) && text.includes('hostProgram') ? bundled('program') : asFile;
          const make = provider ? bundled('provider') : (machines ?? terraform) ? asMachines : plain;
          const named = await referencedFile(path, text, match.index, literal, make, errors);
          if (named === undefined) continue;
          found.files.set(named.name, named);
          const before = provider ?? machines ?? terraform ?? '';
          contents += `${text.slice(offset, match.index)}${before}new URL('./${named.name}', import.meta.url)`;
          offset = match.index + whole.length;
        }
        contents += text.slice(offset) + readersFor(path, read, found);
        return errors.length > 0 ? { errors } : { contents, loader: loaderOf(path) };
      });
    },
  };
}

/**
 * Generates a module's file-reading functions. They are appended to the module, and hoisting makes them available from
 * its first line.
 */
function readersFor(module: string, { files, folders, readers }: FilesRead, found: Found): string {
  if (readers.length === 0) return '';
  const entries = files.map(({ name, path }) => [name, asIs(path, name)] as const);
  for (const [, file] of entries) found.files.set(file.name, file);
  for (const folder of folders) found.folders.add(folder);
  const here = {
    folder: relative(process.cwd(), dirname(module)),
    files: Object.fromEntries(entries.map(([name, file]) => [name, file.name])),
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

const asIs = (path: string, literal: string): LocalFile => {
  if (!STATE.test(path)) return { path, name: archiveName(path), content: readFileSync(path), inputs: [] };
  throw new Error(`${literal} contains secrets that must not leave this machine: use fromTerraform('${literal}')`);
};

const asMachines: EntryFactory = (path, literal) => {
  const state = readAtMost(path, MAX_STATE_BYTES);
  try {
    const omissions = new Set<string>();
    const file = machinesFile(state, (warning) => omissions.add(`${literal}: ${warning}`));
    return { path, ...file, inputs: [], omissions: [...omissions] };
  } catch (cause) {
    throw new Error(`${literal} ${cause instanceof Error ? cause.message : cause}`);
  }
};

/**
 * Loads the file referenced at `at`. Returns undefined if the reference is in a comment or example, or is invalid,
 * which is added to `errors`.
 */
async function referencedFile(
  module: string,
  text: string,
  at: number,
  literal: string,
  make: EntryFactory,
  errors: Mistake[],
): Promise<LocalFile | undefined> {
  if (inComment(text, at)) return undefined;
  const target = asBuilt(resolve(dirname(module), literal));
  const reportError = (message: string) => void errors.push({ text: message, location: locate(module, text, at) });
  if (!isFile(target)) {
    if (!inTemplate(text, at))
      reportError(`${literal} is not a file: ${make === asMachines ? PULL : 'reference each file individually'}`);
    return undefined;
  }
  try {
    checkConfined(target);
    return await make(target, literal);
  } catch (cause) {
    reportError(cause instanceof Error ? cause.message : String(cause));
    return undefined;
  }
}

/** A published package references `.ts` files that were compiled to `.js`. */
export const asBuilt = (path: string): string =>
  path.endsWith('.ts') && !isFile(path) ? path.replace(/\.ts$/, '.js') : path;

/** Formats esbuild's first error with its location, or returns the message of any other error. */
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

/**
 * Whether an offset is inside a template literal, such as a documentation example. References to existing files are
 * bundled even there.
 */
const inTemplate = (text: string, at: number): boolean => (text.slice(0, at).match(/(?<!\\)`/g) ?? []).length % 2 === 1;

/** Converts an offset into an esbuild location. */
export function locate(file: string, text: string, at: number) {
  const before = text.slice(0, at).split('\n');
  const line = before.length;
  const column = before.at(-1)?.length ?? 0;
  return { file, line, column, lineText: text.split('\n')[line - 1] ?? '' };
}
