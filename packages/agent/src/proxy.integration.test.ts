import { existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { request } from 'node:https';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { requestFromOffset } from './artifact/request.ts';
import { fetchBlob, identityOf } from './connection/client.ts';
import { type EnrolOptions, enrol } from './connection/enroll/enroll.ts';
import { KnownAddresses } from './connection/link/known-addresses.ts';
import { hostLinkOf } from './connection/link/witness.ts';
import { routeTo } from './connection/proxy/route.ts';
import { settingsFiles } from './settings.ts';
import { makeAuthority } from './testing/certificates.ts';
import { startProxy, type TestProxy } from './testing/proxy.ts';
import { TestSite } from './testing/site.ts';

let site: TestSite;
let proxy: TestProxy;
let tunnel: string;

beforeEach(async () => {
  site = await TestSite.start();
  site.controller.tokens.set('token', undefined);
  proxy = await startProxy(new URL(site.controller.url));
  tunnel = `CONNECT ${new URL(site.controller.url).host}`;
});
afterEach(async () => {
  await site.end();
  proxy.stop();
});

const files = () => settingsFiles(site.settings.settingsFolder);
const newFolder = () => join(site.settings.stateFolder, 'new');
const enrolThroughProxy = (controller: Partial<EnrolOptions['controller']> = {}) =>
  enrol({
    controller: { url: site.controller.url, ca: site.authority.ca, proxy: { https_proxy: proxy.url }, ...controller },
    ...{ token: 'token', hostname: 'box', settingsFolder: newFolder(), stateFolder: newFolder(), force: false },
  });

test('enrollment uses the proxy, and saves it for the agent', async () => {
  const url = proxy.url.replace('//', '//me:secret@');
  await enrolThroughProxy({ proxy: { https_proxy: url } });
  expect(proxy.requests).toEqual([`${tunnel} Basic ${btoa('me:secret')}`]);
  expect(readFileSync(settingsFiles(newFolder()).proxy, 'utf8')).toBe(`https_proxy=${url}\n`);
  expect(statSync(settingsFiles(newFolder()).proxy).mode & 0o777).toBe(0o600);
});

test("the controller's certificate and pin are still checked", async () => {
  await expect(enrolThroughProxy({ ca: (await makeAuthority()).ca })).rejects.toThrow(/certificate/);
  await expect(enrolThroughProxy({ pin: 'sha256//other' })).rejects.toThrow('does not match the pinned key');
});

test('a refusal names the proxy and the fix, and the proxy is not saved', async () => {
  proxy.behaviour = 'refuse';
  await expect(enrolThroughProxy()).rejects.toThrow(/proxy 127.0.0.1:\d+: CONNECT \S+ returned 403; allow CONNECT/);
  expect(existsSync(settingsFiles(newFolder()).proxy)).toBe(false);
});

test('the agent connects and downloads through the proxy, after it has stopped refusing', async () => {
  writeFileSync(files().proxy, `https_proxy=${proxy.url}\n`);
  proxy.behaviour = 'refuse';
  site.startAgent();
  while (proxy.requests.length === 0) await new Promise((resolve) => setTimeout(resolve, 20));
  proxy.behaviour = 'forward';
  await site.controller.until(() => site.controller.messages('hello')[0], 60_000);
  proxy.requests.length = 0;
  site.controller.blobs.set('a'.repeat(64), Buffer.from('content'));
  expect(String(await fetchBlob(site.controller, identityOf(files()), 'a'.repeat(64)))).toBe('content');
  expect(proxy.requests).toEqual([tunnel]);
});

test('no_proxy makes the agent connect directly', async () => {
  writeFileSync(files().proxy, `https_proxy=${proxy.url}\nno_proxy=127.0.0.0/8\n`);
  site.startAgent();
  await site.controller.until(() => site.controller.messages('hello')[0], 60_000);
  expect(proxy.requests).toEqual([]);
});

test('a firewall keeps the proxy reachable instead of the controller', () => {
  writeFileSync(files().proxy, 'https_proxy=http://proxy.invalid:3128\n');
  const link = hostLinkOf({ reconnect: async () => true }, new KnownAddresses(site.settings), site.settings);
  expect(link.controller).toEqual({ host: 'proxy.invalid', port: 3128 });
});

test('an artifact with an http URL comes through http_proxy', async () => {
  const source = {
    url: new URL('/tool', proxy.url),
    options: {},
    proxy: { http_proxy: proxy.url.replace('//', '//a:b@') },
  };
  expect(await text(await requestFromOffset(source, 0, new AbortController().signal))).toBe('from the proxy');
  expect(proxy.requests).toEqual([`GET ${proxy.url}/tool Basic ${btoa('a:b')}`]);
});

test('a tunnel that stalls during the TLS handshake times out', async () => {
  proxy.behaviour = 'stall';
  const url = new URL(site.controller.url);
  const outgoing = request(url, { agent: routeTo(url, { https_proxy: proxy.url }), timeout: 2_000 }).end();
  const event = await new Promise((resolve) => outgoing.on('timeout', () => resolve('timeout')).on('error', resolve));
  outgoing.destroy();
  expect(event).toBe('timeout');
});
