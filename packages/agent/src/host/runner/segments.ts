import { closeSync, existsSync, openSync, writeSync } from 'node:fs';
import { messageOf } from '../../error.ts';
import { Redactor } from './redact.ts';

/** The size of every segment of a stream but the last. */
export const SEGMENT_BYTES = 1024 * 1024;

/** Once the program has exited, its pipes are read without pausing. They hold far less than this many segments. */
const EXTRA_SEGMENTS = 8;

/** The first segment has the name of the stream itself. */
export const segmentPath = (path: string, index: number): string => (index === 0 ? path : `${path}.${index}`);

/**
 * Spools a stream of any length as a series of files, with secrets redacted. The agent deletes each file once it has been
 * delivered, which is how the runner learns that there is room again.
 */
export class SegmentedStream {
  readonly #path: string;
  readonly #redactor: Redactor;
  readonly #maxSegments: number;
  #fd: number;
  #index = 0;
  #segmentBytes = 0;
  #failure: string | undefined;

  constructor(path: string, hide: readonly string[], maxBytes: number) {
    this.#path = path;
    this.#redactor = new Redactor(hide);
    this.#maxSegments = Math.max(1, Math.floor(maxBytes / SEGMENT_BYTES));
    this.#fd = openSync(path, 'a', 0o600);
  }

  get isRedacted(): boolean {
    return this.#redactor.hasRedacted;
  }

  /** Whether the program should be paused until more has been delivered. */
  isFull(): boolean {
    return this.#failure === undefined && this.#holds(this.#maxSegments);
  }

  push(chunk: Uint8Array): void {
    this.#write(this.#redactor.push(chunk));
  }

  /** Flushes and closes the stream. Returns the reason if some output could not be written. */
  end(): string | undefined {
    this.#write(this.#redactor.end());
    closeSync(this.#fd);
    return this.#failure;
  }

  #holds(segments: number): boolean {
    return this.#index >= segments && existsSync(segmentPath(this.#path, this.#index - segments));
  }

  /** A full disk must not stop the program. The rest of its output is dropped, and the result says so. */
  #write(bytes: Buffer): void {
    if (this.#failure !== undefined) return;
    try {
      for (let at = 0; at < bytes.length;) {
        const written = writeSync(this.#fd, bytes, at, Math.min(bytes.length - at, SEGMENT_BYTES - this.#segmentBytes));
        at += written;
        this.#segmentBytes += written;
        if (this.#segmentBytes === SEGMENT_BYTES) this.#startSegment();
      }
    } catch (thrown) {
      this.#failure = messageOf(thrown);
    }
  }

  /** Called as soon as a segment is full, so that the last file always shows the length of the stream. */
  #startSegment(): void {
    if (this.#holds(this.#maxSegments + EXTRA_SEGMENTS)) {
      throw new Error('a background process kept writing after the program had exited');
    }
    const next = openSync(segmentPath(this.#path, this.#index + 1), 'w', 0o600);
    closeSync(this.#fd);
    this.#fd = next;
    this.#index++;
    this.#segmentBytes = 0;
  }
}
