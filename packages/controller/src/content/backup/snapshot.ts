import { createReadStream, existsSync, linkSync, readdirSync } from 'node:fs';
import { mkdir, readdir, rm, stat, symlink } from 'node:fs/promises';
import { basename, join, resolve } from 'node:path';
import type { Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { filterAsync } from '../../async-arrays.ts';
import { CA_KEY } from '../../auth/secrets/shared-keys.ts';
import { isArtifact, operatorArtifactSizes } from '../../store/content/artifacts.ts';
import type { Reader } from '../../store/core/reader.ts';
import { copyStore } from '../../store/disk/copy.ts';
import { damagedStore, findDamageInWorker } from '../../store/disk/damage.ts';
import { findEmptyFile } from '../../store/disk/integrity.ts';
import { DRAFT } from '../../store/disk/write-file.ts';
import { refuseSqliteStore } from '../../store/open-store.ts';
import { checkUsable } from '../../store/postgres/installation.ts';
import { withSnapshot } from '../../store/postgres/snapshot.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { checkDisk, DEFAULT_QUOTA } from '../artifacts/storage-limits.ts';
import { checkSnapshot } from './check-snapshot.ts';
import { hashOfStream } from './hash-stream.ts';
import { linkFile } from './link-file.ts';
import { type BackupManifest, isRestorable, type Part } from './manifest.ts';
import { exportDirectory } from './postgres.ts';

/**
 * Staging directory for backups, on the same file system as the data. Leftovers from a crash are removed by the next
 * backup and at startup.
 */
export const SNAPSHOT = 'snapshot';
/** Hard links cannot leave a file system, and blobs/ may have its own. As a draft, this is removed at startup. */
const linkedBlobs = (directory = SNAPSHOT): string => join('blobs', `${DRAFT}${directory}`);
const KEY_DIRECTORIES = ['ca', 'services-ca'] as const;
const DIRECTORIES = [...KEY_DIRECTORIES, 'blobs'] as const;
const FILES = ['secrets.key', 'operator.token'] as const;

export interface SnapshotOptions {
  /** The PostgreSQL URL, or undefined for SQLite. */
  readonly database?: string | undefined;
  readonly release: string;
  readonly url: string | null;
  /** Whether to exclude artifacts that users added. */
  readonly withoutArtifacts: boolean;
  /** Whether to skip the check for missing keys and blobs. */
  readonly allowIncomplete?: boolean;
  /** Blobs that this release can rebuild, which need no backup. */
  readonly madeAgain: ReadonlySet<Sha256>;
  /** The name of the staging directory. Concurrent backups need different ones. */
  readonly directory?: string;
}

/** A point-in-time copy of everything that goes into a backup. */
export interface Snapshot {
  readonly manifest: BackupManifest;
  readonly folder: string;
}

interface ExcludedBlobs {
  readonly hashes: ReadonlySet<Sha256>;
  readonly artifactBytes: number;
}

/** Captures all data that cannot be regenerated, while the controller is running. Both databases give the same files. */
export async function takeSnapshot(data: string, options: SnapshotOptions): Promise<Snapshot> {
  const folder = join(data, options.directory ?? SNAPSHOT);
  await removeSnapshot(data, options.directory);
  for (const name of ['', ...KEY_DIRECTORIES]) await mkdir(join(folder, name), { recursive: true, mode: 0o700 });
  const { release, url, database } = options;
  const { hashes, artifactBytes: left } = await (database === undefined
    ? copySqlite(data, folder, options)
    : withSnapshot(database, (snapshot) => copyPostgres(snapshot, data, folder, options)));
  const missing = [...FILES, CA_KEY].find((path) => !existsSync(join(folder, path)));
  if (missing !== undefined) throw incomplete(missing);
  const paths = await listFiles(folder);
  if (!options.allowIncomplete) await checkSnapshot(folder, paths, hashes);
  const parts: Part[] = [];
  for (const path of paths.filter(isRestorable)) parts.push(await describePart(folder, path));
  return { folder, manifest: { schema: 'rolecall/data/1', release, at: Date.now(), url, left, parts } };
}

export async function removeSnapshot(data: string, directory = SNAPSHOT): Promise<void> {
  for (const path of [directory, linkedBlobs(directory)]) await rm(join(data, path), { recursive: true, force: true });
}

async function copyPostgres(
  snapshot: Reader,
  data: string,
  folder: string,
  options: SnapshotOptions,
): Promise<ExcludedBlobs> {
  await checkUsable(snapshot.execute);
  refuseSqliteStore(data);
  const excluded = await excludedBlobs(snapshot, options);
  await exportDirectory(snapshot, data, folder, excluded.hashes);
  const damage = await findDamageInWorker(join(folder, 'store.db'));
  if (damage === undefined) return excluded;
  throw new ControllerError('damaged_store', `the database is damaged: ${damage}`, {
    hint: 'Restore a backup into an empty database.',
  });
}

/**
 * Files in the data directory are never modified in place, so a hard link preserves them. The store is copied over a
 * separate connection, which does not block writers.
 */
async function copySqlite(data: string, folder: string, options: SnapshotOptions): Promise<ExcludedBlobs> {
  const copy = join(folder, 'store.db');
  // Only the store needs space. The other files are hard-linked.
  checkDisk(data, (await stat(join(data, 'store.db'))).size, { quota: DEFAULT_QUOTA });
  await mkdir(join(data, linkedBlobs(options.directory)), { mode: 0o700 });
  await symlink(resolve(data, linkedBlobs(options.directory)), join(folder, 'blobs'));
  // Link both before and after copying, so that every blob the store references is present even if it was added or
  // removed during the copy.
  await linkBlobs(data, folder);
  await copyStoreFile(data, copy);
  linkKeys(data, folder);
  await linkBlobs(data, folder);
  // Verify the copy rather than the original, because a restore will use the copy.
  const damage = await findDamageInWorker(copy);
  if (damage !== undefined) throw damagedStore(data, damage);
  const database = await openSqlite(copy);
  const excluded = await excludedBlobs(database, options).finally(() => database.close());
  for (const hash of excluded.hashes) await rm(join(folder, 'blobs', hash), { force: true });
  return excluded;
}

async function copyStoreFile(data: string, copy: string): Promise<void> {
  const file = join(data, 'store.db');
  const empty = findEmptyFile(file);
  if (empty !== undefined) throw damagedStore(data, empty);
  await copyStore(file, copy).catch(async (error: Error) => {
    // The error may come from the destination instead, for example if the disk is full.
    const damage = await findDamageInWorker(file);
    throw damage === undefined ? error : damagedStore(data, damage);
  });
}

async function linkBlobs(data: string, folder: string): Promise<void> {
  for (const name of await readdir(join(data, 'blobs'))) {
    if (!name.startsWith(DRAFT) && name !== 'lost+found')
      await linkFile(join(data, 'blobs', name), join(folder, 'blobs', name));
  }
}

/** Synchronous, so that a CA rotation cannot change the keys halfway through. */
function linkKeys(data: string, folder: string): void {
  const exists = (path: string): boolean => existsSync(join(data, path));
  const keys = KEY_DIRECTORIES.filter(exists).flatMap((directory) =>
    readdirSync(join(data, directory))
      .filter((name) => !name.startsWith(DRAFT))
      .map((name) => join(directory, name)),
  );
  for (const path of [...FILES.filter(exists), ...keys]) linkSync(join(data, path), join(folder, path));
}

async function excludedBlobs(reader: Reader, { withoutArtifacts, madeAgain }: SnapshotOptions): Promise<ExcludedBlobs> {
  const artifacts = withoutArtifacts ? await operatorArtifactSizes(reader) : new Map<Sha256, number>();
  const rebuildable = await filterAsync([...madeAgain], async (sha256) => !(await isArtifact(reader, sha256)));
  return {
    hashes: new Set([...artifacts.keys(), ...rebuildable]),
    artifactBytes: [...artifacts.values()].reduce((sum, size) => sum + size, 0),
  };
}

/** Lists the snapshot's files: the store, then keys, then blobs. */
async function listFiles(folder: string): Promise<string[]> {
  const nested = await Promise.all(
    DIRECTORIES.map(async (directory) =>
      (await readdir(join(folder, directory))).sort().map((name) => `${directory}/${name}`),
    ),
  );
  return ['store.db', ...FILES, ...nested.flat()];
}

/** Blobs are named by their hash, so they need no hashing. */
async function describePart(folder: string, path: string): Promise<Part> {
  const file = join(folder, path);
  const sha256 = path.startsWith('blobs/') ? (basename(path) as Sha256) : await hashOfStream(createReadStream(file));
  return { path, size: (await stat(file)).size, sha256 };
}

const incomplete = (path: string): ControllerError =>
  new ControllerError('incomplete', `${path} is missing: the data directory is damaged or has never been used`, {
    hint: "specify the controller's data directory with --data",
  });
