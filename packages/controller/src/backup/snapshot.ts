import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { link, mkdir, readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Sha256 } from '@rolecall/protocol';
import { checkDisk, DEFAULT_QUOTA } from '../artifacts/room.ts';
import { ControllerError } from '../error.ts';
import { addedByPeople, isArtifact } from '../store/artifacts.ts';
import { copyStore } from '../store/copy.ts';
import { damagedStore, findDamageInWorker } from '../store/damage.ts';
import { Database } from '../store/database.ts';
import { findEmptyFile } from '../store/integrity.ts';
import { DRAFT } from '../store/write-file.ts';
import type { BackupManifest, Part } from './manifest.ts';

/** Where a backup is put together: on the file system of what it holds. What a crash left there is removed by the next one and at the next start. */
export const SNAPSHOT = 'snapshot';
const FOLDERS = ['ca', 'services-ca', 'blobs'] as const;
const FILES = ['secrets.key', 'operator.token'] as const;

export interface SnapshotOptions {
  readonly release: string;
  readonly url: string | null;
  /** Leaves out what people added as artifacts. */
  readonly withoutArtifacts: boolean;
  /** What this release makes again by itself. */
  readonly madeAgain: ReadonlySet<Sha256>;
}

/** All that a backup holds, as it was at one moment. */
export interface Snapshot {
  readonly manifest: BackupManifest;
  readonly folder: string;
}

/**
 * Holds on to everything in a data folder that cannot be made again, while its controller works. Files there are never written to once they are
 * in their place, so a second name keeps them. The store is copied by another connection, for which no writer waits.
 */
export async function takeSnapshot(data: string, options: SnapshotOptions): Promise<Snapshot> {
  const folder = join(data, SNAPSHOT);
  await rm(folder, { recursive: true, force: true });
  for (const name of ['', ...FOLDERS]) await mkdir(join(folder, name), { recursive: true, mode: 0o700 });
  // The other files take no room: they only get a second name.
  checkDisk(data, (await stat(join(data, 'store.db'))).size, { quota: DEFAULT_QUOTA });
  // Before and after: what the store names is there, also where it came or went meanwhile.
  await linkAll(data, folder);
  await copyIntactStore(data, join(folder, 'store.db'));
  await linkAll(data, folder);
  const left = await leaveOut(folder, options);
  const { release, url } = options;
  const parts = await partsIn(folder);
  return { folder, manifest: { schema: 'rolecall/data/1', release, at: Date.now(), url, left, parts } };
}

/** The copy is checked, not the original, because the copy is what a restore gets. */
async function copyIntactStore(data: string, copy: string): Promise<void> {
  const file = join(data, 'store.db');
  const empty = findEmptyFile(file);
  if (empty !== undefined) throw damagedStore(data, empty);
  await copyStore(file, copy).catch(async (error: Error) => {
    // The failure may as well be the copy's, for example on a full disk.
    const damage = await findDamageInWorker(file);
    throw damage === undefined ? error : damagedStore(data, damage);
  });
  const damage = await findDamageInWorker(copy);
  if (damage !== undefined) throw damagedStore(data, damage);
}

async function linkAll(data: string, folder: string): Promise<void> {
  for (const name of FILES) await linkOne(join(data, name), join(folder, name));
  for (const name of FOLDERS) {
    for (const file of await readdir(join(data, name))) {
      if (!file.startsWith(DRAFT)) await linkOne(join(data, name, file), join(folder, name, file));
    }
  }
}

/** A key that was replaced meanwhile is taken as it is now; what is gone is not needed. */
async function linkOne(from: string, to: string): Promise<void> {
  try {
    await link(from, to);
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code === 'ENOENT') return;
    if (code !== 'EEXIST') throw cause;
    if ((await stat(from).catch(() => undefined))?.ino === (await stat(to)).ino) return;
    await rm(to);
    await linkOne(from, to);
  }
}

/** Removes what need not be in it, and answers how many bytes of artifacts that were. */
async function leaveOut(folder: string, { withoutArtifacts, madeAgain }: SnapshotOptions): Promise<number> {
  const database = new Database(join(folder, 'store.db'));
  try {
    const artifacts = withoutArtifacts ? addedByPeople(database) : new Map<Sha256, number>();
    const again = [...madeAgain].filter((sha256) => !isArtifact(database, sha256));
    for (const sha256 of [...artifacts.keys(), ...again]) await rm(join(folder, 'blobs', sha256), { force: true });
    return [...artifacts.values()].reduce((sum, size) => sum + size, 0);
  } finally {
    database.close();
  }
}

/** The store first, then keys, then content by its hash, which is known already. */
async function partsIn(folder: string): Promise<Part[]> {
  const keys = await Promise.all(
    ['ca', 'services-ca'].map(async (name) => (await readdir(join(folder, name))).map((file) => `${name}/${file}`)),
  );
  const parts: Part[] = [];
  for (const path of ['store.db', ...FILES, ...keys.flat().sort()]) {
    const found = await stat(join(folder, path)).catch(() => undefined);
    if (found === undefined) throw incomplete(path);
    parts.push({ path, size: found.size, sha256: await hashOf(join(folder, path)) });
  }
  for (const sha256 of (await readdir(join(folder, 'blobs'))).sort()) {
    const { size } = await stat(join(folder, 'blobs', sha256));
    parts.push({ path: `blobs/${sha256}`, size, sha256: sha256 as Sha256 });
  }
  return parts;
}

async function hashOf(path: string): Promise<Sha256> {
  const hash = createHash('sha256');
  for await (const piece of createReadStream(path)) hash.update(piece as Buffer);
  return hash.digest('hex') as Sha256;
}

const incomplete = (path: string): ControllerError =>
  new ControllerError('incomplete', `the data folder has no ${path}: no controller ever ran on it, or it is damaged`, {
    hint: 'name the data folder of the controller with --data',
  });
