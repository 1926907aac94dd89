import type { ArtifactRow, Input, Output, Sha256 } from '@rolecall/protocol';
import { artifactTitle } from '@rolecall/protocol/artifact-title';
import { ControllerError } from '@rolecall/protocol/controller-error';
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
} from '../../store/artifacts.ts';
import { recordDeed } from '../../store/audit.ts';
import { commit, type StoreWrite } from '../../store/commit.ts';
import type { Database } from '../../store/database.ts';
import type { Blobs } from '../blobs/blobs.ts';
import { PartialFiles } from './partial-files.ts';
import { checkDisk, checkQuota, type Limits } from './storage-limits.ts';

/** An upload that has been idle for this long is considered abandoned. */
const ABANDONED_MS = 7 * 86_400_000;
/** Maximum number of incomplete uploads. */
const MAX_UPLOADS = 64;

export interface ArtifactParts {
  readonly database: Database;
  readonly blobs: Blobs;
  /** Directory for partial uploads. Must be on the same file system as the blobs. */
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

  constructor(parts: ArtifactParts) {
    this.#parts = parts;
    this.#forgetAbandoned((sha256) => commit(parts.database, removeUpload(sha256)));
    this.#files = new PartialFiles(parts.folder, new Set(listUploads(parts.database).map(({ sha256 }) => sha256)));
  }

