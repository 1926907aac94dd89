import { createHash, randomBytes } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { mkdir, readdir, readFile, rename, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { Sha256 } from '@rolecall/protocol';

/** Cache entries that go unused for this long are deleted. An old runtime takes 31 MB. */
const MAX_UNUSED_MS = 30 * 24 * 3600 * 1000;
/** A build takes at most a minute, so a draft this old was interrupted. It takes 110 MB. */
const DRAFT_MS = 3600 * 1000;
/** Name prefix of a build's working directory. */
export const DRAFT = 'draft-';

/** Fingerprint of an input file at build time. */
export type FileFingerprint = readonly [path: string, size: number, mtimeMs: number];

/** A cached build output. It is still valid if the fingerprints of its inputs are unchanged. */
export interface Artifact {
  readonly name: string;
  readonly sha256: Sha256;
  readonly size: number;
  readonly inputs: readonly FileFingerprint[];
}

export async function fingerprintFile(path: string): Promise<FileFingerprint> {
  const { size, mtimeMs } = await stat(path);
  return [path, size, mtimeMs];
}

/** Returns the cached artifact for a key, unless it is truncated or any of its inputs has changed. */
export async function findCachedArtifact<T extends Artifact>(cache: string, key: string): Promise<T | undefined> {
  try {
    const artifact: T = JSON.parse(await readFile(recordPath(cache, key), 'utf8'));
    const now = await Promise.all(artifact.inputs.map(([path]) => fingerprintFile(path)));
    const same = JSON.stringify(now) === JSON.stringify(artifact.inputs);
    const path = join(cache, artifact.name);
    if (!same || (await stat(path)).size !== artifact.size) return undefined;
    const time = new Date();
    await Promise.all([recordPath(cache, key), path].map((used) => utimes(used, time, time)));
    return artifact;
  } catch {
    // The entry is missing or truncated, or an input no longer exists. Rebuild it.
    return undefined;
  }
}

export const cacheArtifact = (cache: string, key: string, artifact: Artifact): Promise<void> =>
  writeAtomically(recordPath(cache, key), JSON.stringify(artifact));

const recordPath = (cache: string, key: string): string =>
  join(cache, `${createHash('sha256').update(key).digest('hex').slice(0, 16)}.json`);

/** Writes a file atomically, so that concurrent builds never see partial content. */
export async function writeAtomically(path: string, content: string | Uint8Array): Promise<void> {
  const draft = `${path}.${randomBytes(6).toString('hex')}`;
  await writeFile(draft, content);
  await rename(draft, path);
}

export async function hashFile(path: string): Promise<Sha256> {
  const hash = createHash('sha256');
  await pipeline(createReadStream(path), hash);
  return hash.digest('hex') as Sha256;
}

/** Deletes entries that haven't been used for a month, and the leftovers of interrupted builds. */
export async function sweep(cache: string): Promise<void> {
  for (const name of await readdir(cache)) {
    const path = join(cache, name);
    const found = await stat(path).catch(() => undefined);
    const maxAgeMs = name.startsWith(DRAFT) ? DRAFT_MS : MAX_UNUSED_MS;
    if (found !== undefined && found.mtimeMs < Date.now() - maxAgeMs) await rm(path, { recursive: true, force: true });
  }
}

/** Creates and sweeps the cache directory, and returns its path. */
export async function openCache(cache = defaultCache()): Promise<string> {
  await mkdir(cache, { recursive: true });
  await sweep(cache);
  return cache;
}

const defaultCache = (): string => join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'rolecall');
