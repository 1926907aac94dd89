import { messageOf, ProgramError } from '@rolecall/roles/program';
import { LISTINGS, listingFile, listingIn, listingName, OBJECTS, writerOf } from './file-names.ts';
import type { Job } from './model.ts';
import { inParallel, Tally } from './transfers.ts';

/** A few failures must not keep the other files from being deleted. */
const MAX_FAILURES = 100;

/**
 * Deletes a backup's listing, and the files of expired backups that no complete backup refers to. It never reads the
 * expired listing, so a damaged backup can be deleted too.
 */
export async function expire({ store, listings, catalog, id, createIndex }: Omit<Job, 'server'>): Promise<void> {
  const index = createIndex();
  for await (const stored of store.list(OBJECTS)) {
    index.add(stored);
    index.mark(stored.file);
  }
  const names: string[] = [];
  for await (const { file } of store.list(LISTINGS)) names.push(listingIn(file));
  // The catalog is read last, so that it includes any backup that has started to write since.
  const backups = await catalog();
  if (!backups.some((backup) => backup.id === id && backup.state === 'deleting'))
    throw new ProgramError(`the catalog does not list the backup ${id} as expired, so nothing is deleted`);
  const others = backups.filter(({ state }) => state !== 'deleting');
  const complete = others.filter(({ state }) => state === 'complete').map(listingName);
  // A backup that has lost its catalog entry has not expired.
  const unknown = names.filter((name) => !backups.some((backup) => name.startsWith(`${backup.id}.`)));
  for (const name of [...complete, ...unknown]) {
    if (index.firstMarked() === undefined) break;
    for await (const { file } of listings.read(name)) index.remove(file);
  }
  const writers = new Set(others.map((backup) => backup.id));
  const failed = new Tally();
  async function removeUnused(file: string): Promise<void> {
    if (!writers.has(writerOf(file))) await store.remove(file).catch((error: unknown) => failed.add(messageOf(error)));
  }
  for await (const _ of inParallel(index.marked(), removeUnused)) if (failed.count >= MAX_FAILURES) break;
  if (failed.count > 0) throw new ProgramError(`could not delete all files of the backup ${id}: ${failed}`);
  for (const name of names) if (name.startsWith(`${id}.`)) await store.remove(listingFile(name));
}
