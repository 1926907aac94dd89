import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gzipSync } from 'node:zlib';
import { servesMetrics } from './scrape.ts';

const TEXT = { 'Content-Type': 'text/plain; version=0.0.4; charset=utf-8' };
const PAGE = 'up 1\n';

async function testTarget(listener: RequestListener, timeoutMs = 60_000): Promise<boolean> {
  const server = createServer(listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  try {
    return await servesMetrics(`http://127.0.0.1:${(server.address() as AddressInfo).port}/metrics`, timeoutMs);
  } finally {
    server.close().closeAllConnections();
  }
}

test.each<[string, RequestListener]>([
  ['as text', (_, response) => response.writeHead(200, TEXT).end(PAGE)],
  ['compressed', (_, response) => response.writeHead(200, { ...TEXT, 'Content-Encoding': 'gzip' }).end(gzipSync(PAGE))],
])('a target passes if it serves metrics %s', async (_, listener) => {
  expect(await testTarget(listener)).toBe(true);
});

test.each<[string, RequestListener]>([
  ['hangs up', ({ socket }) => socket.destroy()],
  ['speaks another protocol', ({ socket }) => socket.end('-ERR unknown command\r\n')],
  ['wants a password', (_, response) => response.writeHead(401, TEXT).end(PAGE)],
  ['redirects', (_, response) => response.writeHead(302, { ...TEXT, Location: '/login' }).end(PAGE)],
  ['serves other text', (_, response) => response.writeHead(200, TEXT).end('OK\n')],
  ['sends no content type', (_, response) => response.end(PAGE)],
  [
    'claims OpenMetrics',
    (_, response) => response.writeHead(200, { 'Content-Type': 'application/openmetrics-text' }).end(PAGE),
  ],
  ['sends invalid UTF-8', (_, response) => response.writeHead(200, TEXT).end(Buffer.from('a{b="\xff"} 1\n', 'latin1'))],
  ['breaks off', ({ socket }, response) => response.writeHead(200, TEXT).write(PAGE, () => socket.destroy())],
  ['sends too much', (_, response) => response.writeHead(200, TEXT).end(PAGE.repeat(1_000_000))],
])('a target does not pass if it %s', async (_, listener) => {
  expect(await testTarget(listener)).toBe(false);
});

test('a target does not pass if it never finishes its reply', async () => {
  expect(await testTarget((_, response) => response.writeHead(200, TEXT).write(PAGE), 100)).toBe(false);
});
