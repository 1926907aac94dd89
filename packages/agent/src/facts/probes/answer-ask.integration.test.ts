import { type ChildProcess, spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { chmodSync, copyFileSync, existsSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer as createHttp, type Server as HttpServer } from 'node:http';
import { type AddressInfo, connect, createServer, type Server } from 'node:net';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { Answer, type Ask } from '@rolecall/protocol';
import * as fc from 'fast-check';
import { answerAsk } from './answer-ask.ts';
import { MAX_TEXT_BYTES } from './answers.ts';

const servers: (Server | HttpServer)[] = [];
const children: ChildProcess[] = [];
let directory: string;

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'ask-'));
});
afterEach(() => {
  for (const server of servers.splice(0)) server.close();
  for (const child of children.splice(0)) child.kill();
  rmSync(directory, { recursive: true });
});

/** Runs a probe and validates its answer against the protocol schema. */
const ask = async (question: Ask): Promise<Answer> => Answer.parse(await answerAsk(question, (text) => text));

async function listen(server: Server | HttpServer): Promise<number> {
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return (server.address() as AddressInfo).port;
}

/** Returns a port that was free a moment ago. */
async function freePort(): Promise<number> {
  const server = createServer();
  const port = await listen(server);
  await new Promise((resolve) => server.close(resolve));
  return port;
}

describe('tcp', () => {
  test('reports the connect time for an open port', async () => {
    const port = await listen(createServer((socket) => socket.on('error', () => undefined)));
    expect(await ask({ ask: 'tcp', port, timeoutMs: 2000 })).toEqual({
      is: 'value',
      value: { connectMs: expect.any(Number) },
    });
  });

  test('a closed port is absent', async () => {
    const port = await freePort();
    expect(await ask({ ask: 'tcp', port, timeoutMs: 2000 })).toEqual({
      is: 'absent',
      reason: `nothing is listening on 127.0.0.1:${port}`,
    });
  });

  test('an unresolvable name is unknown', async () => {
    const answer = await ask({ ask: 'tcp', host: 'no-such-host.invalid', port: 1, timeoutMs: 4000 });
    expect(answer).toMatchObject({ is: 'unknown', reason: expect.stringContaining('no-such-host.invalid:1') });
  });
});

describe('http', () => {
  test('returns the status and body without following redirects', async () => {
    const port = await listen(
      createHttp((request, response) => {
        if (request.url === '/moved') response.writeHead(302, { location: 'http://192.0.2.1/' }).end('over there');
        else response.writeHead(503).end('not yet: ü');
      }),
    );
    const url = `http://127.0.0.1:${port}`;
    expect(await ask({ ask: 'http', url: `${url}/`, timeoutMs: 2000 })).toEqual({
      is: 'value',
      value: { status: 503, body: 'not yet: ü' },
    });
    expect(await ask({ ask: 'http', url: `${url}/moved`, timeoutMs: 2000 })).toMatchObject({ value: { status: 302 } });
  });

  test('sends the given Host header', async () => {
    const port = await listen(createHttp(({ headers }, response) => response.end(headers.host)));
    const query = { url: `http://127.0.0.1:${port}/`, headers: { Host: 'shop.test' }, timeoutMs: 2000 };
    expect(await ask({ ask: 'http', ...query })).toMatchObject({ value: { body: 'shop.test' } });
  });

  test('truncates an endless body', async () => {
    const port = await listen(
      createHttp((_, response) => {
        const more = setInterval(() => response.write('x'.repeat(10_000)), 1);
        response.on('close', () => clearInterval(more));
      }),
    );
    const answer = await ask({ ask: 'http', url: `http://127.0.0.1:${port}/`, timeoutMs: 5000 });
    expect(answer).toEqual({ is: 'value', value: { status: 200, body: 'x'.repeat(MAX_TEXT_BYTES), cut: true } });
  });

  test('a timeout, a reset and a TLS failure are unknown, and a closed port is absent', async () => {
    const silent = await listen(createServer((socket) => socket.on('error', () => undefined)));
    const cutting = await listen(createServer((socket) => socket.destroy()));
    const http = (port: number, scheme = 'http'): Promise<Answer> =>
      ask({ ask: 'http', url: `${scheme}://127.0.0.1:${port}/`, timeoutMs: 300 });
    expect(await http(silent)).toEqual({
      is: 'unknown',
      reason: `127.0.0.1:${silent} did not respond within 300 ms`,
    });
    expect(await http(cutting)).toEqual({
      is: 'unknown',
      reason: `cannot query 127.0.0.1:${cutting}: connection reset by peer`,
    });
    expect(await http(cutting, 'https')).toMatchObject({ is: 'unknown' });
    expect(await http(await freePort())).toMatchObject({ is: 'absent' });
    expect(await ask({ ask: 'http', url: 'ftp://127.0.0.1/', timeoutMs: 300 })).toMatchObject({ is: 'unknown' });
  });
});

