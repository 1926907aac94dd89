import { setTimeout as pause } from 'node:timers/promises';
import { backoffMs } from '@rolecall/protocol/backoff';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { type Client, RefusedError } from '../client/client.ts';
import type { LocalFile } from './local-file.ts';

/** Bytes per request. Small enough to finish well within the ten-minute request timeout on a slow connection. */
const CHUNK_BYTES = 16 * 1024 ** 2;
/** Maximum number of consecutive attempts that make no progress. Enough to outlast a controller restart. */
const MAX_ATTEMPTS = 8;
const INITIAL_BACKOFF_MS = 250;
const MAX_BACKOFF_MS = 15_000;

/** The name and version under which an artifact is stored. */
export interface Title {
  readonly name: string;
  readonly version: string | null;
  readonly keepTitle?: true;
}

/** Progress callback. Receives the total number of bytes transferred so far. */
export type OnSent = (bytes: number) => void;

/** Uploads a file to the controller, resuming an earlier upload if either side was interrupted. */
export async function sendFile(client: Client, file: LocalFile, title: Title, onSent: OnSent): Promise<void> {
  let [attempt, furthest] = [1, -1];
  for (;;) {
    try {
      for (;;) {
        const { sha256, size } = file;
        const begun = await client.call('artifacts.begin', { sha256, size, ...title });
        if (begun.offset > furthest) [attempt, furthest] = [1, begun.offset];
        if (await sendFrom(client, file, begun, onSent)) return;
      }
    } catch (error) {
      if (!isTransient(error) || attempt === MAX_ATTEMPTS) throw error;
    }
    const delayMs = backoffMs(attempt, INITIAL_BACKOFF_MS, MAX_BACKOFF_MS);
    await pause(delayMs * (0.5 + Math.random() / 2));
    attempt++;
  }
}

/** Uploads the rest of the file in chunks. Returns whether the artifact is stored. */
async function sendFrom(
  client: Client,
  { path, start = 0, size, sha256 }: LocalFile,
  begun: { readonly stored: boolean; readonly offset: number },
  onSent: OnSent,
): Promise<boolean> {
  let { stored, offset } = begun;
  while (!stored) {
    onSent(offset);
    const length = Math.min(CHUNK_BYTES, size - offset);
    // If every byte has arrived but the artifact is not stored, the controller crashed before verifying it. An empty
    // chunk triggers the verification.
    ({ stored, offset } = await client.putPiece(sha256, { path, start, offset, size: length }));
  }
  onSent(size);
  return stored;
}

/** Returns whether an error is worth retrying: the connection was lost, or an earlier request is still in progress. */
const isTransient = (error: unknown): boolean =>
  (error instanceof ControllerError && error.code === 'no_controller') ||
  (error instanceof RefusedError && ['upload_busy', 'wrong_offset', 'http'].includes(error.code));
