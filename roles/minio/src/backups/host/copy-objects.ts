import { randomBytes } from 'node:crypto';
import { diagnostic, messageOf, ProgramError } from '@rolecall/roles/program';
import { fileNameOf, listingName, OBJECTS, versionOf, writerOf } from './file-names.ts';
import type { Body, CatalogEntry, Job, ListedObject, ObjectInfo } from './model.ts';
import { allObjects, checksumOf, inParallel, nameOf, Tally, withRetries } from './transfers.ts';

export type Totals = Record<'objects' | 'bytes' | 'sent', number>;

/** rclone holds a whole directory in memory while it lists it. */
const FILES_PER_DIRECTORY = 5_000;
const CUSTOMER_KEY = 'x-amz-server-side-encryption-customer-algorithm';

/** Returns a function that finds an intact copy of an object in the repository. */
async function findCopies({ context, server, store, listings, createIndex }: Job, backups: readonly CatalogEntry[]) {
  const index = createIndex();
  for await (const file of store.list(OBJECTS)) index.add(file);
  const previous = backups.find(({ state }) => state === 'complete');
  try {
    if (previous !== undefined)
      for await (const { file, expires } of listings.read(listingName(previous))) index.mark(file, expires);
  } catch (error) {
    context.warn(
      diagnostic(
        'backup_damaged',
        `the backup ${previous?.id} may be damaged, so its files are read again: ${messageOf(error)}`,
      ),
    );
  }
  const isDeleting = backups.some(({ state }) => state === 'deleting');
  return async (object: ObjectInfo): Promise<ListedObject | undefined> => {
    const found = index.find(versionOf(object), object.size);
    if (found === undefined) return undefined;
    const { file, expires, isMarked } = found;
    if (isMarked) return { ...object, file, expires };
    if (isDeleting) return undefined;
    // An interrupted backup wrote this file, and it may not have reached the disk. If in doubt, it is uploaded again.
    const compare = async (body: Body, current: ObjectInfo) =>
      (await checksumOf(body)) === (await store.read(file, checksumOf)) ? { ...current, file } : undefined;
    return server.read(object, compare).catch(() => undefined);
  };
}

/** Every attempt writes to a new name, so that it can never harm a file that a backup refers to. */
function startUploads({ context, server, store, id, createIndex }: Job, totals: Totals) {
  const directory = `${OBJECTS}/${id}/${randomBytes(4).toString('hex')}`;
  const unconfirmed = createIndex();
  let count = 0;
  return {
    upload(object: ObjectInfo): Promise<ListedObject | undefined> {
      const batch = Math.floor(count++ / FILES_PER_DIRECTORY);
      let attempt = 0;
      return withRetries(context, () =>
        server.read(object, async (body, current) => {
          const listed = { ...current, file: `${directory}/${batch}.${attempt++}/${fileNameOf(current)}` };
          await store.write(listed, body);
          unconfirmed.add(listed);
          unconfirmed.mark(listed.file);
          totals.sent += listed.size;
          return listed;
        }),
      );
    },
    async confirm(): Promise<void> {
      for await (const stored of store.list(directory)) if (unconfirmed.has(stored)) unconfirmed.remove(stored.file);
      const lost = unconfirmed.firstMarked();
      if (lost !== undefined)
        throw new ProgramError(`the repository accepted ${await store.locate(lost)}, but does not list it`);
    },
  };
}

/** Another member may delete backups while this one is stalled. */
async function refuseDeletions({ catalog }: Job, before: readonly CatalogEntry[], owners: ReadonlySet<string>) {
  // A member that loses the race for a backup withdraws its entry, but has written no files.
  const used = new Set([...owners, ...before.filter(({ state }) => state === 'complete').map(({ id }) => id)]);
  const kept = (backups: readonly CatalogEntry[]) => backups.filter(({ state }) => state !== 'deleting');
  const now = kept(await catalog()).map(({ id }) => id);
  const gone = kept(before).find(({ id }) => used.has(id) && !now.includes(id));
  if (gone !== undefined)
    throw new ProgramError(`the backup ${gone.id} was deleted while this one was using its files: back up again`);
}

/** Copies the objects that the repository lacks, and stores a listing of all objects. */
export async function copyObjects(job: Job, buckets: readonly string[]): Promise<Totals> {
  const { context, server, listings, id } = job;
  const totals = { objects: 0, bytes: 0, sent: 0 };
  const backups = await job.catalog();
  const findCopy = await findCopies(job, backups);
  const { upload, confirm } = startUploads(job, totals);
  const owners = new Set([id]);
  const [unreadable, garbled, vanished] = [new Tally(), new Tally(), new Tally()];
  async function copy(object: ObjectInfo): Promise<ListedObject | undefined> {
    if (CUSTOMER_KEY in object.headers) return void unreadable.add(nameOf(object));
    if (Object.values(object.headers).some((value) => value.includes('\uFFFD'))) garbled.add(nameOf(object));
    const listed = (await findCopy(object)) ?? (await upload(object));
    if (listed === undefined) vanished.add(nameOf(object));
    return listed;
  }
  async function* copyAll(): AsyncIterable<ListedObject> {
    for await (const listed of inParallel(allObjects(server, buckets), copy)) {
      if (listed === undefined) continue;
      owners.add(writerOf(listed.file));
      totals.objects++;
      totals.bytes += listed.size;
      yield listed;
    }
  }
  const listingBytes = await listings.write(listingName({ id, host: context.settings.host }), copyAll());
  await confirm();
  await refuseDeletions(job, backups, owners);
  if (totals.objects === 0 && unreadable.count + vanished.count > 0)
    throw new ProgramError(`no object could be read, because all are gone or encrypted with a client's key (SSE-C)`);
  if (vanished.count > 0)
    context.warn(
      diagnostic('objects_vanished', `objects that were listed but then not found are not backed up: ${vanished}`),
    );
  if (unreadable.count > 0)
    context.warn(
      diagnostic('backup_omits_data', `objects encrypted with a client's key (SSE-C) are not backed up: ${unreadable}`),
    );
  if (garbled.count > 0)
    context.warn(diagnostic('backup_inexact', `metadata that is not UTF-8 is not backed up exactly: ${garbled}`));
  return { ...totals, sent: totals.sent + listingBytes };
}