  /** @throws ControllerError `version_taken`, `over_quota`, `disk_full` or `too_many_uploads` */
  begin({ keepTitle, ...given }: Input<'artifacts.begin'>, operator: string): Output<'artifacts.begin'> {
    const { database, blobs } = this.#parts;
    const known = keepTitle && (artifactOf(database, given.sha256) ?? uploadOf(database, given.sha256));
    const request = known ? { ...given, name: known.name, version: known.version } : given;
    this.#forgetAbandoned((sha256) => this.#drop(sha256));
    this.#checkVersion(request);
    if (blobs.has(request.sha256)) return this.#registerStored(request, operator);
    const before = uploadOf(database, request.sha256);
    if (this.#busy.has(request.sha256)) throw uploadBusyError(request.name);
    // The same hash cannot have two sizes, so one of the two requests is wrong. Start over.
    if (before !== undefined && before.size !== request.size) this.#drop(request.sha256);
    const offset = this.#files.sizeOf(request.sha256);
    const isNew = before?.size !== request.size;
    if (isNew && listUploads(database).length >= MAX_UPLOADS) throw tooManyUploads();
    checkQuota(bytesTaken(database), isNew ? request.size : 0, this.#parts.limits);
    checkDisk(this.#parts.folder, request.size - offset, this.#parts.limits);
    commit(database, noteUpload({ ...request, at: Date.now(), operator }));
    return { stored: false, offset };
  }

  /**
   * Like `begin`, for content that is regenerated on each attempt. Any earlier artifact with the same name and version
   * loses its version.
   */
  beginAnew(request: Input<'artifacts.begin'>, operator: string): Output<'artifacts.begin'> {
    commit(this.#parts.database, renounceVersion(request));
    return this.begin(request, operator);
  }

  /**
   * Appends a chunk, which must start where the previous one ended. Received bytes are kept even if the stream is
   * interrupted. The final chunk completes the artifact.
   * @throws ControllerError `not_begun`, `upload_busy`, `wrong_offset`, `too_large`, `wrong_hash` or `disk_full`
   */
  async append(sha256: Sha256, offset: number, chunks: AsyncIterable<Uint8Array>): Promise<Output<'artifacts.begin'>> {
    const upload = uploadOf(this.#parts.database, sha256);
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

  list(): Output<'artifacts.list'> {
    const { database, limits } = this.#parts;
    const uploads = listUploads(database).map(({ sha256, name, size, at }) => {
      return { sha256, name, size, offset: this.#files.sizeOf(sha256), at };
    });
    return { artifacts: [...listArtifacts(database)], uploads, used: bytesTaken(database), quota: limits.quota };
  }

  unused(olderThanMs: number): readonly ArtifactRow[] {
    return unusedArtifacts(this.#parts.database, Date.now() - olderThanMs);
  }

  prune(hashes: readonly Sha256[], olderThanMs: number, operator: string): Output<'artifacts.prune'> {
    const { database, blobs } = this.#parts;
    const request = new Set(hashes);
    const removed = this.unused(olderThanMs).filter(({ sha256 }) => request.has(sha256));
    // Remove the records before the files. A crash in between only leaves an orphaned blob, which the next upload of it
    // reuses.
    const changes = removed.flatMap(({ sha256, name, version }): readonly StoreWrite[] => {
      const subject = `${artifactTitle({ name, version })} (${sha256})`;
      return [recordDeed({ operator, verb: 'artifacts.prune', subject }), removeArtifact(sha256)];
    });
    commit(database, ...changes);
    for (const { sha256 } of removed) blobs.remove(sha256);
    return { removed: removed.map(({ sha256 }) => sha256), freed: removed.reduce((sum, { size }) => sum + size, 0) };
  }

  async #receive(upload: Upload, chunks: AsyncIterable<Uint8Array>): Promise<Output<'artifacts.begin'>> {
    const { database, blobs } = this.#parts;
    const { sha256, name, size } = upload;
    const actualHash = await this.#write(upload, chunks);
    commit(database, noteUpload({ ...upload, at: Date.now() }));
    if (actualHash === undefined) return { stored: false, offset: this.#files.sizeOf(sha256) };
    if (actualHash !== sha256) {
      this.#drop(sha256);
      const hint = 'the upload was discarded; find out who modified the file';
      throw new ControllerError('wrong_hash', `checksum mismatch for ${name}: expected ${sha256}, got ${actualHash}`, {
        hint,
      });
    }
    blobs.adopt(sha256, this.#files.pathOf(sha256));
    this.#register(upload);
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

  #register({ sha256, name, version, size, operator }: Omit<Upload, 'at'>): void {
    const { database } = this.#parts;
    this.#files.drop(sha256);
    const known = artifactOf(database, sha256);
    if (known !== undefined && known.name === name && known.version === version) {
      commit(database, removeUpload(sha256));
      return;
    }
    const subject = `${artifactTitle({ name, version })} (${sha256})`;
    commit(
      database,
      removeUpload(sha256),
      addArtifact({ sha256, name, version, size, added: Date.now(), operator }),
      recordDeed({ operator, verb: 'artifacts.add', subject }),
    );
  }

  /**
   * Registers a blob that is already stored, either because it was added under another name or because the controller
   * crashed before registering it.
   */
  #registerStored(request: Input<'artifacts.begin'>, operator: string): Output<'artifacts.begin'> {
    const { database, blobs, limits } = this.#parts;
    const size = blobs.sizeOf(request.sha256);
    const isCounted = [artifactOf, uploadOf].some((find) => find(database, request.sha256) !== undefined);
    checkQuota(bytesTaken(database), isCounted ? 0 : size, limits);
    this.#register({ ...request, size, operator });
    return { stored: true, offset: size };
  }

  #checkVersion({ sha256, name, version }: Input<'artifacts.begin'>): void {
    const stored = version === null ? undefined : versionStored(this.#parts.database, name, version);
    if (stored === undefined || stored === sha256) return;
    throw new ControllerError(
      'version_taken',
      `${name} ${version} is already stored with a different checksum: ${stored}`,
      {
        hint: 'if it was repackaged, use a new version',
      },
    );
  }

  #drop(sha256: Sha256): void {
    commit(this.#parts.database, removeUpload(sha256));
    this.#files.drop(sha256);
  }

  #forgetAbandoned(forget: (sha256: Sha256) => void): void {
    const before = Date.now() - ABANDONED_MS;
    for (const { sha256, at } of listUploads(this.#parts.database)) {
      if (at < before && !this.#busy.has(sha256)) forget(sha256);
    }
  }
}

const uploadBusyError = (name: string): ControllerError =>
  new ControllerError('upload_busy', `${name} is already being uploaded`, { hint: 'try again in a minute' });

const tooManyUploads = (): ControllerError =>
  new ControllerError('too_many_uploads', `too many unfinished uploads (limit: ${MAX_UPLOADS})`, {
    hint: 'resume the uploads shown by controller artifacts list; unfinished uploads are deleted after a week',
  });
