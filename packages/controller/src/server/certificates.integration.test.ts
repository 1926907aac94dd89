import { generateKeyPairSync, randomUUID, X509Certificate } from 'node:crypto';
import { join } from 'node:path';
import type { HostId, HostName } from '@rolecall/protocol';
import { Blobs } from '../content/blobs/blobs.ts';
import { HostCa } from '../pki/ca/host-ca.ts';
import { commit } from '../store/core/commit.ts';
import { enrolHost } from '../store/hosts/hosts.ts';
import { enrolled, pemOf, RawAgentConnection } from '../testing/live-agent.ts';
import { type ClientCredentials, errorInResponse, LiveController } from '../testing/live-controller.ts';

let live: LiveController;
beforeAll(async () => {
  live = await LiveController.open();
});
afterAll(() => live.close());

/** Issues a certificate directly from a CA, bypassing enrollment, and records it in the store. */
async function certified(dir: string, host: string, days?: number): Promise<ClientCredentials> {
  const hostCa = await HostCa.open(dir);
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const id = randomUUID() as HostId;
  const issued = await hostCa.issueFor(
    id,
    publicKey.export({ type: 'spki', format: 'pem' }).toString(),
    ...(days === undefined ? [] : [days]),
  );
  if (issued === undefined) throw new Error('not issued');
  await live.inStore(async (database) =>
    commit(database, enrolHost(host as HostName, {}, { id, sealingKey: '', ...issued })),
  );
  return { key: pemOf(privateKey), cert: issued.pem };
}

const own = () => join(live.data, 'ca');
const isLinked = async (host: string) =>
  (await live.call<{ name: string; linked: boolean }[]>('hosts.list', {})).find(({ name }) => name === host)?.linked;

test('accepts a host with its enrollment certificate', async () => {
  const link = await RawAgentConnection.greeted(live, await enrolled(live, 'good'));
  expect(await isLinked('good')).toBe(true);
  await link.close();
});

test('rejects a connection without a certificate', async () => {
  await expect(RawAgentConnection.open(live, undefined)).rejects.toThrow('403 no certificate was presented');
});

test('rejects a certificate from another CA, even if it is in the store', async () => {
  const foreign = await certified(join(live.folder, 'foreign'), 'foreign');
  await expect(RawAgentConnection.open(live, foreign)).rejects.toThrow(
    '403 the certificate was not issued by this controller',
  );
});

test('rejects an expired certificate', async () => {
  const expired = await certified(own(), 'late', -1 / 1440);
  expect(new X509Certificate(expired.cert).validToDate.getTime()).toBeLessThan(Date.now());
  await expect(RawAgentConnection.open(live, expired)).rejects.toThrow('403 the certificate has expired');
});

test("rejects the controller's own certificate as a host certificate", async () => {
  const { serverIdentity } = await HostCa.open(own()).then((hostCa) => ({
    serverIdentity: hostCa.serverIdentity(['127.0.0.1']),
  }));
  const { key, certificate } = await serverIdentity;
  await expect(RawAgentConnection.open(live, { key, cert: certificate })).rejects.toThrow(
    '403 the certificate is not a host certificate',
  );
});

test('rejects a superseded certificate, and closes its connection on re-enrollment', async () => {
  const former = await enrolled(live, 'again');
  const link = await RawAgentConnection.greeted(live, former);
  const fresh = await enrolled(live, 'again');
  expect(await link.ended).toEqual({ code: 4403, reason: 'the host was re-enrolled' });
  await expect(RawAgentConnection.open(live, former)).rejects.toThrow('403 again has since been re-enrolled');
  await (await RawAgentConnection.greeted(live, fresh)).close();
});

test('disconnects a revoked host immediately and rejects it afterwards', async () => {
  const identity = await enrolled(live, 'gone');
  const link = await RawAgentConnection.greeted(live, identity);
  expect(await live.call('hosts.revoke', { host: 'gone' })).toEqual({ revoked: true });
  expect(await isLinked('gone')).toBe(false);
  expect(await link.ended).toEqual({ code: 4403, reason: 'the host was revoked' });
  await expect(RawAgentConnection.open(live, identity)).rejects.toThrow('403 gone was revoked');
  expect(await isLinked('gone')).toBe(false);
  expect((await live.ask('GET', `/blobs/${live.files.bundle.sha256}`, { as: identity })).status).toBe(404);
});

test('does not list a revoked host as connected if it ignores the close', async () => {
  const link = await RawAgentConnection.greeted(live, await enrolled(live, 'deaf'));
  link.stopReading();
  await live.call('hosts.revoke', { host: 'deaf' });
  expect(await isLinked('deaf')).toBe(false);
  link.cut();
});

test('issues service certificates only to hosts with a matching assignment', async () => {
  const body = JSON.stringify({
    assignment: 'some-run/web@asks/converge/1',
    path: '/etc/tls.crt',
    names: ['web.example'],
    publicKey: 'x',
    proof: 'AAAA',
  });
  const stranger = await live.ask('POST', '/service-certificate', { body });
  expect([stranger.status, errorInResponse(stranger).message]).toEqual([403, 'no certificate was presented']);
  const answer = await live.ask('POST', '/service-certificate', { body, as: await enrolled(live, 'asks') });
  expect([answer.status, errorInResponse(answer).message]).toEqual([
    403,
    expect.stringContaining('the host has no assignment'),
  ]);
});

test('accepts agents only at /agent', async () => {
  const identity = await enrolled(live, 'lost');
  await expect(RawAgentConnection.open(live, identity, '/agent/x')).rejects.toThrow('404');
});

test("hides a host's blob from other hosts and from tokens", async () => {
  const [a, b] = [await enrolled(live, 'a'), await enrolled(live, 'b')];
  const hash = await live.inStore(async (database) => {
    const blobs = new Blobs(database, join(live.data, 'blobs'));
    const put = await blobs.put(Buffer.from('for a alone'));
    await blobs.grant('a' as HostName, put);
    return put;
  });
  expect(await live.ask('GET', `/blobs/${hash}`, { as: a })).toMatchObject({ status: 200, text: 'for a alone' });
  const { token } = await live.token();
  const headers = { authorization: `Bearer ${token}` };
  const unknown = await live.ask('GET', `/blobs/${'0'.repeat(64)}`, { as: a });
  for (const credentials of [{ as: b }, { headers }, {}]) {
    const answer = await live.ask('GET', `/blobs/${hash}`, credentials);
    expect(answer.status).toBe(404);
    expect(errorInResponse(answer)).toEqual(errorInResponse(unknown));
  }
});

test('serves published blobs only to hosts and valid enrollment tokens', async () => {
  const path = `/blobs/${live.files.bundle.sha256}`;
  const { id, token } = await live.token();
  const headers = { authorization: `Bearer ${token}` };
  expect((await live.ask('GET', path, { as: await enrolled(live, 'c') })).text).toBe('the content of agent.cjs');
  expect((await live.ask('GET', path, { headers })).text).toBe('the content of agent.cjs');
  expect((await live.ask('GET', path)).status).toBe(404);
  await live.call('enroll.revoke', { id });
  const refused = await live.ask('GET', path, { headers });
  expect(refused.status).toBe(400);
  expect(errorInResponse(refused).message).toBe('this token was revoked');
});
