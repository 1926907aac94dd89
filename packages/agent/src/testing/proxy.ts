import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect, type Socket } from 'node:net';

/** An HTTP proxy on loopback, which tunnels only to one server. It serves plain requests itself. */
export interface TestProxy {
  readonly url: string;
  /** The method, target and credentials of each request. */
  readonly requests: string[];
  /** `stall` opens the tunnel, and then forwards nothing. */
  behaviour: 'forward' | 'refuse' | 'stall';
  stop(): void;
}

export async function startProxy(upstream: URL): Promise<TestProxy> {
  const sockets = new Set<Socket>();
  const server = createServer((request, response) => {
    proxy.requests.push(`GET ${request.url} ${request.headers['proxy-authorization'] ?? ''}`.trim());
    response.end('from the proxy');
  });
  server.on('connection', (socket) => sockets.add(socket.on('error', () => {})));
  server.on('connect', (request, socket) => {
    proxy.requests.push(`CONNECT ${request.url} ${request.headers['proxy-authorization'] ?? ''}`.trim());
    if (proxy.behaviour === 'refuse') return void socket.end('HTTP/1.1 403 Forbidden\r\n\r\n');
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    if (proxy.behaviour === 'stall') return;
    const forwarded = connect(Number(upstream.port), upstream.hostname).on('error', () => socket.destroy());
    sockets.add(forwarded);
    socket.pipe(forwarded).pipe(socket);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const proxy: TestProxy = {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    requests: [],
    behaviour: 'forward',
    stop() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
  return proxy;
}
