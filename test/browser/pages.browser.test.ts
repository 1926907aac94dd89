import axe from 'axe-core';
import type { Browser, Page } from 'playwright-core';
import { until } from '../fleet/harness/fleet.ts';
import { launch, loaded, signedIn } from './chromium.ts';
import type { LiveFleet } from './live-fleet.ts';
import { call, openSampleFleet } from './sample-fleet.ts';
import { samplePages } from './sample-history.ts';

let fleet: LiveFleet;
let browser: Browser;
let page: Page;
let pages: Readonly<Record<string, string>>;

beforeAll(async () => {
  [fleet, browser] = await Promise.all([
    openSampleFleet({ web: 4, api: 1, worker: 1, db: 1, cache: 1, spare: 1 }),
    launch(),
  ]);
  pages = await samplePages(fleet);
  ({ page } = await signedIn(browser, fleet.live));
}, 600_000);
afterAll(() => Promise.all([browser?.close(), fleet?.close()]));

async function open(path: string): Promise<void> {
  await page.goto(`${fleet.live.url}${path}`);
  await loaded(page);
}

async function listedHosts(): Promise<string[]> {
  const links = page.locator('table.hosts [data-row]');
  await links.first().waitFor();
  return links.allInnerTexts();
}

test.each([
  ['1 Failed', ['web-2']],
  ['1 Drifted', ['api-1']],
  ['1 Offline', ['worker-1']],
  ['1 No roles', ['spare-1']],
  ['web 4', ['web-1', 'web-2', 'web-3', 'web-4']],
  ['Hosts with security updates 2', ['spare-1', 'web-2']],
  ['Hosts that need a reboot 1', ['web-1']],
])('the number "%s" links to its hosts', async (name, hosts) => {
  await open('/?by=label.tier');
  await page.getByRole('link', { name, exact: true }).first().click();
  expect(await listedHosts()).toEqual(hosts);
});

test('a cell of the map opens its host', async () => {
  await open('/?by=');
  await page.getByRole('img', { name: 'One cell for each host' }).click({ position: { x: 4, y: 4 } });
  await page.getByRole('heading', { name: 'System' }).waitFor();
  expect(await page.locator('h1').textContent()).toBe('web-2');
});

test('keeps hosts that have not reported a fact apart from those without a label', async () => {
  const titles = async (by: string) => (await call(fleet, 'hosts.map', { by })).map(({ title }) => title);
  expect([await titles('cloud.region'), await titles('label.rack')]).toEqual([['(unknown)'], ['(none)']]);
});

test('counts applies and backups', async () => {
  const { periods } = await call(fleet, 'runs.activity', { times: [0, 1, 2 ** 50] });
  const { changes } = await call(fleet, 'changes.list', { most: 200 });
  expect(periods).toEqual([
    { applies: 0, failed: 0, changes: 0 },
    { applies: 4, failed: 1, changes: changes.length },
  ]);
  expect(await call(fleet, 'runs.backups', {})).toMatchObject([
    { site: 'shop', use: 'database', backup: { outcome: 'changed' }, drill: null },
  ]);
});

test('a CVE that no advisory mentions is unknown, not absent', async () => {
  await open('/vulnerabilities');
  await page.getByLabel('Search vulnerabilities').fill('cve-2099-9999');
  await page.keyboard.press('Enter');
  await page.getByText('no imported advisory mentions CVE-2099-9999').waitFor();
  expect(await page.getByText('No host is affected').count()).toBe(0);
});

test('a search for a CVE warns of packages that the advisories may not cover', async () => {
  fleet.host('web-1').reportSources({ shop: '1' }, ['shop']);
  const report = () => call(fleet, 'vulnerabilities.list', { where: '*', id: 'CVE-2099-0001' });
  await until('it is reported', async () => (await report()).warnings !== undefined);
  await open(`/hosts?where=${encodeURIComponent('cve.CVE-2099-0001 exists')}`);
  await expect(
    page
      .getByText(/^Warning: /)
      .first()
      .textContent(),
  ).resolves.toContain('outside its release: shop');
});

const problemsOnPage = (): Promise<string[]> =>
  page.evaluate(async () => {
    const { violations } = await (window as unknown as { axe: typeof axe }).axe.run({ resultTypes: ['violations'] });
    const serious = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical');
    return [
      ...serious.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`),
      ...(document.documentElement.scrollWidth > innerWidth ? ['scrolls sideways'] : []),
    ];
  });

test('no page has a serious accessibility violation, in light or in dark on a phone', async () => {
  const problems: string[] = [];
  page.on('pageerror', ({ message }) => problems.push(message));
  for (const [name, path] of Object.entries(pages)) {
    await open(path);
    await page.evaluate(axe.source);
    for (const [colorScheme, width] of [
      ['dark', 390],
      ['light', 1280],
    ] as const) {
      await page.emulateMedia({ colorScheme });
      await page.setViewportSize({ width, height: 800 });
      problems.push(...(await problemsOnPage()).map((problem) => `${name}, ${colorScheme}: ${problem}`));
    }
  }
  expect(problems).toEqual([]);
}, 900_000);
