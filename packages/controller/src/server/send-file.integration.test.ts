import { hash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, get, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { sendFile } from './send-file.ts';

// Larger than the kernel's socket buffers, so that writes have to wait.
const CONTENT = randomBytes(24_000_001);
const directory = mkdtempSync(join(tmpdir(), 'rolecall-send-file-'));
const file = join(directory, 'blob');
beforeAll(() => writeFileSync(file, CONTENT));
afterAll(() => rmSync(directory, { recursive: true }));

async function download(path: string, start = 0) {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const request = get({ host: '127.0.0.1', port: (server.address() as AddressInfo).port, agent: false });
  const [, response] = await once(server, 'request');
  server.close();
  const received = once(request, 'response').then(([message]) => message as IncomingMessage);
  return { sent: sendFile(response, path, start), received, response };
}

test.each([0, 70_001, CONTENT.length])('a slow client gets every byte from offset %i', async (start) => {
  const { sent, received } = await download(file, start);
  await sleep(300);
  expect(hash('sha256', await buffer(await received))).toBe(hash('sha256', CONTENT.subarray(start)));
  await sent;
});

test.each([0, 300])('rejects when the client disconnects after %i ms', async (ms) => {
  const { sent, received, response } = await download(file);
  const message = await received;
  await sleep(ms);
  message.destroy();
  await expect(sent).rejects.toMatchObject({ code: expect.stringMatching(/CLOSE|DESTROYED|EPIPE|RESET|CANCELED/) });
  expect(response.destroyed).toBe(true);
});

test('leaves a read error for the caller to report', async () => {
  const { sent, received, response } = await download(join(directory, 'missing'));
  await expect(sent).rejects.toMatchObject({ code: 'ENOENT' });
  response.writeHead(500).end();
  expect((await received).resume().statusCode).toBe(500);
});
