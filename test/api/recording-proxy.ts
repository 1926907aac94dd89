import { createServer, request, type Server } from 'node:http';
import { type ApiMethod, api } from '@rolecall/protocol';
import { schemaViolations } from './schema-violations.ts';

/** How long a stream is followed. Some never end, and Schemathesis reads each response to its end. */
const STREAM_MS = 200;

export interface Observations {
  readonly called: Set<string>;
  readonly succeeded: Set<string>;
  readonly problems: Set<string>;
}

/**
 * Forwards requests to the controller's local socket, which does not rate-limit invalid tokens. It ends streams, and
 * checks their lines, which OpenAPI 3.1 cannot describe.
 */
export const recordingProxy = (socketPath: string, { called, succeeded, problems }: Observations): Server =>
  createServer((incoming, outgoing) => {
    const { url: path = '', headers } = incoming;
    const method = path.replace('/api/', '') as ApiMethod;
    called.add(method);
    const forwarded = request({ socketPath, path, method: incoming.method, headers, agent: false }, (response) => {
      const status = response.statusCode ?? 0;
      const isResult = status === 200 && Object.hasOwn(api, method);
      const chunks: Buffer[] = [];
      let isCut = false;
      const cut = (): void => {
        isCut = true;
        response.destroy();
      };
      if (isResult && api[method].streams) setTimeout(cut, STREAM_MS);
      response.on('data', (chunk: Buffer) => chunks.push(chunk));
      response.on('close', () => {
        const body = Buffer.concat(chunks);
        outgoing.writeHead(status, response.headers).end(body);
        if (!response.complete && !isCut) return void problems.add(`the response of ${method} was aborted`);
        if (!isResult) return;
        succeeded.add(method);
        const [crash] = /internal controller error[^"]*/.exec(body.toString()) ?? [];
        if (crash !== undefined) problems.add(`${method} reported an ${crash}`);
        for (const violation of schemaViolations(method, body.toString())) problems.add(violation);
      });
    });
    forwarded.on('error', () => outgoing.destroy());
    incoming.pipe(forwarded);
  });
