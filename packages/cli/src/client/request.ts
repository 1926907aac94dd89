import type { ClusterHeaders } from '@rolecall/protocol/standby';

/** A chunk of a file, which is streamed from disk as it is sent. */
export interface FileChunk {
  readonly path: string;
  /** Byte offset of the artifact within the file. */
  readonly start: number;
  /** Byte offset of this chunk within the artifact. */
  readonly offset: number;
  /** Size of the chunk, in bytes. */
  readonly size: number;
}

export type Body = string | Uint8Array | FileChunk;

export const isFileChunk = (body: Body): body is FileChunk => typeof body === 'object' && 'path' in body;

/** One HTTP request to a controller. */
export interface Request {
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string | number>>;
  readonly body: Body;
  readonly signal?: AbortSignal | undefined;
}

export interface Answer {
  readonly status: number;
  readonly cluster: ClusterHeaders;
  /** A JSON array of the limits of this answer. */
  readonly warnings?: string | undefined;
  readonly body: AsyncIterable<Uint8Array>;
}

export const headersFor = (token: string, body: Body): Request['headers'] => ({
  authorization: `Bearer ${token}`,
  'content-type': typeof body === 'string' ? 'application/json' : 'application/octet-stream',
  'content-length': isFileChunk(body) ? body.size : Buffer.byteLength(body),
  ...(isFileChunk(body) ? { 'upload-offset': body.offset } : {}),
});
