import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { request } from 'node:https';
import { join } from 'node:path';
import type { HostName, Sha256 } from '@rolecall/protocol';
import { Blobs } from '../content/blobs/blobs.ts';
import { enrolled } from '../testing/live-agent.ts';
import { type ClientCredentials, LiveController } from '../testing/live-controller.ts';

/** Larger than the socket buffers, which Linux can grow to 4 and 32 MiB (tcp_wmem, tcp_rmem). */
const content = randomBytes(64 * 1024 ** 2);
const hash = createHash('sha256').update(content).digest('hex') as Sha256;

let live: LiveController;
let hosts: readonly ClientCredentials[];
beforeAll(async () => {
  // The time slice is long enough for the second request to be rejected within it, even on a busy machine.
  live = await LiveController.open({ turns: { most: 1, mostEach: 1, turnMs: 3_000, waitMs: 200 } });
  const names = ['h-1', 'h-2'] as HostName[];
  hosts = await Promise.all(names.map((name) => enrolled(live, name)));
  // Opening the blob directory deletes drafts, so wait until the controller has finished writing its own.
  await live.ask('GET', `/blobs/${hash}`, { as: hosts[0] as ClientCredentials });
  await live.inStore(async (database) => {
    const blobs = new Blobs(database, join(live.data, 'blobs'));
    await blobs.put(content);
    for (const name of names) await blobs.grant(name, hash);
  });
});
afterAll(() => live.close());

/** Starts a download without reading the response. */
async function startDownload(as: ClientCredentials | undefined, from = 0): Promise<IncomingMessage> {
  const headers = from === 0 ? {} : { range: `bytes=${from}-` };
  const { key, cert } = as ?? {};
  const req = request(`${live.url}/blobs/${hash}`, { ca: live.ca, key, cert, headers, agent: false });
  req.on('error', () => {});
  req.end();
  const [response] = (await once(req, 'response')) as [IncomingMessage];
  return response.on('error', () => {});
}

/** Reads the response until it ends or is cut off. */
async function readAll(response: IncomingMessage): Promise<Buffer> {
  const chunks: Buffer[] = [];
  response.on('data', (chunk: Buffer) => chunks.push(chunk));
  await new Promise((resolve) => response.on('close', resolve));
  return Buffer.concat(chunks);
}

test('tells a second downloader to retry, gives it a turn, and lets both finish', async () => {
  const slow = await startDownload(hosts[0]);
  const refused = await startDownload(hosts[1]);
  expect([refused.statusCode, refused.headers['retry-after']]).toEqual([503, '5']);
  refused.resume();
  // The first download's time slice expires, and its slot goes to the second.
  let second = refused;
  for (let tries = 0; second.statusCode === 503 && tries < 100; tries++) second = await startDownload(hosts[1]);
  expect((await readAll(second)).equals(content)).toBe(true);
  const first = await readAll(slow);
  expect(first.length).toBeLessThan(content.length);
  const rest = await readAll(await startDownload(hosts[0], first.length));
  expect(Buffer.concat([first, rest]).equals(content)).toBe(true);
});
