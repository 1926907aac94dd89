import { createHash, type Hash } from 'node:crypto';
import type { FileHandle } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { setTimeout as pause } from 'node:timers/promises';
import { backoffMs } from '@rolecall/protocol/backoff';
import { ResourceError } from '@rolecall/resources/error';
import { messageOf } from '../error.ts';
import { fileChunks } from './chunks.ts';
import { displayUrl, Interrupted, requestFromOffset, ServerBusy } from './request.ts';
import type { Source } from './source.ts';

/** Maximum number of consecutive attempts without progress. Receiving any data resets the count. */
const MAX_ATTEMPTS = 6;
const INITIAL_BACKOFF_MS = 500;
const MAX_BACKOFF_MS = 20_000;

export interface DownloadRequest {
  readonly source: Source;
  readonly sha256: string;
  readonly maxBytes: number;
  /** Aborts the download at the time limit. */
  readonly signal: AbortSignal;
  readonly onProgress: (bytes: number) => void;
}

/** The state of the partially downloaded file. */
interface Progress {
  size: number;
  hash: Hash;
  /** True if the content was assembled from more than one response. */
  isPatched: boolean;
}

/**
 * Downloads content with the expected hash into a file, resuming after whatever the file already contains. Existing
 * content isn't trusted, since only the final hash counts. Throws `wrong_hash`, `not_fetched` or `too_large`.
 */
export async function download(file: FileHandle, request: DownloadRequest): Promise<void> {
  const progress = await readProgress(file);
  for (;;) {
    if (matchesHash(progress, request)) return;
    await fetchRest(file, progress, request);
    if (matchesHash(progress, request)) return;
    const actual = digest(progress);
    const { isPatched } = progress;
    await restart(file, progress);
    // A resumed download may mix two versions of the file, so retry it. A mismatch from a single response is final.
    if (!isPatched) throw wrongHash(request, actual);
  }
}

async function readProgress(file: FileHandle): Promise<Progress> {
  const { size } = await file.stat();
  const hash = createHash('sha256');
  for await (const chunk of fileChunks(file, 0, size)) hash.update(chunk);
  return { size, hash, isPatched: size > 0 };
}

const digest = ({ hash }: Progress): string => hash.copy().digest('hex');

const matchesHash = (progress: Progress, { sha256 }: DownloadRequest): boolean =>
  progress.size > 0 && digest(progress) === sha256;

async function restart(file: FileHandle, progress: Progress): Promise<void> {
  await file.truncate(0);
  progress.size = 0;
  progress.hash = createHash('sha256');
  progress.isPatched = false;
}

async function fetchRest(file: FileHandle, progress: Progress, request: DownloadRequest): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    const before = progress.size;
    try {
      return await fetchOnce(file, progress, request);
    } catch (thrown) {
      request.signal.throwIfAborted();
      if (!(thrown instanceof Interrupted)) throw thrown;
      if (progress.size > before) attempt = 0;
      // A busy server doesn't use up attempts. The time limit bounds the wait.
      if (thrown instanceof ServerBusy && attempt > 1) attempt--;
      if (attempt === MAX_ATTEMPTS) throw unreachable(request, thrown);
    }
    const delayMs = backoffMs(attempt, INITIAL_BACKOFF_MS, MAX_BACKOFF_MS);
    await pause(delayMs * (0.5 + Math.random() / 2), undefined, { signal: request.signal });
  }
}

async function fetchOnce(file: FileHandle, progress: Progress, request: DownloadRequest): Promise<void> {
  const response = await requestFromOffset(request.source, progress.size, request.signal);
  if (response.statusCode === 416) {
    // The server has nothing beyond what we already have, and that didn't match the hash.
    response.destroy();
    return;
  }
  if (continues(response, progress.size)) progress.isPatched = true;
  else await restart(file, progress);
  try {
    for await (const chunk of response) await append(file, progress, chunk as Buffer, request);
  } catch (thrown) {
    if (thrown instanceof ResourceError) throw thrown;
    const isWriteError = thrown instanceof Error && 'syscall' in thrown && thrown.syscall === 'write';
    if (isWriteError) throw thrown;
    throw new Interrupted(`${displayUrl(request.source.url)}: ${messageOf(thrown)}`, { cause: thrown });
  }
}

const continues = ({ statusCode, headers }: IncomingMessage, from: number): boolean =>
  statusCode === 206 && headers['content-range']?.startsWith(`bytes ${from}-`) === true;

async function append(file: FileHandle, progress: Progress, chunk: Buffer, request: DownloadRequest): Promise<void> {
  if (progress.size + chunk.length > request.maxBytes) {
    throw new ResourceError('too_large', `${displayUrl(request.source.url)} exceeds ${request.maxBytes} bytes.`, {
      hint: 'If the artifact really is this large, raise its `maxBytes`.',
    });
  }
  for (let written = 0; written < chunk.length;) {
    const { bytesWritten } = await file.write(chunk, written, chunk.length - written, progress.size + written);
    written += bytesWritten;
  }
  progress.size += chunk.length;
  progress.hash.update(chunk);
  request.onProgress(progress.size);
}

const wrongHash = ({ source, sha256 }: DownloadRequest, actual: string): ResourceError =>
  new ResourceError(
    'wrong_hash',
    `checksum mismatch for ${displayUrl(source.url)}: expected ${sha256}, got ${actual}.`,
    {
      hint: 'Nothing was unpacked. Find out why the file changed before you update `sha256` or the lock file.',
    },
  );

const unreachable = ({ source }: DownloadRequest, cause: Error): ResourceError =>
  new ResourceError('not_fetched', `failed to download ${displayUrl(source.url)}: ${cause.message}.`, {
    hint: `Gave up after ${MAX_ATTEMPTS} attempts. The next apply will resume the download.`,
    cause,
  });
