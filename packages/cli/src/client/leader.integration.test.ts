import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as createLocal, type RequestListener, type Server } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { HostCa } from '../../../controller/src/pki/ca/host-ca.ts';
import type { GlobalOptions } from '../context.ts';
import { openClient } from '../open.ts';

type State = 'leader' | 'standby' | 'silent' | 'freezes on a call';

let data: string;
let servers: Server[];
let urls: string[];
let states: State[];
/** The index of the controller that processed each API call. */
let calls: number[];

const controller =
  (index: number): RequestListener =>
  (request, response) => {
    if (states[index] === 'silent') return;
    response.setHeader('rolecall-controllers', urls.join(','));
    if (states[index] === 'standby') return void response.writeHead(503, { 'rolecall-standby': '1' }).end();
    if (request.method === 'POST') calls.push(index);
    if (request.method === 'POST' && states[index] === 'freezes on a call') states = ['silent', 'leader'];
    else response.end('{}');
  };

function clientWith(options: GlobalOptions, timeout = '5m') {
  const credentials = { tokenFile: join(data, 'operator.token'), ca: join(data, 'ca/ca.crt') };
  const environment = { XDG_CACHE_HOME: data, ROLECALL_TIMEOUT: timeout };
  const { stdout, stderr } = process;
  return openClient({ stdout, stderr, environment, options: { ...credentials, ...options } });
}

beforeEach(async () => {
  data = mkdtempSync(join(tmpdir(), 'leader-'));
  writeFileSync(join(data, 'operator.token'), 'token');
  const { key, certificate } = await (await HostCa.open(join(data, 'ca'))).serverIdentity(['127.0.0.1']);
  const secure = [0, 1].map((index) =>
    createServer({ key, cert: certificate }, controller(index)).listen(0, '127.0.0.1'),
  );
  servers = [...secure, createLocal(controller(0)).listen(join(data, 'control.sock'))];
  await Promise.all(servers.map((server) => once(server, 'listening')));
  urls = secure.map((server) => `https://127.0.0.1:${(server.address() as AddressInfo).port}`);
  calls = [];
});
afterEach(() => {
  for (const server of servers) server.close().closeAllConnections();
  rmSync(data, { recursive: true });
});

test("a call on a standby's socket reaches the leader", async () => {
  states = ['standby', 'leader'];
  await clientWith({ data }).call('status', {});
  expect(calls).toEqual([1]);
});

test('a later command waits for a takeover by a controller that an earlier one learned about', async () => {
  const options = { controller: String(urls[0]) };
  states = ['leader', 'standby'];
  await clientWith(options).call('status', {});
  states = ['silent', 'standby'];
  servers[1]?.once('request', () => states.fill('leader', 1));
  await clientWith(options).call('status', {});
  expect(calls).toEqual([0, 1]);
});

test('a call that a dying leader received is not repeated, and the next goes to its successor', async () => {
  states = ['freezes on a call', 'standby'];
  const client = clientWith({ controller: urls.join(',') });
  await expect(client.call('enroll.revoke', { id: 'a' })).rejects.toThrow('another controller took over');
  expect(calls).toEqual([0]);
  await client.call('status', {});
  expect(calls).toEqual([0, 1]);
});

test('the error names the controllers if none leads', async () => {
  states = ['silent', 'standby'];
  const call = clientWith({ controller: urls.join(',') }, '2s').call('status', {});
  await expect(call).rejects.toThrow(`found no leading controller: ${urls[0]} did not respond; ${urls[1]}`);
});
