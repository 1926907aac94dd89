import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { TRANSFER } from './generated/programs.ts';

/**
 * The script runs against a fake controller that already has the first bytes of the file and can interrupt an upload.
 */
const CONTENT = 'what a member has, with "quotes" and\na second line\n';
const SHA256 = createHash('sha256').update(CONTENT).digest('hex');
let directory: string;
let server: Server;
let stored: string;
let interruptions: number;

const routes: Readonly<Record<string, (request: IncomingMessage, response: ServerResponse) => Promise<void>>> = {
  'POST /kept/db.tar': async (request, response) => {
    expect(request.headers).toMatchObject({ 'rolecall-sha256': SHA256, 'rolecall-size': `${CONTENT.length}` });
    response.end(JSON.stringify({ stored: stored === CONTENT, offset: stored.length }));
  },
  'PATCH /kept/db.tar': async (request, response) => {
    expect(request.headers['upload-offset']).toBe(`${stored.length}`);
    const chunk = Buffer.concat(await request.toArray()).toString();
    stored += interruptions > 0 ? chunk.slice(0, 10) : chunk;
    response.statusCode = interruptions-- > 0 ? 400 : 200;
    response.end('{}');
  },
  'GET /kept/db.tar': async (_, response) => void response.end(JSON.stringify({ sha256: SHA256 })),
  [`GET /blobs/${SHA256}`]: async (_, response) => void response.end(CONTENT),
  [`GET /blobs/${'0'.repeat(64)}`]: async (_, response) => void response.end(CONTENT),
};

beforeEach(async () => {
  directory = mkdtempSync(join(tmpdir(), 'transfer-'));
  [stored, interruptions] = [CONTENT.slice(0, 4), 0];
  server = createServer((request, response) => void routes[`${request.method} ${request.url}`]?.(request, response));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  writeFileSync(join(directory, 'agent.json'), `{\n  "controller": "http://127.0.0.1:${port}"\n}\n`);
  for (const name of ['ca.crt', 'agent.crt', 'agent.key']) writeFileSync(join(directory, name), '');
});
afterEach(() => {
  server.close();
  rmSync(directory, { recursive: true });
});

const transfer = (...args: readonly string[]) =>
  promisify(execFile)('sh', ['-c', TRANSFER.replace('/etc/rolecall', directory), 'transfer', ...args]);

test('resumes an upload at the controller’s offset, including after an interruption', async () => {
  const file = join(directory, 'dump');
  writeFileSync(file, CONTENT);
  interruptions = 1;
  expect((await transfer('keep', file, 'db.tar')).stdout).toBe(`kept as db.tar, sha256 ${SHA256}\n`);
  expect(stored).toBe(CONTENT);
});

test('downloads a file by name and by checksum', async () => {
  for (const args of [
    ['take', 'db.tar'],
    ['fetch', SHA256],
  ]) {
    const file = join(directory, 'new folder', args[0] ?? '');
    await transfer(...args, file);
    expect(readFileSync(file, 'utf8')).toBe(CONTENT);
  }
});

test('does not install a download with the wrong checksum', async () => {
  const file = join(directory, 'other');
  await expect(transfer('fetch', '0'.repeat(64), file)).rejects.toMatchObject({ code: 1 });
  expect(() => readFileSync(file)).toThrow('ENOENT');
});

test('retries a download at the controller that has taken over', async () => {
  const settings = join(directory, 'agent.json');
  const afterTakeover = readFileSync(settings);
  const standby = createServer((_, response) => {
    writeFileSync(settings, afterTakeover);
    response.writeHead(503).end();
    standby.close();
  });
  await new Promise<void>((resolve) => standby.listen(0, '127.0.0.1', resolve));
  writeFileSync(
    settings,
    JSON.stringify({ controller: `http://127.0.0.1:${(standby.address() as AddressInfo).port}` }),
  );
  await transfer('fetch', SHA256, join(directory, 'dump'));
  expect(readFileSync(join(directory, 'dump'), 'utf8')).toBe(CONTENT);
});
