import type { ServerResponse } from 'node:http';

let document: Promise<Buffer> | undefined;

/** `GET /openapi.json`. It needs no token, since it is the same on every controller of a release. */
export async function sendOpenApi(response: ServerResponse): Promise<void> {
  // Built on first use, to keep it out of the controller's start-up.
  document ??= import('./document.ts').then(({ openApiDocument }) => Buffer.from(JSON.stringify(openApiDocument())));
  const body = await document;
  response.writeHead(200, { 'content-type': 'application/json', 'content-length': body.length }).end(body);
}
