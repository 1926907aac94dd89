import { createReadStream } from 'node:fs';
import { mkdir, readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { filterAsync } from '../../async-arrays.ts';
import { isArtifact, operatorArtifactSizes } from '../../store/artifacts.ts';
import { copyStore } from '../../store/copy.ts';
import { damagedStore, findDamageInWorker } from '../../store/damage.ts';
import { findEmptyFile } from '../../store/integrity.ts';
import { refuseSqliteStore } from '../../store/open-store.ts';
import { checkUsable } from '../../store/postgres/installation.ts';
import { withSnapshot } from '../../store/postgres/snapshot.ts';
import type { Reader } from '../../store/reader.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { DRAFT } from '../../store/write-file.ts';
import { checkDisk, DEFAULT_QUOTA } from '../artifacts/storage-limits.ts';
import { hashOfStream } from './hash-stream.ts';
import { linkFile } from './link-file.ts';
import type { BackupManifest, Part } from './manifest.ts';
import { exportDirectory } from './postgres.ts';

/**
 * Staging directory for backups, on the same file system as the data. Leftovers from a crash are removed by the next
 * backup and at startup.
 */
export const SNAPSHOT = 'snapshot';
const DIRECTORIES = ['ca', 'services-ca', 'blobs'] as const;
const FILES = ['secrets.key', 'operator.token'] as const;

export interface SnapshotOptions {
  /** The PostgreSQL URL, or undefined for SQLite. */
  readonly database?: string | undefined;
  readonly release: string;
  readonly url: string | null;
  /** Whether to exclude artifacts that users added. */
  readonly withoutArtifacts: boolean;
  /** Blobs that this release can rebuild, which need no backup. */
  readonly madeAgain: ReadonlySet<Sha256>;
}

/** A point-in-time copy of everything that goes into a backup. */
export interface Snapshot {
  readonly manifest: BackupManifest;
  readonly folder: string;
}

/** Captures all data that cannot be regenerated, while the controller is running. Both databases give the same files. */
export async function takeSnapshot(data: string, options: SnapshotOptions): Promise<Snapshot> {
  const folder = join(data, SNAPSHOT);
  await rm(folder, { recursive: true, force: true });
  for (const name of ['', ...DIRECTORIES]) await mkdir(join(folder, name), { recursive: true, mode: 0o700 });
  const { release, url, database } = options;
  const left = await (database === undefined
    ? copySqlite(data, folder, options)
    : withSnapshot(database, (snapshot) => copyPostgres(snapshot, data, folder, options)));
  const parts = await listParts(folder);
  return { folder, manifest: { schema: 'rolecall/data/1', release, at: Date.now(), url, left, parts } };
}

/** Returns the size of the excluded artifacts. */
async function copyPostgres(snapshot: Reader, data: string, folder: string, options: SnapshotOptions): Promise<number> {
  await checkUsable(snapshot.execute);
  refuseSqliteStore(data);
  const { hashes, artifactBytes } = await excludedBlobs(snapshot, options);
  await exportDirectory(snapshot, data, folder, hashes);
  const damage = await findDamageInWorker(join(folder, 'store.db'));
  if (damage === undefined) return artifactBytes;
  throw new ControllerError('damaged_store', `The database is damaged: ${damage}`, {
    hint: 'Restore a backup into an empty database.',
  });
}

/**
 * Returns the size of the excluded artifacts. Files in the data directory are never modified in place, so a hard link
 * preserves them. The store is copied over a separate connection, which does not block writers.
 */
async function copySqlite(data: string, folder: string, options: SnapshotOptions): Promise<number> {
  // Only the store needs space. The other files are hard-linked.
  checkDisk(data, (await stat(join(data, 'store.db'))).size, { quota: DEFAULT_QUOTA });
  // Link both before and after copying, so that every file the store references is present even if it was added or
  // removed during the copy.
  await linkAll(data, folder);
  await copyIntactStore(data, join(folder, 'store.db'));
  await linkAll(data, folder);
  const database = await openSqlite(join(folder, 'store.db'));
  const { hashes, artifactBytes } = await excludedBlobs(database, options).finally(() => database.close());
  for (const hash of hashes) await rm(join(folder, 'blobs', hash), { force: true });
  return artifactBytes;
}

/** Copies the store and verifies the copy rather than the original, because a restore will use the copy. */
async function copyIntactStore(data: string, copy: string): Promise<void> {
  const file = join(data, 'store.db');
  const empty = findEmptyFile(file);
  if (empty !== undefined) throw damagedStore(data, empty);
  await copyStore(file, copy).catch(async (error: Error) => {
    // The error may come from the destination instead, for example if the disk is full.
    const damage = await findDamageInWorker(file);
    throw damage === undefined ? error : damagedStore(data, damage);
  });
  const damage = await findDamageInWorker(copy);
  if (damage !== undefined) throw damagedStore(data, damage);
}

async function linkAll(data: string, folder: string): Promise<void> {
  for (const name of FILES) await linkFile(join(data, name), join(folder, name));
  for (const name of DIRECTORIES) {
    for (const file of await readdir(join(data, name))) {
      if (!file.startsWith(DRAFT)) await linkFile(join(data, name, file), join(folder, name, file));
    }
  }
}

async function excludedBlobs(
  reader: Reader,
  { withoutArtifacts, madeAgain }: SnapshotOptions,
): Promise<{ readonly hashes: ReadonlySet<Sha256>; readonly artifactBytes: number }> {
  const artifacts = withoutArtifacts ? await operatorArtifactSizes(reader) : new Map<Sha256, number>();
  const rebuildable = await filterAsync([...madeAgain], async (sha256) => !(await isArtifact(reader, sha256)));
  return {
    hashes: new Set([...artifacts.keys(), ...rebuildable]),
    artifactBytes: [...artifacts.values()].reduce((sum, size) => sum + size, 0),
  };
}

/**
 * Lists the snapshot's files: the store, then keys, then blobs. Blobs are named by their hash, so they need no hashing.
 */
async function listParts(folder: string): Promise<Part[]> {
  const keys = await Promise.all(
    ['ca', 'services-ca'].map(async (name) => (await readdir(join(folder, name))).map((file) => `${name}/${file}`)),
  );
  const parts: Part[] = [];
  for (const path of ['store.db', ...FILES, ...keys.flat().sort()]) {
    const found = await stat(join(folder, path)).catch(() => undefined);
    if (found === undefined) throw incomplete(path);
    parts.push({ path, size: found.size, sha256: await hashOfStream(createReadStream(join(folder, path))) });
  }
  for (const sha256 of (await readdir(join(folder, 'blobs'))).sort()) {
    const { size } = await stat(join(folder, 'blobs', sha256));
    parts.push({ path: `blobs/${sha256}`, size, sha256: sha256 as Sha256 });
  }
  return parts;
}

const incomplete = (path: string): ControllerError =>
  new ControllerError('incomplete', `${path} is missing: the data directory is damaged or has never been used`, {
    hint: "specify the controller's data directory with --data",
  });
