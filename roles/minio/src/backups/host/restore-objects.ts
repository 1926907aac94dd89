import { diagnostic, messageOf, ProgramError } from '@rolecall/roles/program';
import { OBJECTS } from './file-names.ts';
import type { Job, ListedObject } from './model.ts';
import { allObjects, checksumOf, inParallel, nameOf, Tally, withRetries } from './transfers.ts';

/** This many failures in a row mean that a server is down or full. */
const MAX_FAILURES = 32;
const MAX_REPORTED = 100;
const ADVICE = 'Delete any damaged files from the repository, so that the next backup uploads them again';

/** Refuses a cluster with objects, unless they come from an interrupted restore of the same backup. */
export async function claimCluster({ context: { files, settings }, server, id }: Job): Promise<void> {
  if ((await files.read(settings.marker)) === id) return;
  for await (const object of allObjects(server))
    throw new ProgramError(`MinIO already has objects, such as ${nameOf(object)}: restore to an empty cluster`);
  await files.write(settings.marker, id);
}

/** Returns false if the key already has other content. */
async function restoreObject({ server, store }: Job, object: ListedObject): Promise<boolean> {
  const present = await server.read(object, checksumOf);
  if (present !== undefined) return present === (await store.read(object.file, checksumOf));
  await store.read(object.file, (body) => server.create(object, body));
  return true;
}

async function compareCount({ context, server }: Job, expected: number): Promise<void> {
  let count = 0;
  for await (const _ of allObjects(server)) count++;
  const message = `MinIO lists ${count} objects, but the backup has ${expected}`;
  if (count < expected) throw new ProgramError(message);
  if (count > expected)
    context.warn(diagnostic('restored_more_data', `${message}. Clients have written during the restore`));
}

/** Restores all objects that are intact, and then fails if any are not. */
export async function restoreObjects(job: Job, listing: string, expected: number): Promise<void> {
  const { context, store, listings } = job;
  const index = job.createIndex();
  for await (const file of store.list(OBJECTS)) index.add(file);
  const [failed, kept] = [new Tally(), new Tally()];
  const unread: string[] = [];
  let failuresInRow = 0;
  async function restore(object: ListedObject): Promise<void> {
    if (!index.has(object)) return failed.add(`${nameOf(object)} is missing or truncated in the repository`);
    try {
      if (!(await withRetries(context, () => restoreObject(job, object)))) kept.add(nameOf(object));
      failuresInRow = 0;
    } catch (error) {
      if (++failuresInRow >= MAX_FAILURES) throw error;
      const location = await store.locate(object.file);
      const failure = `${nameOf(object)} from ${location} (${messageOf(error)})`;
      failed.add(failure);
      if (unread.length < MAX_REPORTED) unread.push(location);
    }
  }
  let count = 0;
  for await (const _ of inParallel(listings.read(listing), restore)) count++;
  // On one line, because only the last lines of a failed command are shown.
  if (unread.length > 1)
    context.warn(diagnostic('restore_incomplete', `these files were not restored: ${unread.join(' ')}`));
  if (kept.count > 0)
    context.warn(
      diagnostic('restore_incomplete', `objects that clients wrote during the restore were not replaced: ${kept}`),
    );
  if (count !== expected) throw new ProgramError(`the backup is damaged: it lists ${count} of ${expected} objects`);
  if (failed.count > 0)
    throw new ProgramError(`could not restore ${failed.count} of ${count} objects: ${failed}. ${ADVICE}`);
  await compareCount(job, expected);
}
