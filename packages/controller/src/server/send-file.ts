import type { ServerResponse } from 'node:http';
import { finished } from 'node:stream';
import { scanFile } from '../content/blobs/scan-file.ts';

/**
 * Sends a file from offset `start` and ends the response. After a read error, the response is left open, so that the
 * caller can tell it from a client that has disconnected.
 */
export async function sendFile(response: ServerResponse, path: string, start: number): Promise<void> {
  for await (const chunk of scanFile(path, start)) await write(response, chunk);
  response.end();
}

/** Resolves once the socket no longer needs the chunk. */
async function write(response: ServerResponse, chunk: Uint8Array): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  // Node drops the callback of a write to a socket that is closing.
  const stopWatching = finished(response, reject);
  response.write(chunk, (error) => (error ? reject(error) : resolve()));
  try {
    await promise;
  } catch (error) {
    response.destroy();
    throw error;
  } finally {
    stopWatching();
  }
}
