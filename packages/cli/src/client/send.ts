import type { ClientRequest, RequestOptions } from 'node:http';
import { WARNINGS_HEADER } from '@rolecall/protocol/query-warnings';
import { readClusterHeaders } from '@rolecall/protocol/standby';
import type { Address } from './address.ts';
import { type Answer, isFileChunk, type Request } from './request.ts';

/**
 * Sends a request. Connection errors are mapped through `explain`; file errors are passed on
 * unchanged.
 */
export function sendRequest(
  address: Address,
  { method, path, headers, body, signal }: Request,
  explain: (cause: Error) => Error,
): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const outgoing = open(address, { method, path, headers, ...(signal === undefined ? {} : { signal }) });
    outgoing.on('response', (response) =>
      resolve({
        status: response.statusCode ?? 500,
        cluster: readClusterHeaders(response.headers),
        warnings: response.headers[WARNINGS_HEADER]?.toString(),
        body: response,
      }),
    );
    outgoing.on('error', (cause) => reject(explain(cause)));
    if (!isFileChunk(body)) outgoing.end(body);
    else if (body.size === 0) outgoing.end();
    else {
      const start = body.start + body.offset;
      // If the controller rejects the chunk, its response ends the upload.
      process
        .getBuiltinModule('node:fs')
        .createReadStream(body.path, { start, end: start + body.size - 1 })
        .on('error', reject)
        .pipe(outgoing);
    }
  });
}

/**
 * Uses `getBuiltinModule` because importing `node:http` evaluates every export, and one of them loads a second HTTP
 * client, which takes 30 ms.
 */
function open(address: Address, options: RequestOptions): ClientRequest {
  if (address.by === 'socket') {
    // Without `servername`, Node checks whether the host is an IP address, and compiling that pattern takes 5 ms.
    const local = { socketPath: address.path, host: 'controller', servername: '' };
    return process.getBuiltinModule('node:http').request({ ...options, ...local });
  }
  const { url, ca } = address;
  return process
    .getBuiltinModule('node:https')
    .request({ ...options, host: url.hostname.replace(/^\[(.*)\]$/, '$1'), port: url.port, ca, minVersion: 'TLSv1.3' });
}
