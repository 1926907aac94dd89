import { ContentCache, cacheFolder, packagesOf, shortHash, writeWhole } from '../../site/content-cache.ts';

// Importing these as modules would load everything that they export lazily.
const { closeSync, constants, fstatSync, openSync, readFileSync } = process.getBuiltinModule('node:fs');
const { createRequire } = process.getBuiltinModule('node:module');
const { Script } = process.getBuiltinModule('node:vm');

/** One command with all of its modules, as a single script. */
export interface Compiled {
  main(argv: readonly string[]): Promise<void>;
  /** Stores the bytecode for the next start. V8 compiles a function at its first call, so call this after the command. */
  keepBytecode(): void;
}

/**
 * Loads a command from the cache, and bundles it first if one of its sources has changed. Returns nothing if the cache or the bundler
 * cannot be used: the sources then do the same work, and report their own errors.
 */
export async function loadCompiled(command: string): Promise<Compiled | undefined> {
  try {
    const name = `${command}-${shortHash(`${import.meta.dirname} ${process.version} ${process.arch}`)}`;
    const file = `${cacheFolder()}/commands/${name}`;
    return compile(file, await scriptOf(command, `${file}.cjs`));
  } catch {
    return undefined;
  }
}

interface Source {
  readonly text: string;
  /** Both files end with it. V8 compares only the length of a script with that of its bytecode. */
  readonly sha256: string;
}

async function scriptOf(command: string, file: string): Promise<Source> {
  const cache = new ContentCache<string>(['command', '1', file]);
  const sha256 = cache.find();
  const kept = readOwn(file)?.toString();
  if (sha256 !== undefined && kept?.endsWith(sha256)) return { text: kept, sha256 };
  const started = Date.now();
  const { bundleCommand } = await import('./bundle-command.ts');
  const made = await bundleCommand(command);
  const text = `${made.text}// ${made.sha256}`;
  writeWhole(file, text, { flush: true });
  cache.keep([...made.inputs, ...packagesOf(made.inputs)], started, made.sha256);
  return { text, sha256: made.sha256 };
}

function compile(file: string, source: Source): Compiled {
  const cachedData = readBytecode(`${file}.v8`, source);
  const script = new Script(source.text, { filename: `${file}.cjs`, ...(cachedData && { cachedData }) });
  const module = { exports: {} as Pick<Compiled, 'main'> };
  script.runInThisContext()(module, createRequire(import.meta.url));
  return {
    main: module.exports.main,
    keepBytecode() {
      if (script.cachedDataRejected === false) return;
      const bytecode = script.createCachedData();
      try {
        writeWhole(`${file}.v8`, Buffer.concat([bytecode, Buffer.from(source.sha256)]), { flush: true });
      } catch {
        // The command has done its work. A full disk only makes the next start slower.
      }
    },
  };
}

function readBytecode(file: string, { sha256 }: Source): Buffer | undefined {
  const kept = readOwn(file);
  return kept?.subarray(-sha256.length).toString() === sha256 ? kept.subarray(0, -sha256.length) : undefined;
}

/** Reads a file that only this user can have written. Under `sudo -E` the cache is in the home of somebody else. */
function readOwn(file: string): Buffer | undefined {
  let fd: number;
  try {
    fd = openSync(file, constants.O_RDONLY | constants.O_NOFOLLOW);
  } catch {
    return undefined;
  }
  try {
    const { uid, mode } = fstatSync(fd);
    return uid === process.geteuid?.() && (mode & 0o022) === 0 ? readFileSync(fd) : undefined;
  } finally {
    closeSync(fd);
  }
}
