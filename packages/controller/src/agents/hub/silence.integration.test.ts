import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { HostId, HostName } from '@rolecall/protocol';
import { pino } from 'pino';
import { WebSocket, WebSocketServer } from 'ws';
import { Audit } from '../../store/audit-log/audit.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { enrolHost } from '../../store/hosts/hosts.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import { HELLO } from '../../testing/live-agent.ts';
import { AgentHub } from './hub.ts';

const host = 'a' as HostName;
const BEAT_MS = 700;
const HELLO_MS = 1_000;

let dir: string;
let database: Database;
let hub: AgentHub;
let server: WebSocketServer;
/** Certificate expiry for the next connection. */
let notAfter: number;
beforeEach(async () => {
  dir = mkdtempSync(join(tmpdir(), 'rolecall-hub-'));
  database = await openSqlite(join(dir, 'store.db'));
  const id = '00000000-0000-4000-8000-000000000001' as HostId;
  await commit(database, enrolHost(host, {}, { id, serial: '1', notAfter: 0, sealingKey: '' }));
  const options = { beatMs: BEAT_MS, helloMs: HELLO_MS, log: pino({ level: 'silent' }) };
  hub = await AgentHub.open({ database, audit: new Audit(database), ...options });
  notAfter = Number.POSITIVE_INFINITY;
  server = new WebSocketServer({ port: 0, host: '127.0.0.1' });
  server.on('connection', (socket) => hub.accept(socket, { host, address: '127.0.0.1', notAfter }));
  await once(server, 'listening');
});
afterEach(async () => {
  await hub.close();
  server.close();
  await database.close();
  rmSync(dir, { recursive: true });
});

async function opened(options: { readonly autoPong?: boolean } = {}): Promise<WebSocket> {
  const { port } = server.address() as AddressInfo;
  const socket = new WebSocket(`ws://127.0.0.1:${port}`, options);
  await once(socket, 'open');
  return socket;
}

async function greeted(options: { readonly autoPong?: boolean } = {}): Promise<WebSocket> {
  const socket = await opened(options);
  const welcome = once(socket, 'message');
  socket.send(JSON.stringify(HELLO));
  await welcome;
  return socket;
}

const ended = async (socket: WebSocket): Promise<string> => {
  const [code, reason] = (await once(socket, 'close')) as [number, Buffer];
  return `${code} ${reason.toString()}`.trim();
};

test('disconnects a host that does not send hello in time, even if it pings', async () => {
  const socket = await opened();
  const pings = setInterval(() => socket.ping(), 20);
  expect(await ended(socket)).toBe('4408 timed out waiting for hello');
  clearInterval(pings);
});

test('does not apply the hello timeout after the handshake', async () => {
  const socket = await greeted();
  await new Promise((resolve) => setTimeout(resolve, 3 * HELLO_MS));
  expect(hub.isLinked(host)).toBe(true);
  socket.terminate();
});

test('disconnects a host that is silent for three heartbeats', async () => {
  const socket = await greeted({ autoPong: false });
  expect(await ended(socket)).toBe('1006');
  expect(hub.isLinked(host)).toBe(false);
});

test('keeps a host that only responds to pings', async () => {
  const socket = await greeted();
  await new Promise((resolve) => setTimeout(resolve, 6 * BEAT_MS));
  expect(hub.isLinked(host)).toBe(true);
  socket.terminate();
});

test('closes a connection when its certificate expires', async () => {
  notAfter = Date.now() + 2_000;
  expect(await ended(await greeted())).toBe('4403 the certificate has expired');
  expect(hub.isLinked(host)).toBe(false);
});

test('fails a pending query immediately when the host is dropped', async () => {
  const socket = await greeted();
  socket.pause();
  const query = hub.question(host, [{ ask: 'fact', path: 'hostname' } as never], []);
  hub.drop(host, 'it was revoked');
  await expect(query).rejects.toMatchObject({ code: 'unreachable' });
  expect(hub.send(host, { type: 'gather' })).toBe(false);
  socket.terminate();
});
