import { createHash } from 'node:crypto';
import { notUtf8 } from '@rolecall/protocol/encoding';
import { ResourceError } from '../contract/error.ts';
import type { Entry, FileGuard, Host, Looked, PlacedFile } from '../contract/host.ts';
import type { Observed, Provider, Write } from '../contract/provider.ts';
import { durabilityWarnings } from '../host/durability.ts';
import { errorOf } from '../host/error-of.ts';
import { isRhel } from '../host/family.ts';
import { lookAll, sha256Of } from '../host/look-all.ts';
import { decodeLossless, encodeLossless, isText } from '../host/lossless-text.ts';
import { type Ownership, ownershipAfter, ownershipOf, ownershipText, statedText } from '../host/ownership.ts';
import { precheckParentDirectory } from '../host/precheck-parent.ts';
import { readEach } from '../host/read-each.ts';
import { bytesOf, insteadOf, putFiles, textOf } from '../host/regular-file.ts';
import { setgidWarnings } from '../host/setgid.ts';
import { cloudInitWarnings } from '../hostsEntry/cloud-init.ts';
import { DPKG_STATUS, shippedHash } from '../package-manager/apt/dpkg-status.ts';
import { isAsPackaged } from '../package-manager/dnf/inventory.ts';
import { setPartsChecked } from './parts/overlapping-parts.ts';
import type { Parts } from './parts/owned.ts';
import { type FileSpec, isInParts, onlyLetsGo, readParts, removeParts, setParts, wantedParts } from './parts/parts.ts';
import { sharedParts } from './parts/sharing.ts';
import { captureFile, restoreFile } from './parts/undo.ts';
import type { FileParams } from './resource.ts';
import { sectionWarnings } from './sections.ts';

export interface FileState extends Parts {
  readonly type: 'file' | 'link';
  /** The text or, for binary content, its size and hash. */
  readonly content?: string;
  /** True if the file exists and is no longer the version that its package shipped. */
  readonly seeded?: boolean;
  readonly owner: string;
  readonly group: string;
  readonly mode: string;
}

type FileChange = Write<FileParams, FileState>;

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

const describeBinary = (bytes: Uint8Array): string => `binary, ${bytes.length} bytes, sha256 ${sha256Of(bytes)}`;

/** Decodes bytes as UTF-8. Returns undefined if they aren't valid. */
function asText(bytes: Uint8Array): string | undefined {
  try {
    return decoder.decode(bytes);
  } catch {
    return undefined;
  }
}

/** Returns content in the form in which it is compared and displayed. */
const shownContent = (bytes: Uint8Array, encoding: FileParams['encoding']): string =>
  (encoding === 'base64' ? undefined : asText(bytes)) ?? describeBinary(bytes);

const contentOf = (params: FileParams): Uint8Array =>
  params.encoding === 'base64' ? Buffer.from(params.content ?? '', 'base64') : encoder.encode(params.content ?? '');

/** Caches the hash of the desired content for the lifetime of its parameters. */
const hashes = new WeakMap<FileParams, string>();

function desiredHash(params: FileParams): string {
  const hash = hashes.get(params) ?? sha256Of(contentOf(params));
  hashes.set(params, hash);
  return hash;
}

/** Returns the desired content as `read` would report it. Well-formed text needs no round trip. */
const desiredContent = (params: FileParams): string =>
  params.encoding !== 'base64' && params.content?.isWellFormed() === true
    ? params.content
    : shownContent(contentOf(params), params.encoding);

function want(params: FileSpec): Partial<FileState> {
  if (!isInParts(params)) {
    const ownership = params.keepOwnership ? statedText(params) : ownershipText(params);
    return { type: 'file', content: desiredContent(params), ...ownership };
  }
  const seeded = isSeedOwned(params) ? { seeded: true } : {};
  return { type: 'file', ...seeded, ...wantedParts(params), ...statedText(params) };
}

const isSeedOwned = (params: FileSpec): boolean => params.seed !== undefined && !onlyLetsGo(params);

/** Returns the initial text: the seed with the owned parts applied. */
const seedOf = (params: FileParams): Promise<string> => setParts(params.seed ?? '', params);

