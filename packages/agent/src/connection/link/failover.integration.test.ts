import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { REVISION_OF_STANDBYS } from '@rolecall/protocol/limits';
import { readSettings, settingsFiles } from '../../settings.ts';
import { FakeController } from '../../testing/fake-controller.ts';
import { TestSite } from '../../testing/site.ts';
import { fetchBlob, identityOf } from '../client.ts';
import { KnownAddresses } from './known-addresses.ts';

let site: TestSite;
let second: FakeController;
const savedSettings = () => readSettings(site.settings.settingsFolder);

beforeEach(async () => {
  site = await TestSite.start();
  writeFileSync(settingsFiles(site.settings.settingsFolder).settings, JSON.stringify(site.settings));
  second = await FakeController.start(site.authority);
  // The heartbeat is too slow to be what detects the silence.
  site.controller.options.welcome = { revision: REVISION_OF_STANDBYS, heartbeatMs: 600_000 };
});
afterEach(async () => {
  await site.end();
  await second.stop();
});

test('an agent stays with a silent leader until a standby has taken over', async () => {
  const leader = site.controller;
  const standby = { leader: leader.url, refusals: 0 };
  second.standby = standby;
  site.startAgent();
  await leader.until(() => leader.messages('hello')[0]);
  leader.send({ type: 'addresses', addresses: [leader.url, second.url], standbys: [second.url] });
  await leader.until(() => savedSettings().isCluster);

  leader.freeze();
  await second.until(() => standby.refusals > 0);
  leader.thaw();
  leader.send({ type: 'addresses', addresses: [second.url, leader.url], standbys: [second.url] });
  await leader.until(() => savedSettings().advertised?.[0] === second.url);
  expect([leader.links, leader.closes]).toEqual([1, []]);

  leader.freeze();
  second.standby = undefined;
  await second.until(() => savedSettings().controller === second.url);
  expect(second.links).toBe(1);
});

test('an agent follows a standby to a leader that it did not know', async () => {
  site.controller.standby = { leader: second.url, refusals: 0 };
  site.startAgent();
  await second.until(() => savedSettings().controller === second.url);
  expect(site.controller.standby.refusals).toBe(1);
});

test('a download from a silent leader moves to its successor', async () => {
  await using silent = createServer((socket) => socket.resume()).listen(0, '127.0.0.1');
  await once(silent, 'listening');
  const controller = `https://127.0.0.1:${(silent.address() as AddressInfo).port}`;
  const addresses = new KnownAddresses({ controller, isCluster: true });
  second.blobs.set('hash', Buffer.from('content'));
  const download = fetchBlob(addresses, identityOf(settingsFiles(site.settings.settingsFolder)), 'hash');
  await once(silent, 'connection');
  addresses.connected(second.url);
  expect(String(await download)).toBe('content');
});
