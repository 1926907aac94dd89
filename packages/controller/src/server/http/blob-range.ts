import type { IncomingMessage, ServerResponse } from 'node:http';

/**
 * Returns the offset at which to resume a download. Only `bytes=N-` is supported, and other ranges get the whole blob.
 * If the offset is beyond the end, responds with 416 and returns undefined.
 */
export function requestedOffset(request: IncomingMessage, response: ServerResponse, size: number): number | undefined {
  const start = Number(/^bytes=(\d{1,15})-$/.exec(request.headers.range ?? '')?.[1] ?? 0);
  if (start === 0 || start < size) return start;
  response.writeHead(416, { 'content-range': `bytes */${size}` }).end();
  return undefined;
}

export const writeBlobHead = (response: ServerResponse, start: number, size: number): ServerResponse =>
  response.writeHead(start === 0 ? 200 : 206, {
    'content-type': 'application/octet-stream',
    'content-length': size - start,
    ...(start === 0 ? {} : { 'content-range': `bytes ${start}-${size - 1}/${size}` }),
  });
