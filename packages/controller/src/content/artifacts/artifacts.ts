import type { ArtifactRow, Input, Output, Sha256 } from '@rolecall/protocol';
import { artifactTitle } from '@rolecall/protocol/artifact-title';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { someAsync } from '../../async-arrays.ts';
import { Mutex } from '../../mutex.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import {
  addArtifact,
  artifactOf,
  bytesTaken,
  listArtifacts,
  listUploads,
  noteUpload,
  removeArtifact,
  removeUpload,
  renounceVersion,
  type Upload,
  unusedArtifacts,
  uploadOf,
  versionStored,
} from '../../store/content/artifacts.ts';
import { commit, decideWrites, type StoreWrite } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import type { Blobs } from '../blobs/blobs.ts';
import { heldBackups } from './held-backups.ts';
import { PartialFiles } from './partial-files.ts';
import { checkDisk, checkQuota, type Limits } from './storage-limits.ts';

/** An upload that has been idle for this long is considered abandoned. */
const ABANDONED_MS = 7 * 86_400_000;
/** Maximum number of incomplete uploads. */
const MAX_UPLOADS = 64;

export interface ArtifactParts {
  readonly database: Database;
  readonly blobs: Blobs;
  /** Directory for partial uploads. */
  readonly folder: string;
  readonly limits: Limits;
}

/**
 * Stores files for hosts to download. Uploads arrive in chunks and become visible only once they are complete and their
 * checksum matches.
 */
export class Artifacts {
  readonly #parts: ArtifactParts;
  readonly #files: PartialFiles;
  /** Uploads that are currently receiving a chunk. */
  readonly #busy = new Set<Sha256>();

  /** Keeps the checks of versions and of the quota together with their writes. */
  readonly #mutex = new Mutex();

  private constructor(parts: ArtifactParts, uploads: readonly Upload[]) {
    this.#parts = parts;
    this.#files = new PartialFiles(parts.folder, new Set(uploads.map(({ sha256 }) => sha256)));
  }

  static async open(parts: ArtifactParts): Promise<Artifacts> {
    const artifacts = new Artifacts(parts, await listUploads(parts.database));
    await artifacts.#forgetAbandoned();
    return artifacts;
  }

  /** @throws ControllerError `version_taken`, `over_quota`, `disk_full` or `too_many_uploads` */
  async begin(request: Input<'artifacts.begin'>, operator: string): Promise<Output<'artifacts.begin'>> {
    const isDamaged = await this.#parts.blobs.files.isDamaged(request.sha256);
    return this.#mutex.run(() => this.#begin(request, operator, isDamaged));
  }

