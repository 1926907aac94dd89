import type { ServerResponse } from 'node:http';
import { finished } from 'node:stream';
import { scanFile } from '../content/blobs/scan-file.ts';

/** Sends a file from offset `start` and ends the response. Rejects if the client disconnects. */
export async function sendFile(response: ServerResponse, path: string, start: number): Promise<void> {
  try {
    for await (const chunk of scanFile(path, start)) await write(response, chunk);
    response.end();
  } catch (error) {
    response.destroy();
    throw error;
  }
}

/** Resolves once the socket no longer needs the chunk. */
function write(response: ServerResponse, chunk: Uint8Array): Promise<void> {
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  // Node drops the callback of a write to a socket that is closing.
  const stopWatching = finished(response, reject);
  response.write(chunk, (error) => (error ? reject(error) : resolve()));
  return promise.finally(stopWatching);
}
