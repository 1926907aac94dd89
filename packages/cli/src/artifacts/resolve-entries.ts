import { ControllerError } from '@rolecall/protocol/controller-error';
import { LOCK_FILE, type LockFile, mirrored, type Published } from '@rolecall/protocol/lock-file';
import type { Context } from '../context.ts';
import { resolveTag } from './registry.ts';
import { publishedChecksum, verifiedChecksum } from './resolve-file.ts';
import type { SiteDownloads } from './site-downloads.ts';

/** The most checksums that an artifact accepts in `previous`, less some room for the site's own. */
const MAX_PREVIOUS = 50;

interface Changes {
  readonly mirrors: LockFile['mirrors'];
  /** Whether existing entries may move. */
  readonly update: boolean;
}

/** Returns the lock with an entry for each download. An existing entry is checked again if its mirror changes. */
export async function resolveEntries(
  context: Context,
  downloads: SiteDownloads,
  before: LockFile,
  { mirrors, update }: Changes,
): Promise<LockFile> {
  const after = { ...before, mirrors, files: { ...before.files }, images: { ...before.images } };
  const { files, images } = after;
  const isDue = (name: string, entry: object | undefined) =>
    update || entry === undefined || mirrored(name, before) !== mirrored(name, after);
  const refuseMove = (name: string, old: string | undefined, now: string) => {
    if (update || (old ?? now) === now) return;
    const message = `${mirrored(name, after)} differs from ${LOCK_FILE}: expected ${old}, got ${now}`;
    throw new ControllerError('wrong_hash', message, { hint: 'find out why, and then accept it with --update' });
  };
  for (const image of downloads.images.filter((image) => isDue(image, images[image]))) {
    const sha256 = await resolveTag(mirrored(image, after));
    refuseMove(image, images[image]?.sha256, sha256);
    images[image] = { sha256 };
  }
  // The small files come first, so that a mistyped version fails before any long download.
  const due: (readonly [Published, string | undefined])[] = [];
  for (const { url, checksums = files[url]?.checksums } of downloads.files) {
    if (isDue(url, files[url]) || files[url]?.checksums !== checksums)
      due.push([{ url, checksums }, await publishedChecksum(context, { url, checksums }, after)]);
  }
  for (const [{ url, checksums }, published] of due) {
    const sha256 = await verifiedChecksum(context, mirrored(url, after), published);
    const { sha256: old = sha256, previous = [] } = files[url] ?? {};
    refuseMove(url, old, sha256);
    const replaced = [...new Set([...previous, old])].filter((it) => it !== sha256).slice(-MAX_PREVIOUS);
    files[url] = { sha256, ...(checksums && { checksums }), ...(replaced.length > 0 && { previous: replaced }) };
  }
  return after;
}
