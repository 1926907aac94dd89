// `plan` and `apply` load this file at every start. Importing these as modules would load everything that they export lazily.
const { existsSync, mkdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } =
  process.getBuiltinModule('node:fs');
const { homedir } = process.getBuiltinModule('node:os');
const { dirname, join, resolve } = process.getBuiltinModule('node:path');

/** One file that a result was made from, as it lay on disk. A path that ends with `/` is a folder whose names count. */
interface Input {
  readonly path: string;
  /** Size, times and inode as one text; `absent` where there was nothing. */
  readonly seen: string;
}

interface Entry {
  /** The full name of the result: two names may have the same short hash. */
  readonly key: string;
  readonly inputs: readonly Input[];
  readonly result: unknown;
}

/** Timestamps come from the kernel's tick (up to 10 ms): a file touched this shortly before it was read may change unseen. */
const RACY_MS = 50;

/**
 * Packages that come with Rolecall and that nobody edits. They are half of the files behind a site, and npm replaces a package as a whole, so its
 * package.json stands for all of them.
 */
const UNEDITED = /^(.*\/node_modules\/(?:zod|diff|undici-types|@types\/node|@typescript\/[^/]+))\/.*$/;

/** Where results are kept between calls: `$XDG_CACHE_HOME/rolecall`, else `~/.cache/rolecall`. */
export function cacheFolder(): string {
  const base = process.env.XDG_CACHE_HOME;
  return join(base?.startsWith('/') ? base : join(homedir(), '.cache'), 'rolecall');
}

/** FNV-1a with 64 bits, to name files of the cache. Loading `node:crypto` would take longer than looking up all of them. */
export function shortHash(text: string): string {
  let hash = 0xcbf29ce484222325n;
  for (const byte of Buffer.from(text)) hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash.toString(16).padStart(16, '0');
}

/** Everything that resolution of modules looks at beside the files themselves: whether these folders are there. */
export function modulesFolders(from: string): readonly string[] {
  const folders: string[] = [];
  for (let at = resolve(from); ; at = dirname(at)) {
    folders.push(join(at, 'node_modules'));
    if (at === dirname(at)) return folders;
  }
}

/** The package.json files that decided how these modules were found. */
export function packagesOf(modules: readonly string[]): readonly string[] {
  const found = new Set<string>();
  for (const folder of new Set(modules.map((path) => dirname(path)))) {
    for (let at = folder; at !== dirname(at); at = dirname(at)) {
      const file = join(at, 'package.json');
      if (found.has(file)) break;
      if (!existsSync(file)) continue;
      found.add(file);
      break;
    }
  }
  return [...found];
}

/** Files as they were just seen, by path. Results that are looked up at the same moment share it, because most of their inputs are the same. */
export type Looks = Map<string, string>;

/** A result kept for as long as nothing that it was made from has changed. */
export class ContentCache<T> {
  readonly #key: string;
  readonly #file: string;

  /** `words` name the result: what was made, of what, seen from where. */
  constructor(words: readonly string[]) {
    this.#key = JSON.stringify(words);
    this.#file = join(cacheFolder(), 'made', `${shortHash(this.#key)}.json`);
  }

  /** The kept result, or nothing where there is none or an input differs. */
  find(looks: Looks = new Map()): T | undefined {
    const entry = readEntry(this.#file);
    if (entry?.key !== this.#key) return undefined;
    const isSame = ({ path, seen }: Input): boolean => {
      if (!looks.has(path)) looks.set(path, lookAt(path));
      return looks.get(path) === seen;
    };
    return entry.inputs.every(isSame) ? (entry.result as T) : undefined;
  }

  /** Keeps a result that was made from these files since `startedMs`; not where one of them moved meanwhile. */
  keep(inputs: readonly string[], startedMs: number, result: T): void {
    const paths = [...new Set(inputs.map((path) => path.replace(UNEDITED, '$1/package.json')))].sort();
    if (paths.some((path) => changedSince(path, startedMs - RACY_MS))) return;
    const entry: Entry = { key: this.#key, inputs: paths.map((path) => ({ path, seen: lookAt(path) })), result };
    writeWhole(this.#file, JSON.stringify(entry));
  }

  drop(): void {
    rmSync(this.#file, { force: true });
  }
}

/** Writes beside and renames, so that two processes that make the same thing at once do not mix. `flush` also makes it whole after a power cut. */
export function writeWhole(file: string, content: string | Uint8Array, { flush = false } = {}): void {
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  const beside = `${file}.${process.pid}.tmp`;
  try {
    writeFileSync(beside, content, { mode: 0o600, flush });
    renameSync(beside, file);
  } catch (error) {
    rmSync(beside, { force: true });
    throw error;
  }
}

function readEntry(file: string): Entry | undefined {
  if (!existsSync(file)) return undefined;
  try {
    return JSON.parse(readFileSync(file, 'utf8')) as Entry;
  } catch {
    return undefined; // a cache that cannot be read is an empty one
  }
}

function lookAt(path: string): string {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found === undefined) return 'absent';
  if (found.isDirectory()) return path.endsWith('/') ? `names ${found.mtimeMs} ${found.ino}` : 'folder';
  return `${found.size} ${found.mtimeMs} ${found.ctimeMs} ${found.ino}`;
}

function changedSince(path: string, ms: number): boolean {
  const found = statSync(path, { throwIfNoEntry: false });
  return found !== undefined && (path.endsWith('/') || !found.isDirectory()) && found.ctimeMs > ms;
}
