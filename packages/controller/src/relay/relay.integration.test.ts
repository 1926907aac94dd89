import { createHash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { readdirSync, writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { join } from 'node:path';
import { text as readText } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { encodeOutput, type HostName, type Output, REVISION, type Sha256 } from '@rolecall/protocol';
import { Blobs } from '../content/blobs/blobs.ts';
import { ConnectedTestAgent } from '../testing/connected-agent.ts';
import { enrolled, enrolmentOf, HELLO, newKeys, RawAgentConnection, sendEnrolment } from '../testing/live-agent.ts';
import { type ClientCredentials, type Endpoint, LiveController } from '../testing/live-controller.ts';
import { LiveRelay } from '../testing/live-relay.ts';
import { loadOrJoin } from './join.ts';

let live: LiveController;
let east: LiveRelay;
let cleanups: (() => Promise<void>)[];

beforeEach(async () => {
  live = await LiveController.open();
  cleanups = [() => live.close()];
  east = await openRelay(live, 'east');
});
afterEach(async () => {
  for (const cleanup of cleanups.reverse()) await cleanup();
});

async function openRelay(controller: LiveController, name: string): Promise<LiveRelay> {
  const relay = await LiveRelay.open(controller, name);
  cleanups.push(() => relay.stop());
  return relay;
}

async function agentAt(endpoint: Endpoint, host: string): Promise<ConnectedTestAgent> {
  const agent = await ConnectedTestAgent.enrolled(endpoint, host);
  cleanups.push(() => agent.stop());
  await until(() => logged(agent, 'connected') > 0);
  return agent;
}

async function until(condition: () => Promise<boolean> | boolean): Promise<void> {
  while (!(await condition())) await pause(25);
}

const logged = ({ lines }: ConnectedTestAgent, message: string): number =>
  lines.filter((line) => line.startsWith(`info ${message}`)).length;
const connectedHosts = async (): Promise<string> =>
  (await live.call<Output<'hosts.list'>>('hosts.list', {})).flatMap(({ name, linked }) => (linked ? name : [])).join();
const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex');

async function refusalAt(relay: LiveRelay, credentials: ClientCredentials): Promise<string> {
  const link = await RawAgentConnection.open(relay, credentials);
  link.send(HELLO);
  return (await link.ended).reason;
}

/** Stores a blob that is several flow control windows long. Returns its hash and its file on the controller. */
async function grantBlob(...hosts: string[]): Promise<{ readonly hash: Sha256; readonly file: string }> {
  // Opening the blob directory deletes drafts, so wait until the controller has finished writing its own.
  await live.ask('GET', `/join/${(await live.token()).token}`);
  return live.inStore(async (database) => {
    const blobs = new Blobs(database, join(live.data, 'blobs'));
    const hash = await blobs.put(Buffer.from(randomBytes(3 * 1024 ** 2).toString('hex')));
    for (const host of hosts) await blobs.grant(host as HostName, hash);
    return { hash, file: await blobs.pathOf(hash) };
  });
}

test('when a relay goes down, only its hosts reconnect', async () => {
  const west = await openRelay(live, 'west');
  const agents = [await agentAt(east, 'a'), await agentAt(west, 'b'), await agentAt(live, 'c')];
  await east.stop();
  await until(async () => (await connectedHosts()) === 'b,c' && (await east.status())?.state === 'offline');
  expect(await east.status()).toMatchObject({ hosts: 1, connectedHosts: 0 });
  await east.start();
  await until(async () => (await connectedHosts()) === 'a,b,c');
  expect(agents.map((agent) => logged(agent, 'connection closed'))).toEqual([1, 0, 0]);
});

test('an agent keeps its connection through a restart of the controller, and an older agent has to reconnect', async () => {
  const agent = await agentAt(east, 'a');
  const older = await RawAgentConnection.greeted(east, await enrolled(east, 'b'));
  const { port } = live;
  await live.stop();
  await live.start(port);
  await until(() => logged(agent, 'connected') === 2);
  expect([await connectedHosts(), logged(agent, 'connection closed')]).toEqual(['a', 0]);
  expect((await older.ended).code).toBe(1000);
});

test('a shell works, and a report from an outage is acknowledged only after the controller has it', async () => {
  const link = await RawAgentConnection.greeted(east, await enrolled(east, 'a'), { revision: REVISION });
  const { id } = await live.call<{ id: string }>('shell.open', { host: 'a', size: { columns: 80, rows: 24 } });
  await live.call('shell.type', { id, typist: 'me', number: 1, bytes: btoa('exit 3') });
  expect(await link.next('type')).toMatchObject({ command: id, bytes: btoa('exit 3') });
  const { port } = live;
  await live.stop();
  const body = { report: 'command', command: id, exitCode: 3, signal: null, bytes: 6 };
  link.send({ type: 'report', seq: 1, body });
  await live.start(port);
  await link.next('restart');
  link.send({ ...HELLO, revision: REVISION, lastSeq: 1 });
  expect(await link.next('welcome')).toMatchObject({ acknowledged: 0, addresses: [east.url] });
  link.sendBytes(encodeOutput({ of: id, stream: 'terminal', offset: 0, bytes: Buffer.from('logout') }));
  link.send({ type: 'report', seq: 1, body });
  expect(await link.next('acknowledge')).toMatchObject({ seq: 1 });
  expect(await live.call('shell.list', { host: 'a', most: 1 })).toMatchObject([{ exitCode: 3, recorded: 6 }]);
});

test('hosts and enrollment tokens are valid only on their own route', async () => {
  const west = await openRelay(live, 'west');
  const [remote, direct] = [await enrolled(east, 'a'), await enrolled(live, 'b')];
  expect(await refusalAt(west, remote)).toBe('a was enrolled to connect through the relay east');
  expect(await refusalAt(east, direct)).toBe('b was enrolled to connect directly');
  await expect(RawAgentConnection.open(live, remote)).rejects.toThrow('403 a was enrolled to connect through');
  const statuses = [east, west, live].map(async (at) => (await at.ask('GET', '/certificate', { as: remote })).status);
  expect(await Promise.all(statuses)).toEqual([200, 403, 403]);
  const { text } = await sendEnrolment(west, enrolmentOf((await east.token()).token, 'c', newKeys()));
  expect(text).toContain('this token is for hosts that connect through the relay east');
});

test('a relay cannot act as a host or a controller, and offers no API', async () => {
  const { key, certificate: cert } = await loadOrJoin(east.folder, undefined);
  await expect(RawAgentConnection.open(live, { key, cert })).rejects.toThrow('403 unknown certificate');
  await expect(RawAgentConnection.open(live, await enrolled(live, 'a'), '/relay')).rejects.toThrow('403');
  const add = (url: string) => live.call('relays.add', { name: 'other', url });
  await expect(add('https://localhost:8443')).rejects.toThrow('is the address of a controller');
  await expect(add(east.url)).rejects.toThrow('is the address of the relay east');
  await expect(loadOrJoin(live.folder, east.joinToken)).rejects.toThrow('already used');
  const headers = { authorization: `Bearer ${live.operator}` };
  expect((await east.ask('POST', '/api/status', { headers, body: '{}' })).status).toBe(404);
});

test('revoked hosts and clones are turned away', async () => {
  const credentials = await enrolled(east, 'a');
  const link = await RawAgentConnection.greeted(east, credentials);
  const clone = await RawAgentConnection.open(east, credentials);
  clone.send(HELLO);
  expect((await clone.ended).code).toBe(4423);
  await live.call('hosts.revoke', { host: 'a' });
  expect(await link.ended).toEqual({ code: 4403, reason: 'the host was revoked' });
  expect(await refusalAt(east, credentials)).toBe('a was revoked');
});

test('revoking a relay takes its hosts offline, and a replacement gets them back', async () => {
  await agentAt(east, 'a');
  const { key, certificate: cert } = await loadOrJoin(east.folder, undefined);
  await live.call('relays.revoke', { name: 'east' });
  expect(await connectedHosts()).toBe('');
  await expect(RawAgentConnection.open(live, { key, cert }, '/relay')).rejects.toThrow('the relay east was revoked');
  await east.stop();
  await east.register();
  await east.start();
  await until(async () => (await connectedHosts()) === 'a');
  await expect(RawAgentConnection.open(live, { key, cert }, '/relay')).rejects.toThrow('the relay east was replaced');
});

test('a blob is downloaded once, and served only to the hosts that may have it', async () => {
  const [a, b, c] = [await enrolled(east, 'a'), await enrolled(east, 'b'), await enrolled(east, 'c')];
  const { hash, file } = await grantBlob('a', 'b');
  const get = (as: ClientCredentials | undefined, headers = {}) => east.ask('GET', `/blobs/${hash}`, { as, headers });
  const { text } = await get(a);
  expect(sha256(text)).toBe(hash);
  // From here on, only the relay has the right content.
  writeFileSync(file, Buffer.alloc(text.length));
  await east.stop();
  await east.start();
  expect(sha256((await get(b)).text)).toBe(hash);
  expect(await get(b, { range: `bytes=${text.length - 9}-` })).toMatchObject({ status: 206, text: text.slice(-9) });
  expect([(await get(c)).status, (await get(undefined)).status]).toEqual([404, 404]);
});

test('a download continues after a restart of the controller', async () => {
  const as = await enrolled(east, 'a');
  const { hash } = await grantBlob('a');
  const request = get(`${east.url}/blobs/${hash}`, { ca: live.ca, key: as.key, cert: as.cert, agent: false });
  const [response] = await once(request, 'response');
  const { port } = live;
  await live.stop();
  await live.start(port);
  expect(sha256(await readText(response))).toBe(hash);
});

test('a blob that is larger than the cache is passed through', async () => {
  await east.stop();
  await east.start(1024 ** 2);
  const as = await enrolled(east, 'a');
  const { hash } = await grantBlob('a');
  expect(sha256((await east.ask('GET', `/blobs/${hash}`, { as })).text)).toBe(hash);
  expect(readdirSync(join(east.folder, 'cache'))).toEqual([]);
});
