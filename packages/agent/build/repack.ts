import { execFile } from 'node:child_process';
import { mkdtemp, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Sha256 } from '@rolecall/protocol';
import { type Artifact, cacheArtifact, DRAFT, findCachedArtifact, hashFile, openCache } from './artifact.ts';

/** The first enrollment waits for the compression, and higher levels take many times as long. */
const ZSTD_LEVEL = 7;
const TIMEOUT_MS = 300_000;

interface PackageFile {
  readonly path: string;
  readonly sha256: Sha256;
}

/**
 * Returns a cached copy of a Debian package that is compressed with zstd, which unpacks several times as fast as xz.
 * Releases ship only xz, which is smaller and which every host can read. Rejects if dpkg-deb is missing or lacks zstd.
 */
export async function repackWithZstd(original: PackageFile, directory?: string): Promise<PackageFile> {
  const cache = await openCache(directory);
  const key = `zstd ${ZSTD_LEVEL} ${original.sha256}`;
  const { name, sha256 } = (await findCachedArtifact(cache, key)) ?? (await repack(original, cache, key));
  return { path: join(cache, name), sha256 };
}

async function repack(original: PackageFile, cache: string, key: string): Promise<Artifact> {
  const draft = await mkdtemp(join(cache, DRAFT));
  try {
    const [tree, packed] = [join(draft, 'tree'), join(draft, 'packed.deb')];
    await dpkgDeb('--raw-extract', original.path, tree);
    await dpkgDeb('--root-owner-group', '-Zzstd', `-z${ZSTD_LEVEL}`, '--build', tree, packed);
    const sha256 = await hashFile(packed);
    const artifact = { name: `zstd-${sha256.slice(0, 12)}.deb`, sha256, size: (await stat(packed)).size, inputs: [] };
    await rename(packed, join(cache, artifact.name));
    await cacheArtifact(cache, key, artifact);
    return artifact;
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
}

/** The fixed time, 1 January 2020, lets controllers that share a store produce the same file. */
const dpkgDeb = (...args: string[]): Promise<unknown> =>
  promisify(execFile)('dpkg-deb', args, {
    env: { ...process.env, SOURCE_DATE_EPOCH: '1577836800' },
    timeout: TIMEOUT_MS,
  });
