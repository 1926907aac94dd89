import { execFile } from 'node:child_process';
import { createHash, randomBytes } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { promisify } from 'node:util';
import { download } from './download.ts';

const content = randomBytes(300_000);
const sha256 = createHash('sha256').update(content).digest('hex');

let directory: string;
let server: Server;
let respond: (request: IncomingMessage, response: ServerResponse) => void;
let requests: IncomingMessage[];

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'download-'));
  requests = [];
  server = createServer((request, response) => {
    requests.push(request);
    respond(request, response);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
});
afterEach(async () => {
  server.closeAllConnections();
  await new Promise((resolve) => server.close(resolve));
  rmSync(directory, { recursive: true });
});

const origin = (): string => `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

async function fetched(overrides: object = {}, before: Uint8Array = Buffer.alloc(0)): Promise<Buffer> {
  writeFileSync(join(directory, 'part'), before);
  const file = await open(join(directory, 'part'), 'r+');
  try {
    const source = { url: new URL('/app', origin()), options: { headers: { authorization: 'secret' } } };
    const signal = AbortSignal.timeout(120_000);
    await download(file, { source, sha256, maxBytes: 1_000_000, signal, onProgress: () => {}, ...overrides });
    return readFileSync(join(directory, 'part'));
  } finally {
    await file.close();
  }
}

/** Serves the requested range in full, like a normal web server. */
function serveAll({ headers }: IncomingMessage, response: ServerResponse, body = content): void {
  const from = Number(/^bytes=(\d+)-$/.exec(headers.range ?? '')?.[1] ?? 0);
  if (from >= body.length) return void response.writeHead(416).end();
  const range = from === 0 ? {} : { 'content-range': `bytes ${from}-${body.length - 1}/${body.length}` };
  response.writeHead(from === 0 ? 200 : 206, { 'content-length': body.length - from, ...range });
  response.end(body.subarray(from));
}

/** Serves only part of the requested range and returns the end offset. */
function servePart(bytes: number, { headers }: IncomingMessage, response: ServerResponse): number {
  const from = Number(/^bytes=(\d+)-$/.exec(headers.range ?? '')?.[1] ?? 0);
  response.writeHead(from === 0 ? 200 : 206, {
    'content-range': `bytes ${from}-${content.length - 1}/${content.length}`,
  });
  response.write(content.subarray(from, from + bytes));
  return from + bytes;
}

test('downloads content that matches the hash', async () => {
  respond = serveAll;
  expect((await fetched()).equals(content)).toBe(true);
});

test('resumes a download that is interrupted repeatedly', async () => {
  // Disconnect only after the client has stored everything sent so far. Closing earlier would discard unread data.
  let cut: (kept: number) => void = () => {};
  respond = (request, response) => {
    if (requests.length === 4) return serveAll(request, response);
    const end = servePart(90_000, request, response);
    cut = (kept) => void (kept === end && response.destroy());
  };
  expect((await fetched({ onProgress: (kept: number) => cut(kept) })).equals(content)).toBe(true);
  const ranges = requests.map(({ headers }) => headers.range);
  expect(ranges).toEqual([undefined, 'bytes=90000-', 'bytes=180000-', 'bytes=270000-']);
});

test('resumes a partial file, and makes no request for a complete one', async () => {
  respond = serveAll;
  expect((await fetched({}, content.subarray(0, 200_000))).equals(content)).toBe(true);
  expect(requests.map(({ headers }) => headers.range)).toEqual(['bytes=200000-']);
  expect((await fetched({}, content)).equals(content)).toBe(true);
  expect(requests.length).toBe(1);
});

test('discards a partial file with the wrong content', async () => {
  respond = serveAll;
  expect((await fetched({}, randomBytes(1_000))).equals(content)).toBe(true);
  expect((await fetched({}, randomBytes(400_000))).equals(content)).toBe(true);
});

test("starts over if the server doesn't support ranges", async () => {
  respond = (_, response) => response.end(content);
  expect((await fetched({}, content.subarray(0, 1_000))).equals(content)).toBe(true);
});

test('rejects and discards content with the wrong hash', async () => {
  respond = (request, response) => serveAll(request, response, randomBytes(1_000));
  await expect(fetched()).rejects.toMatchObject({
    code: 'wrong_hash',
    message: expect.stringContaining(`expected ${sha256}`),
  });
  expect(readFileSync(join(directory, 'part')).length).toBe(0);
});

test('aborts an endless response at the size limit', async () => {
  respond = (_, response) => {
    const more = (): unknown => response.destroyed || response.write(Buffer.alloc(100_000), () => setImmediate(more));
    more();
  };
  await expect(fetched()).rejects.toMatchObject({ code: 'too_large' });
});

test("doesn't retry after a 403", async () => {
  respond = (_, response) => response.writeHead(403).end();
  await expect(fetched()).rejects.toMatchObject({
    code: 'not_fetched',
    message: expect.stringContaining('returned 403'),
  });
  expect(requests.length).toBe(1);
});

test('retries after a 503', async () => {
  respond = (request, response) => (requests.length < 3 ? response.writeHead(503).end() : serveAll(request, response));
  expect((await fetched()).equals(content)).toBe(true);
});

test('follows a redirect without forwarding headers to another origin', async () => {
  respond = (request, response) => {
    if (request.url === '/there') return serveAll(request, response);
    response.writeHead(302, { location: `${origin().replace('127.0.0.1', 'localhost')}/there` }).end();
  };
  await new Promise<void>((resolve) => server.close(() => resolve()));
  await new Promise<void>((resolve) => server.listen(0, resolve));
  expect((await fetched()).equals(content)).toBe(true);
  expect(requests.map(({ headers }) => headers.authorization)).toEqual(['secret', undefined]);
});

test.each(['file:///etc/passwd', 'ftp://localhost/x'])('rejects a redirect to %s', async (location) => {
  respond = (_, response) => response.writeHead(302, { location }).end();
  await expect(fetched()).rejects.toMatchObject({ code: 'not_fetched' });
});

test('keeps the partial file after a timeout', async () => {
  respond = (_, response) => {
    response.writeHead(200, { 'content-length': content.length });
    response.write(content.subarray(0, 50_000));
  };
  await expect(fetched({ signal: AbortSignal.timeout(1_000) })).rejects.toThrow();
  expect(readFileSync(join(directory, 'part')).length).toBe(50_000);
});

test('keeps retrying a busy server beyond the usual attempt limit', async () => {
  let busy = 7;
  respond = (request, response) => {
    if (busy-- > 0) response.writeHead(503, { 'retry-after': '1' }).end();
    else serveAll(request, response);
  };
  expect(await fetched()).toEqual(content);
  expect(requests).toHaveLength(8);
});

/**
 * A script that downloads a file and prints its peak memory usage in KiB. It reads `VmHWM`, because on Linux a child
 * inherits `maxRSS` from its parent, which would measure Jest.
 */
const DOWNLOAD_SCRIPT = `
import { open, readFile } from 'node:fs/promises';
const { download } = await import(process.argv[1]);
const [url, sha256, path] = process.argv.slice(2);
const file = await open(path, 'w+');
const source = { url: new URL(url), options: {} };
await download(file, { source, sha256, maxBytes: 1e9, signal: AbortSignal.timeout(100_000), onProgress: () => {} });
const [, peak] = /VmHWM:[^0-9]*([0-9]+)/.exec(await readFile('/proc/self/status', 'utf8'));
console.log((await file.stat()).size, peak);
`;

test('downloads 300 MB with bounded memory', async () => {
  const [chunk, count] = [randomBytes(1_000_000), 300];
  const hash = createHash('sha256');
  for (let i = 0; i < count; i++) hash.update(chunk);
  respond = (_, response) => {
    const chunks = (function* () {
      for (let i = 0; i < count; i++) yield chunk;
    })();
    response.writeHead(200, { 'content-length': chunk.length * count });
    Readable.from(chunks).pipe(response);
  };
  const argv = [
    '--input-type=module',
    '--eval',
    DOWNLOAD_SCRIPT,
    join(import.meta.dirname, 'download.ts'),
    `${origin()}/big`,
  ];
  const { stdout } = await promisify(execFile)(process.execPath, [...argv, hash.digest('hex'), join(directory, 'big')]);
  const [size, peak] = stdout.split(' ').map(Number);
  expect(size).toBe(300_000_000);
  // Node itself uses about 60 MiB, and garbage collection can lag on a busy machine. The whole file must still never be
  // in memory.
  expect((peak ?? Number.NaN) / 1024).toBeLessThan(250);
});
