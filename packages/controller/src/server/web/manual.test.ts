import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, get, type IncomingMessage, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { buffer, text } from 'node:stream/consumers';
import { brotliDecompressSync } from 'node:zlib';
import { manualRoute } from './manual.ts';

let root: string;
let server: Server;
beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'manual-'));
  const { GET } = manualRoute([join(root, 'manual')]);
  server = createServer((request, response) => GET(undefined, request, response, `${request.url}`.split('/').slice(2)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
});
afterEach(() => {
  server.close().closeAllConnections();
  rmSync(root, { recursive: true });
});

/** Writes a manual in which each file contains its own name. */
function build(): void {
  const pages = ['index.html', '404.html', 'roles.html', 'roles/redis.html', 'how-to/clusters/redis.html'];
  for (const name of [...pages, 'assets/app.js', '../outside.html']) {
    mkdirSync(dirname(join(root, 'manual', name)), { recursive: true });
    writeFileSync(join(root, 'manual', name), name);
  }
}

const request = (path: string, headers: Record<string, string> = {}): Promise<IncomingMessage> =>
  new Promise((resolve, reject) => {
    get({ host: '127.0.0.1', port: (server.address() as AddressInfo).port, path, headers }, resolve).on(
      'error',
      reject,
    );
  });

test('explains how to build the manual, and then serves it without a restart', async () => {
  expect(await text(await request('/manual/'))).toContain('npm run docs:build');
  build();
  expect(await text(await request('/manual/'))).toBe('index.html');
});

test.each([
  ['/manual/roles', 200, 'roles.html'],
  ['/manual/roles/redis', 200, 'roles/redis.html'],
  ['/manual/assets/gone.js', 404, '404.html'],
  ['/manual/../outside', 404, '404.html'],
])('%s returns %i and %s', async (path, status, file) => {
  build();
  const response = await request(path);
  expect([response.statusCode, await text(response)]).toEqual([status, file]);
  expect(response.headers['content-security-policy']).toContain("default-src 'none'; script-src 'self';");
  expect(response.headers['cache-control']).toBe('no-cache');
});

test('compresses assets, and lets browsers cache them', async () => {
  build();
  const response = await request('/manual/assets/app.js', { 'accept-encoding': 'gzip, br' });
  expect(response.headers['cache-control']).toContain('immutable');
  expect(brotliDecompressSync(await buffer(response)).toString()).toBe('assets/app.js');
});

test('redirects /manual to /manual/', async () => {
  expect((await request('/manual')).headers.location).toBe('/manual/');
});

test('redirects the address that a how-to page had in 0.2.0', async () => {
  build();
  expect((await request('/manual/how-to/redis')).headers.location).toBe('/manual/how-to/clusters/redis');
  expect((await request('/manual/how-to/edis')).statusCode).toBe(404);
});