describe('file', () => {
  const file = (path: string): Promise<Answer> => ask({ ask: 'file', path });

  test('returns the size, mode and content, following symlinks', async () => {
    writeFileSync(join(directory, 'file'), 'hello\n');
    chmodSync(join(directory, 'file'), 0o640);
    symlinkSync('file', join(directory, 'link'));
    const value = { size: 6, mode: 0o640, content: 'hello\n' };
    expect(await file(join(directory, 'file'))).toEqual({ is: 'value', value });
    expect(await file(join(directory, 'link'))).toEqual({ is: 'value', value });
    expect(await file('/proc/self/status')).toMatchObject({
      value: { size: 0, content: expect.stringMatching(/^Name:/) },
    });
  });

  test('returns a whole file as bytes or as a digest', async () => {
    const bytes = Buffer.from([0, 255, 10]);
    const path = join(directory, 'key');
    writeFileSync(path, bytes);
    chmodSync(path, 0o600);
    const [owner, group] = [expect.any(String), expect.any(String)];
    const sha256 = createHash('sha256').update(bytes).digest('hex');
    const known = { size: 3, mode: 0o600, owner, group, sha256 };
    expect(await ask({ ask: 'file', path, as: 'digest' })).toEqual({ is: 'value', value: known });
    expect(await ask({ ask: 'file', path, as: 'bytes' })).toEqual({ is: 'value', value: { ...known, base64: 'AP8K' } });
    writeFileSync(path, 'x'.repeat(24 * 1024 + 1));
    expect(await ask({ ask: 'file', path, as: 'bytes' })).toMatchObject({ is: 'unknown' });
    const large = Buffer.alloc(3 * 1024 ** 2 + 1, 'large');
    writeFileSync(path, large);
    const digest = createHash('sha256').update(large).digest('hex');
    expect(await ask({ ask: 'file', path, as: 'digest' })).toMatchObject({
      value: { size: large.length, sha256: digest },
    });
    expect(await ask({ ask: 'file', path: join(directory, 'none'), as: 'digest' })).toMatchObject({ is: 'absent' });
  });

  test('truncates a large file at a character boundary', async () => {
    writeFileSync(join(directory, 'large'), `a${'ü'.repeat(100_000)}`);
    const content = `a${'ü'.repeat(MAX_TEXT_BYTES / 2 - 1)}`;
    const answer = await file(join(directory, 'large'));
    expect(answer).toEqual({ is: 'value', value: { size: 200_001, mode: 0o644, content, cut: true } });
  });

  test('refuses content that would not fit in a frame', async () => {
    writeFileSync(join(directory, 'zeroes'), Buffer.alloc(65_536));
    expect(await file(join(directory, 'zeroes'))).toMatchObject({
      is: 'unknown',
      reason: expect.stringContaining('the result is too large'),
    });
  });

  test('a missing file is absent, and a directory, a device or a relative path is unknown', async () => {
    writeFileSync(join(directory, 'file'), '');
    for (const path of ['none', 'none/inside', 'file/inside'])
      expect(await file(join(directory, path))).toMatchObject({ is: 'absent' });
    for (const path of [directory, '/dev/zero', 'relative']) expect(await file(path)).toMatchObject({ is: 'unknown' });
  });
});

describe('command', () => {
  test('a missing program is absent', async () => {
    const answer = await ask({ ask: 'command', argv: ['no-such-program'], timeoutMs: 1000 });
    expect(answer).toEqual({ is: 'absent', reason: 'program no-such-program not found' });
    expect(await ask({ ask: 'command', argv: ['/etc/passwd'], timeoutMs: 1000 })).toMatchObject({ is: 'absent' });
  });

  test('a missing group is absent', async () => {
    const answer = await ask({ ask: 'command', argv: ['true'], group: 'no-such-group', timeoutMs: 1000 });
    expect(answer).toEqual({ is: 'absent', reason: 'group no-such-group does not exist' });
  });
});

