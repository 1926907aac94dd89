import type { Sha256 } from '@rolecall/protocol';
import {
  blobHashesAfter,
  isGrantedOrNamed,
  markBlobUnused,
  unmarkBlob,
  unusedSince,
} from '../../store/content/blobs.ts';
import { commit, type StoreWrite } from '../../store/core/commit.ts';
import { eventTextsAfter } from '../../store/retention/references.ts';
import { BATCH_ROWS, DAY_MS, type Pass, pause, removeMentioned, removeMentionedInState } from './pass.ts';

const HASH = /[0-9a-f]{64}/g;
/** A blob is stored before anything refers to it, and a backup links files before it copies the store. */
const GRACE_MS = DAY_MS;

/**
 * Deletes blobs that no state, run or grant references, and returns their number. One pass only marks such a blob. A
 * later pass deletes it after the grace period, unless it has been stored, read or looked up since.
 *
 * @param published - The agent's files, which only the running release references.
 */
export async function collectBlobs(pass: Pass, published: ReadonlySet<Sha256>): Promise<number> {
  const { database, blobs, now } = pass;
  const stored = await listBlobs(pass);
  const unused = new Set([...stored].filter((hash) => !published.has(hash)));
  // Scan state before events, so that a reference that leaves the state mid-scan is found in the run that replaced it.
  await removeMentionedInState(pass, unused, HASH);
  await removeMentionedInRuns(pass, unused);

  let collected = 0;
  for (const batch of batchesOf([...stored])) {
    await pause(pass);
    const changes: StoreWrite[] = [];
    const expired: Sha256[] = [];
    for (const hash of batch) {
      const since = await unusedSince(database, hash);
      if (!unused.has(hash) || (await isGrantedOrNamed(database, hash))) {
        if (since !== undefined) changes.push(unmarkBlob(hash));
      } else if (since === undefined) changes.push(markBlobUnused(hash, now));
      else if (now - since >= GRACE_MS) expired.push(hash);
    }
    await commit(database, ...changes);
    collected += await blobs.removeUnused(expired);
  }
  return collected;
}

async function listBlobs(pass: Pass): Promise<Set<Sha256>> {
  const hashes = new Set(await pass.blobs.files.list());
  for (let after: string | undefined = ''; after !== undefined;) {
    await pause(pass);
    const page = await blobHashesAfter(pass.database, after, BATCH_ROWS);
    for (const hash of page) hashes.add(hash);
    after = page.at(-1);
  }
  return hashes;
}

async function removeMentionedInRuns(pass: Pass, unused: Set<Sha256>): Promise<void> {
  let after: { readonly run: string; readonly seq: number } | undefined = { run: '', seq: 0 };
  while (after !== undefined && unused.size > 0) {
    const page = await eventTextsAfter(pass.database, after, BATCH_ROWS);
    for (const { body } of page) removeMentioned(unused, HASH, body);
    after = page.at(-1);
    await pause(pass);
  }
}

function* batchesOf<T>(items: readonly T[]): Iterable<readonly T[]> {
  for (let at = 0; at < items.length; at += BATCH_ROWS) yield items.slice(at, at + BATCH_ROWS);
}
