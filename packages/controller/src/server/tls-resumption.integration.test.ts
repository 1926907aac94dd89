import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { connect, type TLSSocket } from 'node:tls';
import { jest } from '@jest/globals';
import { enrolled } from '../testing/live-agent.ts';
import { type ClientCredentials, LiveController } from '../testing/live-controller.ts';

let live: LiveController;
beforeAll(async () => {
  live = await LiveController.open();
});
afterEach(() => jest.restoreAllMocks());
afterAll(() => live.close());

/** Opens a real TLS connection, either with a certificate or with only an earlier session. */
async function opened(
  credentials: Partial<ClientCredentials> & { readonly session?: Buffer | undefined },
): Promise<TLSSocket> {
  const socket = connect({ ...credentials, port: live.port, host: '127.0.0.1', ca: live.ca, minVersion: 'TLSv1.3' });
  socket.on('error', () => {});
  await once(socket, 'secureConnect');
  return socket;
}

/** Sends `text` and returns the whole response. */
async function exchange(socket: TLSSocket, text: string): Promise<string> {
  let response = '';
  socket.on('data', (chunk: Buffer) => {
    response += chunk.toString('latin1');
    // The controller keeps an accepted websocket open.
    if (response.includes('101 Switching Protocols')) socket.destroy();
  });
  socket.write(text);
  await once(socket, 'close');
  return response;
}

const CERTIFICATE_REQUEST = 'GET /certificate HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n';
const UPGRADE_REQUEST = [
  'GET /agent HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13',
  'Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n',
].join('\r\n');

/** Returns a TLS session ticket issued to this host. */
async function ticketOf(credentials: ClientCredentials): Promise<Buffer> {
  const socket = await opened(credentials);
  const ticket = once(socket, 'session');
  expect(await exchange(socket, CERTIFICATE_REQUEST)).toContain('200 OK');
  return ((await ticket) as [Buffer])[0];
}

async function resumed(session: Buffer, text: string): Promise<string> {
  const socket = await opened({ session });
  expect(socket.isSessionReused()).toBe(true);
  return exchange(socket, text);
}

test('a resumed session identifies the same host, until its certificate expires', async () => {
  const credentials = await enrolled(live, 'a');
  const ticket = await ticketOf(credentials);
  expect(await resumed(ticket, CERTIFICATE_REQUEST)).toContain('"host":"a"');
  expect(await resumed(ticket, UPGRADE_REQUEST)).toContain('101 Switching Protocols');
  // TLS does not check the certificate of a resumed session, so the controller must.
  jest.spyOn(Date, 'now').mockReturnValue(new X509Certificate(credentials.cert).validToDate.getTime() + 1);
  expect(await resumed(ticket, CERTIFICATE_REQUEST)).toMatch(/403 Forbidden[\s\S]*the certificate has expired/);
  expect(await resumed(ticket, UPGRADE_REQUEST)).toMatch(/403 Refused[\s\S]*the certificate has expired/);
});

test('rejects a resumed session after its host is revoked or re-enrolled', async () => {
  const tickets = [await ticketOf(await enrolled(live, 'b')), await ticketOf(await enrolled(live, 'c'))] as const;
  await live.call('hosts.revoke', { host: 'b' });
  await enrolled(live, 'c');
  for (const [ticket, reason] of [
    [tickets[0], 'b was revoked'],
    [tickets[1], 'c has since been re-enrolled'],
  ] as const) {
    expect(await resumed(ticket, CERTIFICATE_REQUEST)).toContain(reason);
    expect(await resumed(ticket, UPGRADE_REQUEST)).toMatch(new RegExp(`403 Refused[\\s\\S]*${reason}`));
  }
});

test('rejects requests on a connection opened before its host was revoked', async () => {
  const socket = await opened(await enrolled(live, 'd'));
  await live.call('hosts.revoke', { host: 'd' });
  expect(await exchange(socket, CERTIFICATE_REQUEST)).toContain('d was revoked');
});