describe('processes', () => {
  const run = async (args: readonly string[]): Promise<ChildProcess> => {
    const child = spawn(join(directory, 'program-with-a-long-name'), ['-v', '-f', '/dev/null', ...args]);
    children.push(child);
    // The `spawn` event can come before the kernel has set the name and the arguments, so wait for the header of -v.
    await once(child.stdout, 'data');
    return child;
  };
  // The programs of uutils do not work under another name.
  const tail = existsSync('/usr/bin/gnutail') ? '/usr/bin/gnutail' : '/usr/bin/tail';
  beforeEach(() => copyFileSync(tail, join(directory, 'program-with-a-long-name')));

  test('finds a process by its full name, and includes arguments only on request', async () => {
    const { pid } = await run([]);
    const found = await ask({ ask: 'processes', name: 'program-with-a-long-name' });
    const process = {
      pid,
      name: 'program-with-a-long-name',
      user: userInfo().username,
      memory: expect.any(Number),
      cpuMs: expect.any(Number),
      ageMs: expect.any(Number),
    };
    expect(found).toMatchObject({ is: 'value', value: { processes: [process] } });
    expect(JSON.stringify(found)).not.toContain('/dev/null');
    const withArguments = await ask({ ask: 'processes', name: 'program-with*', arguments: true });
    expect(withArguments).toMatchObject({
      value: { processes: [{ pid, arguments: expect.stringMatching(/long-name -v -f \/dev\/null$/) }] },
    });
    expect(await ask({ ask: 'processes', name: 'no-such-program' })).toEqual({
      is: 'absent',
      reason: 'no process named no-such-program',
    });
  });

  test('redacts secrets in arguments, even at the truncation point', async () => {
    await run([`${'0'.repeat(3_997 - directory.length)}correct horse battery`]);
    const answer = await answerAsk({ ask: 'processes', name: 'program-with*', arguments: true }, (text) => text, [
      'correct horse battery',
    ]);
    expect(JSON.stringify(answer)).toContain('000***');
    expect(JSON.stringify(answer)).not.toContain('corr');
  });
});

test('lists listening sockets first, then connected ones with their peers', async () => {
  const port = await listen(createServer((socket) => socket.on('error', () => undefined)));
  const client = connect({ port, host: '127.0.0.1' });
  await once(client, 'connect');
  const clientPort = client.localPort ?? 0;
  const answer = await ask({ ask: 'sockets', port });
  client.destroy();
  const { sockets } = (answer as unknown as { value: { sockets: readonly object[] } }).value;
  const local = { transport: 'tcp', address: '127.0.0.1' };
  expect(sockets[0]).toMatchObject({ ...local, port, state: 'listening', peer: null });
  expect(sockets).toContainEqual(
    expect.objectContaining({ port, state: 'connected', peer: `127.0.0.1:${clientPort}` }),
  );
  expect(sockets).toContainEqual(
    expect.objectContaining({ port: clientPort, state: 'connected', peer: `127.0.0.1:${port}` }),
  );
});

describe('secrets', () => {
  const secret = 'correct horse battery';

  test('redacts every encoding of a secret in a file', async () => {
    const forms = [secret, encodeURIComponent(secret), Buffer.from(secret).toString('base64')];
    writeFileSync(join(directory, 'file'), forms.map((form) => `requirepass ${form}\n`).join(''));
    const answer = await answerAsk({ ask: 'file', path: join(directory, 'file') }, (text) => text, [secret]);
    expect(answer).toMatchObject({ is: 'value', value: { content: 'requirepass ***\n'.repeat(3) } });
  });

  test('never leaves part of a secret at the truncation point', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: MAX_TEXT_BYTES - 2 * secret.length, max: MAX_TEXT_BYTES + 4 }),
        fc.nat(60),
        async (before, after) => {
          writeFileSync(join(directory, 'file'), `${'x'.repeat(before)}${secret}${'y'.repeat(after)}`);
          const answer = await answerAsk({ ask: 'file', path: join(directory, 'file') }, (text) => text, [secret]);
          expect(JSON.stringify(answer)).not.toMatch(/cor/);
          const { content } = (answer as unknown as { value: { content: string } }).value;
          expect(content.slice(0, 160_000)).toBe('x'.repeat(160_000));
        },
      ),
    );
  });

  test('redacts secrets in HTTP bodies and failure reasons', async () => {
    const port = await listen(createHttp((_, response) => response.end(`password=${secret}`)));
    const hidden = async (question: Ask) => JSON.stringify(await answerAsk(question, (text) => text, [secret]));
    expect(await hidden({ ask: 'http', url: `http://127.0.0.1:${port}/`, timeoutMs: 2000 })).toContain('password=***');
    const questions: readonly Ask[] = [
      { ask: 'file', path: `/nowhere/${secret}` },
      { ask: 'tcp', host: `${secret}.invalid`, port: 1, timeoutMs: 2000 },
      { ask: 'command', argv: [secret], timeoutMs: 1000 },
    ];
    for (const question of questions) {
      expect(await hidden(question)).not.toContain(secret);
    }
  });
});
