import type { ClientRequest, RequestOptions } from 'node:http';
import type { Address } from './address.ts';
import { type Answer, isPiece, type Request } from './request.ts';

/** Sends a request with Node's own client. `explain` is given errors of the connection; those of a file stay as they are. */
export function sendByNode(
  address: Address,
  { method, path, headers, body, signal }: Request,
  explain: (cause: Error) => Error,
): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const outgoing = open(address, { method, path, headers, ...(signal === undefined ? {} : { signal }) });
    outgoing.on('response', (answer) => resolve({ status: answer.statusCode ?? 500, body: answer }));
    outgoing.on('error', (cause) => reject(explain(cause)));
    if (!isPiece(body)) outgoing.end(body);
    else if (body.size === 0) outgoing.end();
    else {
      const start = body.start + body.offset;
      // A refusal comes as an answer, and ends the sending.
      process
        .getBuiltinModule('node:fs')
        .createReadStream(body.path, { start, end: start + body.size - 1 })
        .on('error', reject)
        .pipe(outgoing);
    }
  });
}

/** Importing `node:http` as a module reads each of its exports, and one of them loads a second HTTP client, in 30 ms. */
function open(address: Address, options: RequestOptions): ClientRequest {
  if (address.by === 'socket')
    return process.getBuiltinModule('node:http').request({ ...options, socketPath: address.path, host: 'controller' });
  const { url, ca } = address;
  return process
    .getBuiltinModule('node:https')
    .request({ ...options, host: url.hostname, port: url.port, ca, minVersion: 'TLSv1.3' });
}
