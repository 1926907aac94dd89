import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { ReplyError } from '../errors.ts';
import { serve } from '../testing/serve.ts';
import { Sentinel } from './sentinel.ts';
import { type Endpoint, sendCommand } from './transport.ts';

let server: Server;
let received: string[];
afterEach(() => void server.close());

/** `replies` has each command's reply, or the error to throw. Other commands get none. */
async function listen(replies: Readonly<Record<string, unknown>>, pem?: string): Promise<Endpoint> {
  received = [];
  const listener = serve((command) => {
    received.push(command.join(' '));
    const reply = replies[command[0] ?? ''];
    if (reply instanceof Error) throw reply;
    return reply;
  });
  server = pem ? createTlsServer({ key: pem, cert: pem }, listener) : createServer(listener);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { host: '127.0.0.1', port: (server.address() as AddressInfo).port, password: 'mäßig', timeoutMs: 2_000 };
}

test('sends only the login and the command, and keeps 64-bit integers', async () => {
  expect(await sendCommand(await listen({ auth: 'OK', role: [2n ** 62n + 1n] }), ['role'])).toEqual([
    '4611686018427387905',
  ]);
  expect(received).toEqual(['auth mäßig', 'role']);
});

test('reaches a server without a password, and reports error replies', async () => {
  const endpoint = await listen({ auth: new ReplyError('ERR no password'), ping: 'PONG', role: new ReplyError('NO') });
  expect(await sendCommand(endpoint, ['ping'])).toBe('PONG');
  await expect(sendCommand(endpoint, ['role'])).rejects.toBeInstanceOf(ReplyError);
});

test.each([
  ['the login gets no reply', {}, false],
  ['the command gets no reply', { auth: 'OK' }, true],
  ['the connection is closed', { auth: 'OK', ping: new Error() }, true],
])('fails without a retry if %s', async (_, replies, wasSent) => {
  await expect(sendCommand(await listen(replies), ['ping'])).rejects.toMatchObject({ wasSent });
  expect(received).toHaveLength(wasSent ? 2 : 1);
});

test('sends the password only to a server that the authority has signed', async () => {
  const request = 'req -x509 -newkey ed25519 -nodes -subj /CN=member -keyout -'.split(' ');
  const selfSigned = () => execFileSync('openssl', request, { encoding: 'utf8', stdio: 'pipe' });
  const ca = selfSigned();
  const endpoint = await listen({ auth: 'OK', ping: 'PONG' }, ca);
  await expect(sendCommand({ ...endpoint, tls: { ca: selfSigned() } }, ['ping'])).rejects.toThrow('certificate');
  expect(received).toEqual([]);
  for (const tls of [{ ca }, { rejectUnauthorized: false } as const])
    expect(await sendCommand({ ...endpoint, tls }, ['ping'])).toBe('PONG');
});

test('a missing field is an error', async () => {
  const endpoint = await listen({ auth: 'OK', info: 'sentinel_masters:1' });
  const sentinel = new Sentinel((...command) => sendCommand(endpoint, command));
  await expect(sentinel.isInTiltMode()).rejects.toThrow('expected the field sentinel_tilt');
});
