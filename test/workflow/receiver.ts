import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';

export type Receiver = Awaited<ReturnType<typeof startReceiver>>;

/** An HTTP server on loopback that keeps the bodies which it accepts. Set `status` and `reply` to change its response. */
export async function startReceiver() {
  const server = createServer(async (request, response) => {
    const body = await text(request);
    if (receiver.status === 200 && request.method === 'POST') receiver.bodies.push(body);
    response.writeHead(receiver.status, receiver.headers).end(receiver.reply(new URL(request.url ?? '', receiver.url)));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const receiver = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    status: 200,
    headers: {} as Record<string, string>,
    reply: (_: URL): string | Buffer => '',
    bodies: [] as string[],
    close: () => server.close().closeAllConnections(),
  };
  return receiver;
}
