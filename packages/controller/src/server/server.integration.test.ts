import { createHash } from 'node:crypto';
import { existsSync, readdirSync } from 'node:fs';
import { request } from 'node:https';
import { join } from 'node:path';
import { connect } from 'node:tls';
import { startController } from '../index.ts';
import { errorInResponse, LiveController } from '../testing/live-controller.ts';

let live: LiveController;
beforeAll(async () => {
  live = await LiveController.open();
});
afterAll(() => live.close());

const start = (more: object) =>
  startController({
    data: join(live.folder, 'other'),
    port: 0,
    advertise: '127.0.0.1',
    logLevel: 'silent',
    agentFiles: async () => live.files,
    ...more,
  });
const asOperator = (token = live.operator) => ({ authorization: `Bearer ${token}` });
const SENTENCE = /^[^\n]{10,200}$/;

/** Returns the negotiated TLS version, or the error code. */
const handshake = (maxVersion: 'TLSv1.2' | 'TLSv1.3') =>
  new Promise<string>((resolve) => {
    const socket = connect({ port: live.port, host: '127.0.0.1', ca: live.ca, maxVersion, minVersion: 'TLSv1.2' });
    socket.on('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? ''));
    socket.on('secureConnect', () => {
      resolve(socket.getProtocol() ?? '');
      socket.destroy();
    });
  });

test('rejects TLS 1.2 and accepts TLS 1.3', async () => {
  expect(await handshake('TLSv1.2')).toBe('ERR_SSL_TLSV1_ALERT_PROTOCOL_VERSION');
  expect(await handshake('TLSv1.3')).toBe('TLSv1.3');
});

test('a query reports how many of its facts the result omits', async () => {
  const where = [...'abcdefgh'].map((name) => `label.${name} = x`).join(' or ');
  const body = JSON.stringify({ where, select: [], withMentioned: true });
  const { headers } = await live.ask('POST', '/api/query', { headers: asOperator(), body });
  expect(headers['rolecall-warnings']).toContain("omits 2 of the expression's facts");
});

test('rejects API calls with a missing or invalid token', async () => {
  for (const headers of [{}, asOperator('rco_wrong'), { authorization: live.operator }]) {
    const response = await live.ask('POST', '/api/status', { headers, body: '{}' });
    expect(response.status).toBe(401);
    expect(errorInResponse(response)).toMatchObject({ code: 'no_operator', message: expect.stringMatching(SENTENCE) });
  }
});

test.each(['nothing', 'constructor', '__proto__', ''])('returns 404 for the API method "%s"', async (verb) => {
  const response = await live.ask('POST', `/api/${verb}`, { headers: asOperator(), body: '{}' });
  expect(response.status).toBe(404);
  expect(errorInResponse(response)).toMatchObject({ code: 'not_found', message: expect.stringMatching(SENTENCE) });
});

test.each(['', 'not JSON', 'null', '{"host":"UPPER"}', '{"host":"a","more":1}'])(
  'rejects malformed input with a one-line error: %s',
  async (body) => {
    const response = await live.ask('POST', '/api/hosts.revoke', { headers: asOperator(), body });
    expect(response.status).toBe(400);
    expect(errorInResponse(response)).toMatchObject({ code: 'malformed', message: expect.stringMatching(SENTENCE) });
  },
);

test('rejects an oversized request and serves the next one', async () => {
  const body = ' '.repeat(1024 * 1024 + 1);
  const response = await live.ask('POST', '/api/status', { headers: asOperator(), body });
  expect(response.status).toBe(413);
  expect(errorInResponse(response).message).toMatch(SENTENCE);
  expect(await live.call('status', {})).toMatchObject({ hosts: 0 });
});

test('returns 404 for unknown paths', async () => {
  for (const [method, path] of [
    ['GET', '/nowhere'],
    ['POST', '/constructor'],
    ['GET', '/agent'],
    ['GET', '/../operator.token'],
  ] as const) {
    expect((await live.ask(method, path)).status).toBe(404);
  }
});

test('returns 405 with the allowed methods', async () => {
  for (const [method, path, allow] of [
    ['GET', '/api/status', 'POST'],
    ['DELETE', '/blobs/x', 'GET, HEAD, PUT'],
    ['POST', '/blobs/x', 'GET, HEAD, PUT'],
    ['PUT', '/join/x', 'GET'],
    ['POST', '/joined', 'GET'],
    ['GET', '/enroll', 'POST'],
    ['OPTIONS', '/certificate', 'GET'],
  ] as const) {
    const response = await live.ask(method, path, { headers: asOperator() });
    expect([response.status, response.headers.allow]).toEqual([405, allow]);
    expect(errorInResponse(response).message).toMatch(SENTENCE);
  }
});

test('rejects and discards a blob with the wrong hash', async () => {
  const wrong = '0'.repeat(64);
  const response = await live.ask('PUT', `/blobs/${wrong}`, { headers: asOperator(), body: 'content' });
  expect(response.status).toBe(400);
  expect(errorInResponse(response)).toMatchObject({ code: 'wrong_hash', message: expect.stringMatching(SENTENCE) });
  expect(await live.call('blobs.missing', { hashes: [wrong] })).toEqual([wrong]);
  const kept = readdirSync(join(live.data, 'blobs'));
  expect(kept.toSorted()).toEqual([live.files.bundle, ...live.files.runtimes].map(({ sha256 }) => sha256).toSorted());
});

test('stores and returns a blob, and lets only operators upload', async () => {
  const body = 'some content';
  const hash = createHash('sha256').update(body).digest('hex');
  expect((await live.ask('PUT', `/blobs/${hash}`, { body })).status).toBe(401);
  expect((await live.ask('PUT', '/blobs/..%2Fstore.db', { headers: asOperator(), body })).status).toBe(400);
  expect((await live.ask('PUT', `/blobs/${hash}`, { headers: asOperator(), body })).status).toBe(200);
  expect(await live.ask('GET', `/blobs/${hash}`, { headers: asOperator() })).toMatchObject({ status: 200, text: body });
});

test('leaves nothing behind after an interrupted blob upload', async () => {
  const dir = join(live.data, 'blobs');
  const before = readdirSync(dir).toSorted();
  const body = Buffer.alloc(300_000, 'x');
  const hash = createHash('sha256').update(body).digest('hex');
  const headers = { ...asOperator(), 'content-length': body.length };
  const options = { method: 'PUT', headers, ca: live.ca, agent: false };
  const sent = request(new URL(`/blobs/${hash}`, live.url), options);
  sent.on('error', () => {});
  sent.write(body.subarray(0, 200_000));
  await until(() => readdirSync(dir).some((name) => name.startsWith('.draft-')));
  sent.destroy();
  await until(() => !readdirSync(dir).some((name) => name.startsWith('.draft-')));
  expect(readdirSync(dir).toSorted()).toEqual(before);
  expect(await live.call('blobs.missing', { hashes: [hash] })).toEqual([hash]);
});

async function until(condition: () => boolean): Promise<void> {
  const end = performance.now() + 120_000;
  while (!condition()) {
    if (performance.now() > end) throw new Error(`it never came to be: ${condition}`);
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
}

test('reports a port in use and releases the data directory', async () => {
  const data = join(live.folder, 'other');
  await expect(start({ data, port: live.port })).rejects.toMatchObject({
    code: 'port_in_use',
    message: `port ${live.port} is in use by another program`,
  });
  const second = await start({ data });
  await second.close();
});

test('rejects a second controller on the same data directory, without affecting the first', async () => {
  await expect(start({ data: live.data })).rejects.toMatchObject({
    code: 'data_in_use',
    message: expect.stringContaining(live.data),
  });
  expect(await live.call('status', {})).toMatchObject({ data: live.data });
});

test('keeps its CA and operator token across a restart', async () => {
  const { ca, operator, port } = live;
  await live.stop();
  expect(existsSync(join(live.data, 'control.sock'))).toBe(false);
  await live.start(port);
  expect([live.ca, live.operator]).toEqual([ca, operator]);
  expect(await live.call('status', {})).toMatchObject({ url: `https://127.0.0.1:${port}` });
});
