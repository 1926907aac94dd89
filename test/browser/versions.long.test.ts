import { join } from 'node:path';
import { succeed } from '../fleet/harness/commands.ts';
import { type Fleet, out, startFleet } from '../fleet/harness/fleet.ts';
import { launch, openWindow } from './chromium.ts';
import { press, runEndsAs } from './controls.ts';

const HOSTS = ['web-1', 'web-2'];
const SITE = join(import.meta.dirname, '../fleet/sites/releases.ts');

let fleet: Fleet;

const history = async () => (await succeed(fleet, ['sites', 'history'])).stdout;

async function expectRelease(release: string): Promise<void> {
  for (const host of HOSTS)
    expect(await out(fleet.host(host), 'sh', '-c', 'ls /etc/shop-only-*; cat /etc/shop-release')).toBe(
      `/etc/shop-only-${release}\n${release}`,
    );
  expect(await out(fleet.host('web-1'), 'cat', '/root/migrations')).toBe('a\nb\nc\n');
}

beforeAll(async () => {
  fleet = await startFleet({ hosts: HOSTS });
  for (const release of ['a', 'b', 'c']) await succeed(fleet, ['apply', SITE, '--set', `release=${release}`, '--yes']);
}, 900_000);
afterAll(() => fleet?.remove(), 120_000);

test('lists three releases', async () => {
  expect(await history()).toMatch(
    /^3 +deployed, desired +web.*release=c\n2 +superseded .*release=b\n1 +superseded .*release=a\n/m,
  );
});

test('the command line rolls back to the first, even in a freeze, and does not repeat its migration', async () => {
  await succeed(fleet, ['windows', 'freeze', 'sale', '--from', '2020-01-01T00:00', '--until', '2099-01-01T00:00']);
  const { stdout } = await succeed(fleet, ['rollback', 'shop', '--to', '1', '--yes']);
  expect(stdout).toContain('the job shop.migrate last succeeded with the key c');
  await expectRelease('a');
  expect(await history()).toMatch(/^3 +rolled-back .*\n2 +superseded .*\n1 +deployed, desired/m);
  expect((await succeed(fleet, ['runs', '-n', '1'])).stdout).toMatch(/ rollback +shop /);
});

test('the console shows the same history, and rolls back to the first', async () => {
  await succeed(fleet, ['rollback', '--to', '3', '--yes']);
  await expectRelease('c');
  await using browser = await launch();
  const page = await (await openWindow(browser)).newPage();
  await page.goto(/https:\S+/.exec((await succeed(fleet, ['web', '--no-open'])).stdout)?.[0] ?? '');
  await page.getByRole('link', { name: 'Sites', exact: true }).first().click();
  await page.locator('[data-row][href^="/sites/"]').click();
  expect(await page.getByRole('region', { name: 'History' }).getByRole('table').textContent()).toMatch(
    /3deployed, desired.*release=c.*2superseded.*release=b.*1rolled-back.*release=a/s,
  );
  await press(page, 'Roll back to version 1');
  await press(page, 'Apply to 2 hosts');
  await runEndsAs(page, 'changed');
  await expectRelease('a');
  expect(await history()).toMatch(/^1 +deployed, desired/m);
});
