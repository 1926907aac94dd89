import { writeFileSync } from 'node:fs';
import { REVISION_OF_ADDRESSES, REVISION_OF_APPARMOR, REVISION_OF_DISK_IDS } from '@rolecall/protocol/limits';
import { gatherFacts } from '../../facts/gather.ts';
import { readSettings, settingsFiles } from '../../settings.ts';
import { FakeController } from '../../testing/fake-controller.ts';
import { TestSite } from '../../testing/site.ts';
import { ControllerAddresses } from './addresses.ts';

let site: TestSite;
const saveSettings = (settings: object) =>
  writeFileSync(settingsFiles(site.settings.settingsFolder).settings, JSON.stringify(settings));
const savedSettings = () => readSettings(site.settings.settingsFolder);

beforeEach(async () => {
  site = await TestSite.start();
  saveSettings(site.settings);
});
afterEach(() => site.end());

test('after a restart, an agent finds the controller at an address that it learned earlier', async () => {
  const moved = await FakeController.start(site.authority, {}, 0, '127.0.0.2');
  try {
    const enrolledAddress = site.controller.url;
    const advertised = [enrolledAddress, moved.url];
    site.controller.options.welcome = { revision: REVISION_OF_ADDRESSES, addresses: advertised };
    const agent = site.startAgent();
    await site.controller.until(() => savedSettings().advertised, 60_000);
    expect(moved.links).toBe(0);
    await agent.stop();
    await site.controller.stop();

    site.startAgent({ settings: savedSettings() });
    await moved.until(() => savedSettings().controller === moved.url, 60_000);
    expect(savedSettings()).toMatchObject({ host: 'db-1', enrolledAddress, advertised });
  } finally {
    await moved.stop();
  }
});

test('a host prefers its enrollment address only while that is advertised', () => {
  const addresses = new ControllerAddresses({ ...site.settings, controller: 'https://a' }, () => {});
  addresses.connected('https://b', ['https://b', 'https://a']);
  expect(addresses.candidates()).toEqual(['https://a', 'https://b']);
  addresses.connected('https://b', ['https://c', 'https://b']);
  expect(addresses.candidates()).toEqual(['https://b', 'https://c', 'https://a']);
});

test('settings that were edited while the agent ran are not overwritten', () => {
  const warnings: string[] = [];
  const addresses = new ControllerAddresses(site.settings, (_, message) => void warnings.push(message));
  saveSettings({ ...site.settings, controller: 'https://edited' });
  addresses.connected(site.settings.controller, ['https://other']);
  expect(savedSettings().controller).toBe('https://edited');
  expect(warnings).toEqual([expect.stringContaining('has changed since the agent started')]);
});

test.each([
  [REVISION_OF_DISK_IDS - 1, false, false],
  [REVISION_OF_DISK_IDS, true, false],
  [REVISION_OF_APPARMOR, true, true],
])(
  'a controller with revision %i receives disk ids: %s, and AppArmor: %s',
  async (revision, hasIds, hasApparmor) => {
    site.controller.options.welcome = { revision };
    const root = new URL('../../facts/fixtures/debian-12', import.meta.url).pathname;
    site.startAgent({ gatherFacts: () => gatherFacts({ root }) });
    const { facts } = await site.controller.until(() => site.controller.messages('facts')[0], 60_000);
    expect(JSON.stringify(facts.disks).includes('"serial"')).toBe(hasIds);
    expect('apparmor' in facts.os).toBe(hasApparmor);
  },
  120_000,
);

test('the periodic poll sends new usage metrics, although they do not change the hash', async () => {
  const root = new URL('../../facts/fixtures/debian-12', import.meta.url).pathname;
  let facts = await gatherFacts({ root });
  const agent = site.startAgent({ gatherFacts: async () => facts });
  await site.controller.until(() => site.controller.messages('facts')[0], 60_000);
  facts = { ...facts, usage: { memAvailable: 1, load1: 9, uptimeMs: 1, mounts: [] } };
  await agent.gather(true);
  const second = await site.controller.until(() => site.controller.messages('facts')[1], 60_000);
  expect(second.facts.usage).toEqual(facts.usage);
});