  async #begin(
    { keepTitle, ...given }: Input<'artifacts.begin'>,
    operator: string,
    isDamaged: boolean,
  ): Promise<Output<'artifacts.begin'>> {
    const { database, blobs } = this.#parts;
    const known = keepTitle && ((await artifactOf(database, given.sha256)) ?? (await uploadOf(database, given.sha256)));
    const request = known ? { ...given, name: known.name, version: known.version } : given;
    await this.#forgetAbandoned();
    await this.#checkVersion(request);
    if (!isDamaged && (await blobs.has(request.sha256))) return this.#registerStored(request, operator);
    const before = await uploadOf(database, request.sha256);
    if (this.#busy.has(request.sha256)) throw uploadBusyError(request.name);
    // The same hash cannot have two sizes, so one of the two requests is wrong. Start over.
    if (before !== undefined && before.size !== request.size) await this.#drop(request.sha256);
    const offset = this.#files.sizeOf(request.sha256);
    const isNew = before?.size !== request.size;
    if (isNew && (await listUploads(database)).length >= MAX_UPLOADS) throw tooManyUploads();
    // A repair replaces bytes that are already counted.
    const isRepair = isDamaged && (await artifactOf(database, request.sha256)) !== undefined;
    if (!isRepair) checkQuota(await bytesTaken(database), isNew ? request.size : 0, this.#parts.limits);
    checkDisk(this.#parts.folder, request.size - offset, this.#parts.limits);
    await commit(database, noteUpload({ ...request, at: Date.now(), operator }));
    return { stored: false, offset };
  }

  /**
   * Like `begin`, for content that is regenerated on each attempt. Any earlier artifact with the same name and version
   * loses its version.
   */
  async beginAnew(request: Input<'artifacts.begin'>, operator: string): Promise<Output<'artifacts.begin'>> {
    await commit(this.#parts.database, renounceVersion(request));
    return this.begin(request, operator);
  }

  /**
   * Appends a chunk, which must start where the previous one ended. Received bytes are kept even if the stream is
   * interrupted. The final chunk completes the artifact.
   * @throws ControllerError `not_begun`, `upload_busy`, `wrong_offset`, `too_large`, `wrong_hash` or `disk_full`
   */
  async append(sha256: Sha256, offset: number, chunks: AsyncIterable<Uint8Array>): Promise<Output<'artifacts.begin'>> {
    const upload = await uploadOf(this.#parts.database, sha256);
    if (upload === undefined) throw new ControllerError('not_begun', 'no upload was started for this artifact');
    if (this.#busy.has(sha256)) throw uploadBusyError(upload.name);
    const received = this.#files.sizeOf(sha256);
    if (offset !== received)
      throw new ControllerError('wrong_offset', `the upload of ${upload.name} must resume at byte ${received}`);
    checkDisk(this.#parts.folder, upload.size - received, this.#parts.limits);
    this.#busy.add(sha256);
    try {
      return await this.#receive(upload, chunks);
    } finally {
      this.#busy.delete(sha256);
    }
  }

  async list(): Promise<Output<'artifacts.list'>> {
    const { database, limits } = this.#parts;
    const uploads = (await listUploads(database)).map(({ sha256, name, size, at }) => {
      return { sha256, name, size, offset: this.#files.sizeOf(sha256), at };
    });
    return {
      artifacts: [...(await listArtifacts(database))],
      uploads,
      used: await bytesTaken(database),
      quota: limits.quota,
    };
  }

  async unused(olderThanMs: number, includeHeld = false): Promise<readonly ArtifactRow[]> {
    const { database, blobs } = this.#parts;
    const unused = await unusedArtifacts(database, Date.now() - olderThanMs);
    const reasons = await heldBackups(await listArtifacts(database), blobs);
    return unused.flatMap((artifact) => {
      const held = reasons.get(artifact.sha256);
      if (held === undefined) return artifact;
      return includeHeld ? { ...artifact, held } : [];
    });
  }

  prune(
    hashes: readonly Sha256[],
    olderThanMs: number,
    operator: string,
    includeHeld = false,
  ): Promise<Output<'artifacts.prune'>> {
    return this.#mutex.run(async () => {
      const unused = new Set((await this.unused(olderThanMs, includeHeld)).map(({ sha256 }) => sha256));
      return this.#prune(
        hashes.filter((hash) => unused.has(hash)),
        olderThanMs,
        operator,
      );
    });
  }

  async #prune(hashes: readonly Sha256[], olderThanMs: number, operator: string): Promise<Output<'artifacts.prune'>> {
    const { database, blobs } = this.#parts;
    const request = new Set(hashes);
    let removed: readonly ArtifactRow[] = [];
    // Remove the records before the files. A crash in between only leaves an orphaned blob, which the next upload of it
    // reuses.
    const removeUnused = decideWrites(async (reader) => {
      removed = (await unusedArtifacts(reader, Date.now() - olderThanMs)).filter(({ sha256 }) => request.has(sha256));
      return removed.flatMap(({ sha256, name, version }): readonly StoreWrite[] => {
        const subject = `${artifactTitle({ name, version })} (${sha256})`;
        return [recordAuditEntry({ operator, verb: 'artifacts.prune', subject }), removeArtifact(sha256)];
      });
    });
    await commit(database, removeUnused);
    for (const { sha256 } of removed) await blobs.remove(sha256);
    return { removed: removed.map(({ sha256 }) => sha256), freed: removed.reduce((sum, { size }) => sum + size, 0) };
  }

  async #receive(upload: Upload, chunks: AsyncIterable<Uint8Array>): Promise<Output<'artifacts.begin'>> {
    const { database, blobs } = this.#parts;
    const { sha256, name, size } = upload;
    const actualHash = await this.#write(upload, chunks);
    await commit(database, noteUpload({ ...upload, at: Date.now() }));
    if (actualHash === undefined) return { stored: false, offset: this.#files.sizeOf(sha256) };
    if (actualHash !== sha256) {
      await this.#drop(sha256);
      const hint = 'the upload was discarded; find out who modified the file';
      throw new ControllerError('wrong_hash', `checksum mismatch for ${name}: expected ${sha256}, got ${actualHash}`, {
        hint,
      });
    }
    await blobs.adopt(sha256, this.#files.pathOf(sha256));
    await this.#register(upload);
    return { stored: true, offset: size };
  }

  async #write({ sha256, name, size }: Upload, chunks: AsyncIterable<Uint8Array>): Promise<string | undefined> {
    try {
      return await this.#files.append(sha256, chunks, size);
    } catch (cause) {
      const { code } = cause as NodeJS.ErrnoException;
      if (code !== 'ENOSPC' && code !== 'EDQUOT') throw cause;
      const message = `the controller's disk is full; the partial upload of ${name} was kept`;
      throw new ControllerError('disk_full', message, { hint: 'free up space and upload again', cause });
    }
  }

  async #register({ sha256, name, version, size, operator }: Omit<Upload, 'at'>): Promise<void> {
    const { database } = this.#parts;
    this.#files.drop(sha256);
    const known = await artifactOf(database, sha256);
    if (known !== undefined && known.name === name && known.version === version) {
      await commit(database, removeUpload(sha256));
      return;
    }
    const subject = `${artifactTitle({ name, version })} (${sha256})`;
    await commit(
      database,
      removeUpload(sha256),
      addArtifact({ sha256, name, version, size, added: Date.now(), operator }),
      recordAuditEntry({ operator, verb: 'artifacts.add', subject }),
    );
  }

  /**
   * Registers a blob that is already stored, either because it was added under another name or because the controller
   * crashed before registering it.
   */
  async #registerStored(request: Input<'artifacts.begin'>, operator: string): Promise<Output<'artifacts.begin'>> {
    const { database, blobs, limits } = this.#parts;
    const size = await blobs.sizeOf(request.sha256);
    const isCounted = await someAsync(
      [artifactOf, uploadOf],
      async (find) => (await find(database, request.sha256)) !== undefined,
    );
    checkQuota(await bytesTaken(database), isCounted ? 0 : size, limits);
    await this.#register({ ...request, size, operator });
    return { stored: true, offset: size };
  }

  async #checkVersion({ sha256, name, version }: Input<'artifacts.begin'>): Promise<void> {
    const stored = version === null ? undefined : await versionStored(this.#parts.database, name, version);
    if (stored === undefined || stored === sha256) return;
    throw new ControllerError(
      'version_taken',
      `${name} ${version} is already stored with a different checksum: ${stored}`,
      {
        hint: 'if it was repackaged, use a new version',
      },
    );
  }

  async #drop(sha256: Sha256): Promise<void> {
    await commit(this.#parts.database, removeUpload(sha256));
    this.#files.drop(sha256);
  }

  async #forgetAbandoned(): Promise<void> {
    const before = Date.now() - ABANDONED_MS;
    for (const { sha256, at } of await listUploads(this.#parts.database)) {
      if (at < before && !this.#busy.has(sha256)) await this.#drop(sha256);
    }
  }
}

const uploadBusyError = (name: string): ControllerError =>
  new ControllerError('upload_busy', `${name} is already being uploaded`, { hint: 'try again in a minute' });

const tooManyUploads = (): ControllerError =>
  new ControllerError('too_many_uploads', `too many unfinished uploads (limit: ${MAX_UPLOADS})`, {
    hint: 'resume the uploads shown by controller artifacts list; unfinished uploads are deleted after a week',
  });
