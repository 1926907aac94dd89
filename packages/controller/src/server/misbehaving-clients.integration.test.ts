import { connect as connectPlain } from 'node:net';
import { connect, type TLSSocket } from 'node:tls';
import { ControllerProcess } from '../testing/controller-process.ts';
import { enrolled, RawAgentConnection } from '../testing/live-agent.ts';
import { type ClientCredentials, LiveController } from '../testing/live-controller.ts';
import { OPERATORS_BODY } from './http/respond.ts';

let live: LiveController;
let identity: ClientCredentials;
let controller: ControllerProcess;
beforeAll(async () => {
  live = await LiveController.open();
  const { key, cert } = await enrolled(live, 'a');
  identity = { key, cert };
  await live.stop();
  controller = await ControllerProcess.start(live);
});
afterAll(async () => {
  await controller.kill();
  await live.close();
});

const upgrade = (path: string) =>
  `GET ${path} HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n`;

/** Sends `text` and resets the connection after `afterMs`, without waiting for a response. */
const sendAndReset = (text: string, afterMs: number, as: Partial<ClientCredentials>): Promise<void> =>
  new Promise((resolve) => {
    const plain = connectPlain(controller.port, '127.0.0.1');
    const socket = connect({ socket: plain, ca: live.ca, servername: 'localhost', ...as });
    for (const stream of [plain, socket]) stream.on('error', () => {});
    plain.on('close', () => resolve());
    socket.on('secureConnect', () => {
      socket.write(text);
      setTimeout(() => plain.resetAndDestroy(), afterMs);
    });
  });

test.each([
  ['an upgrade request for an unknown path', upgrade('/nothing'), {}],
  ['an upgrade without a certificate', upgrade('/agent'), {}],
  ['an upgrade with a certificate', upgrade('/agent'), 'certified'],
  ['a half-sent upgrade', upgrade('/agent').slice(0, -2), {}],
  ['a request', 'GET /joined HTTP/1.1\r\nHost: x\r\n\r\n', {}],
  ['half a body', 'POST /enroll HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\n\r\n{', {}],
  ['another method', 'CONNECT x:1 HTTP/1.1\r\nHost: x\r\n\r\n', {}],
  ['no HTTP', '\u0000\u0001\u0002\r\n\r\n', {}],
])('survives %s followed by a connection reset', async (_, text, as) => {
  for (let i = 0; i < 15; i++) await sendAndReset(text, i % 3, as === 'certified' ? identity : {});
  await (await RawAgentConnection.greeted(controller, identity)).close();
});

test('closes the connection of a rejected client that does not hang up', async () => {
  const plain = connectPlain({ port: controller.port, host: '127.0.0.1', allowHalfOpen: true });
  const socket = connect({ socket: plain, ca: live.ca, servername: 'localhost' });
  for (const stream of [plain, socket]) stream.on('error', () => {});
  const gone = new Promise<boolean>((resolve) => {
    plain.on('close', () => resolve(true));
    setTimeout(() => resolve(false), 60_000).unref();
  });
  socket.on('secureConnect', () => socket.write(upgrade('/nothing')));
  // Keep writing, and never close this side.
  const writer = setInterval(() => plain.writable && plain.write('x'), 100);
  expect(await gone).toBe(true);
  clearInterval(writer);
});

/**
 * Opens a connection and starts an endless stream on it, so that no idle timeout closes it. Returns the socket once the
 * controller has responded, or undefined if the controller closes it first.
 */
function tryConnection(as: Partial<ClientCredentials>): Promise<TLSSocket | undefined> {
  const socket = connect({ port: controller.port, host: '127.0.0.1', ca: live.ca, ...as });
  const body = JSON.stringify({ select: [] });
  const headers = `Host: x\r\nAuthorization: Bearer ${live.operator}\r\nContent-Length: ${body.length}`;
  socket.write(`POST /api/hosts.follow HTTP/1.1\r\n${headers}\r\n\r\n${body}`);
  return new Promise((resolve) => {
    socket.on('error', () => {}).on('close', () => resolve(undefined));
    socket.on('data', () => resolve(socket));
  });
}

/** Opens `count` connections, one at a time so that no handshake times out, and returns how many stay open. */
async function openConnections(
  count: number,
  as: Partial<ClientCredentials>,
): Promise<{ readonly open: number; readonly end: () => void }> {
  const sockets: (TLSSocket | undefined)[] = [];
  for (let i = 0; i < count; i++) sockets.push(await tryConnection(as));
  const open = sockets.filter((socket) => socket?.destroyed === false).length;
  return { open, end: () => sockets.forEach((socket) => void socket?.destroy()) };
}

test('limits anonymous connections per network, and still accepts hosts', async () => {
  const anonymous = await openConnections(300, {});
  expect(anonymous.open).toBe(256);
  await (await RawAgentConnection.greeted(controller, identity)).close();
  anonymous.end();
});

test('limits connections per certificate', async () => {
  const { open, end } = await openConnections(100, identity);
  expect(open).toBe(64);
  end();
});

test('aborts an enrollment request that is too large or never completes', async () => {
  const large = await responseTo(
    `POST /enroll HTTP/1.1\r\nHost: x\r\nContent-Length: 20000\r\n\r\n${' '.repeat(20_000)}`,
  );
  expect(large).toContain('413');
  const started = performance.now();
  expect(await responseTo('POST /enroll HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\n\r\n{')).toBe('');
  // Anonymous clients get less time than operators.
  expect(performance.now() - started).toBeLessThan(OPERATORS_BODY.withinMs);
});

/** Sends `text` and returns everything received until the connection closes. */
const responseTo = (text: string): Promise<string> =>
  new Promise((resolve) => {
    const socket = connect({ port: controller.port, host: '127.0.0.1', ca: live.ca });
    let response = '';
    socket.on('data', (chunk: Buffer) => {
      response += chunk.toString('latin1');
    });
    socket.on('error', () => {});
    socket.on('close', () => resolve(response));
    socket.on('secureConnect', () => socket.write(text));
  });