/** A file that is unchanged since its package installed it hasn't been seeded, unless it already equals the seed. */
async function isSeeded(host: Host, params: FileParams, bytes: Uint8Array): Promise<boolean> {
  const isShipped = (await isRhel(host))
    ? await isAsPackaged(host, params.path, bytes)
    : shippedHash((await textOf(host, DPKG_STATUS)) ?? '', params.path) ===
      createHash('md5').update(bytes).digest('hex');
  if (!isShipped) return true;
  return Buffer.compare(bytes, encodeLossless(await seedOf(params))) === 0;
}

const attributesOf = (entry: Entry): Pick<FileState, 'type' | 'owner' | 'group' | 'mode'> => ({
  type: 'file',
  ...ownershipText(entry),
});

const MIB = 1024 * 1024;
/** Larger files are reported by size instead of a diff. */
const MAX_DIFF_BYTES = 4 * MIB;

/**
 * Returns the largest file that the agent's 72 MB heap can parse. Line entries need about 10 times their size, and YAML
 * values about 100 times. Without owned keys, lines aren't parsed.
 */
const maxBytesFor = ({ format }: FileSpec): number => {
  switch (format) {
    case undefined:
      return 8 * MIB;
    case 'yaml':
    case 'json':
      return MIB / 2;
    case 'ini':
      return MIB;
    case 'redis':
    case 'equals':
    case 'space':
      return 2 * MIB;
  }
};

const tooLarge = (params: FileSpec, size: number): string =>
  `${params.path} has ${size} bytes, but the limit for editing parts of a file is ${maxBytesFor(params)}${params.format === undefined ? '' : ` in ${params.format}`}. It was not changed.`;

async function readInParts(
  host: Host,
  params: FileParams,
  entry: Entry,
  bytes: Uint8Array,
): Promise<Observed<FileState>> {
  if (!isText(bytes)) {
    return { is: 'unknown', reason: `${notUtf8(params.path, bytes)}. It was not changed.` };
  }
  const text = decodeLossless(bytes);
  const seeded = isSeedOwned(params) ? { seeded: await isSeeded(host, params, bytes) } : {};
  return { is: 'present', state: { ...attributesOf(entry), ...seeded, ...(await readParts(text, params)) } };
}

/** Returns the state of a file in which there is nothing left to release. */
const releasedState = (params: FileSpec): FileState => ({
  ...ownershipText({}),
  ...want(params),
  type: 'file',
  holdsParts: false,
});

/** Reads the file's content only if its hash differs from the desired one. */
async function read(host: Host, params: FileParams, found: Looked): Promise<Observed<FileState>> {
  // A missing file has no parts left to release.
  if (found.is === 'absent' && onlyLetsGo(params)) return { is: 'present', state: releasedState(params) };
  if (found.is !== 'there') return found;
  const { entry, sha256 } = found;
  // Don't inherit the symlink's mode, which is world-writable.
  if (entry.type === 'link' && params.replacesLink) {
    return { is: 'present', state: { ...ownershipText({}), type: 'link' } };
  }
  if (entry.type !== 'file') return { is: 'unknown', reason: insteadOf('a regular file', params.path, entry) };
  if (isInParts(params)) {
    const bytes = entry.size > maxBytesFor(params) ? undefined : await bytesOf(host, params.path, entry);
    if (bytes === undefined) return { is: 'unknown', reason: tooLarge(params, entry.size) };
    return readInParts(host, params, entry, bytes);
  }
  if (sha256 !== undefined && sha256 === desiredHash(params)) {
    return { is: 'present', state: { ...attributesOf(entry), content: desiredContent(params) } };
  }
  const isShown = sha256 === undefined || entry.size <= MAX_DIFF_BYTES;
  const current = isShown ? await bytesOf(host, params.path, entry) : undefined;
  const content = current === undefined ? `a file of ${entry.size} bytes` : shownContent(current, params.encoding);
  return { is: 'present', state: { ...attributesOf(entry), content } };
}

async function readAll(host: Host, resources: readonly FileParams[]): Promise<readonly Observed<FileState>[]> {
  const paths = resources.map(({ path }) => path);
  const found = await lookAll(host, paths, { digests: resources.some((params) => !isInParts(params)) });
  return readEach(resources, (params, i) => read(host, params, found[i] ?? { is: 'absent' }));
}

/** Returns the new content of a partly owned file. */
async function mergedContent(
  host: Host,
  { params, found }: FileChange,
  { owner, mode }: Ownership,
): Promise<Uint8Array> {
  if (found.is === 'absent' || found.state.seeded === false)
    return encodeLossless(await setPartsChecked(params.seed ?? '', params));
  // The file may have been swapped since it was inspected. Check its mode, so that restricted content isn't exposed.
  const only = { sole: true, owner, ...(params.mode === undefined ? { mode } : {}) } as const;
  return encodeLossless(await setPartsChecked(await sharedText(host, params.path, only), params));
}

/** Reads a shared file as text. */
async function sharedText(host: Host, path: string, only: FileGuard): Promise<string> {
  const bytes = await host.readFile(path, only);
  if (isText(bytes)) return decodeLossless(bytes);
  throw new ResourceError('not_text', `${notUtf8(path, bytes)}. It was not changed.`);
}

/** Returns true if only the group or mode differs. A file with another owner is replaced rather than chowned. */
const onlyAttributesDiffer = ({ params, found }: FileChange): boolean =>
  found.is === 'present' &&
  found.state.owner === (params.keepOwnership ? (params.owner ?? found.state.owner) : ownershipOf(params).owner) &&
  found.state.content !== undefined &&
  found.state.content === want(params).content;

/** Builds the file to write. */
async function fileToWrite(host: Host, change: FileChange): Promise<PlacedFile> {
  const { path, validate, replacesLink } = change.params;
  const ownership = ownershipAfter(change);
  const content = isInParts(change.params) ? await mergedContent(host, change, ownership) : contentOf(change.params);
  return { path, file: { content, ...ownership, validate, replacesLink } };
}

/** Flush the batch once it holds more than this. It can exceed the limit by one file. */
const MAX_BATCH_BYTES = 8 * 1024 * 1024;

/** Writes the files in order. If one fails, those before it are still written. */
async function write(host: Host, changes: readonly FileChange[]): Promise<void> {
  let batch: PlacedFile[] = [];
  const flush = async (): Promise<void> => {
    const files = batch;
    batch = [];
    await putFiles(host, files);
  };
  const failure = await errorOf(async () => {
    for (const change of changes) {
      const isAttributes = onlyAttributesDiffer(change);
      if (isAttributes || batch.reduce((sum, { file }) => sum + file.content.length, 0) > MAX_BATCH_BYTES)
        await flush();
      if (isAttributes) await host.setAttributes(change.params.path, ownershipAfter(change));
      else batch.push(await fileToWrite(host, change));
    }
  });
  await flush();
  if (failure !== undefined) throw failure.error;
}

/** Removes the owned parts from a shared file. Deletes the file if it is then empty or holds only its seed. */
async function removeFrom(host: Host, params: FileParams, entry: Entry): Promise<void> {
  const { owner, group, mode } = entry;
  const text = await sharedText(host, params.path, { sole: true, owner, mode });
  const without = onlyLetsGo(params) ? setParts : removeParts;
  const remaining = await without(text, params);
  const seed = params.seed === undefined ? '' : await without(params.seed, params);
  if (remaining.trim() === '' || remaining === seed) return host.removeEntry(params.path);
  if (remaining === text) return;
  await host.writeFile(params.path, {
    content: encodeLossless(remaining),
    owner,
    group,
    mode,
    validate: params.validate,
  });
}

/** Manages files. Writes are batched in order, so that the disk is synced only once. */
export const fileProvider: Provider<FileParams, FileState> = {
  simulates: true,
  textProperties: ['content', 'blocks'],
  want,
  read: readAll,
  together: true,
  canOverlap: () => true,
  write,
  affects: async (host, planned) => [
    ...(await durabilityWarnings(host, planned)),
    ...(await sectionWarnings(host, planned)),
    ...(await setgidWarnings(host, planned)),
    ...(await cloudInitWarnings(host, planned)),
  ],
  footprint: () => ({}),
  async foresee(host, change, folders) {
    await precheckParentDirectory(host, change.params.path, ownershipAfter(change), folders);
    if (isInParts(change.params)) await mergedContent(host, change, ownershipAfter(change));
  },
  capture: captureFile,
  restore: restoreFile,
  shared: sharedParts,
  gone: ({ holdsParts }) => holdsParts === false,
  async remove(host, params) {
    const { path } = params;
    const entry = await host.stat(path);
    if (entry === undefined) return;
    if (entry.type !== 'file') {
      throw new ResourceError('not_a_file', `${path} is no longer a regular file, so it is not removed.`, {
        hint: 'Inspect the path, and remove it by hand.',
      });
    }
    await (isInParts(params) ? removeFrom(host, params, entry) : host.removeEntry(path));
  },
};
