import type { Change, RunRow } from '@rolecall/protocol';
import type { Browser, Locator, Page } from 'playwright-core';
import { launch, signedIn } from './chromium.ts';
import { LiveFleet } from './live-fleet.ts';

const HOSTS = ['db-1', 'db-2', 'db-3'];
const GUARD = '/usr/local/sbin/rolecall-guard-store';

/** Version 2 changes a setting and the start guard, and drops a file. */
const siteAt = (version: number): string => `import { defineRole, defineSite, file, service, z } from '@rolecall/roles';
const store = defineRole({
  name: 'store',
  params: z.object({}),
  cluster: { maxUnavailable: 1 },
  decide: () => ({ planSummary: { first: 'new cluster of 3; db-1 is the primary' } }),
  resources: () => [
    file('${GUARD}', { content: 'guard ${version}' }),
    file('/usr/local/sbin/rolecall-data-store', { content: 'data ${version}' }),
    file('/etc/store.conf', { content: 'workers = ${version}' }),
    ${version === 1 ? "file('/etc/store.old', { content: 'old' })," : ''}
    service('store', { running: true, enabled: ${version > 1} }),
  ],
});
export default defineSite({
  name: 'shop',
  hosts: { 'db-1': {}, 'db-2': {}, 'db-3': {} },
  use: () => void store.on(['db-1', 'db-2', 'db-3'], {}),
});`;

/** Simulated hosts do not report why a service changes. */
const asRestart = (change: Change): Change =>
  change.kind === 'service' && change.action === 'update'
    ? { ...change, differences: [{ how: 'value', property: 'owed', from: ['restart: file:/etc/store.conf'], to: [] }] }
    : change;

let fleet: LiveFleet;
let browser: Browser;
beforeAll(async () => {
  [fleet, browser] = await Promise.all([LiveFleet.open(HOSTS), launch()]);
  for (const { agent } of HOSTS.map((host) => fleet.host(host))) {
    const compare = agent.compare.bind(agent);
    agent.compare = (catalog) => compare(catalog).map(asRestart);
  }
});
afterAll(async () => {
  await browser?.close();
  await fleet?.close();
});

const plan = async (version: number): Promise<string> =>
  JSON.parse((await fleet.run('plan', fleet.site(siteAt(version)), '--json')).stdout).run;

async function open(path: string, token = fleet.live.operator): Promise<Page> {
  const { page } = await signedIn(browser, fleet.live, { path, token });
  await page.getByRole('list', { name: 'Services' }).waitFor();
  return page;
}

const textOf = (page: Page, list: string): Promise<string | null> =>
  page.getByRole('list', { name: list }).textContent();

async function expectTopDown(...parts: readonly Locator[]): Promise<void> {
  const tops = await Promise.all(parts.map(async (part) => (await part.boundingBox())?.y ?? Number.NaN));
  expect(tops).toEqual(tops.filter(Number.isFinite).toSorted((a, b) => a - b));
}

test("shows the role's sentence only to those who may read files, and expands a fold", async () => {
  const run = await plan(1);
  const viewer = { name: 'eve', access: 'view', ttlMs: null };
  const { token } = await fleet.live.call<{ token: string }>('tokens.create', viewer);
  for (const path of [`/plans/${run}`, `/runs/${run}`]) {
    const [page, other] = [await open(path), await open(path, token)];
    expect(await textOf(page, 'Services')).toBe('store: new cluster of 3; db-1 is the primary');
    expect(await textOf(other, 'Services')).not.toContain('primary');
    await page.getByText('Nothing is restarted or removed.').waitFor();
    expect(await page.getByText(GUARD).count()).toBe(0);
    await page.getByText('start guard', { exact: true }).click();
    await page.getByText(GUARD).waitFor();
    await Promise.all([page.context().close(), other.context().close()]);
  }
});

test('the review page shows the summary and the risks before its button', async () => {
  expect(await fleet.run('apply', fleet.site(siteAt(1)), '-y')).toMatchObject({ code: 0 });
  const page = await open(`/plans/${await plan(2)}`);
  expect(await textOf(page, 'Services')).toMatch(/restarts store on 3 hosts, one at a time \(db-1, then db-2/);
  expect(await textOf(page, 'Risks')).toMatch(/Removes: file \/etc\/store.old.*Restarts: store on db-\[1-3\]/s);
  expect(await page.getByText('Stops or restarts').count()).toBe(0);
  await expectTopDown(
    page.getByRole('list', { name: 'Services' }),
    page.getByRole('list', { name: 'Risks' }),
    page.getByRole('button', { name: 'Apply to 3 hosts' }),
  );
  expect(await page.locator('.change:not(.fold) > summary b').allInnerTexts()).toEqual([
    '/etc/store.conf',
    'store',
    '/etc/store.old',
  ]);
  await page.context().close();
});

test('a failed apply starts with the summary, the failure and the changes, and does not fold what failed', async () => {
  fleet.host('db-2').agent.behaviour.interrupt = () => ({ after: 0, outcome: 'failed' });
  expect((await fleet.run('apply', fleet.site(siteAt(2)), '-y')).code).not.toBe(0);
  const [row] = await fleet.live.call<RunRow[]>('runs.list', { limit: 1, mode: 'apply' });
  const page = await open(`/runs/${row?.run}`);
  const changes = page.getByRole('region', { name: 'What changed' });
  await expectTopDown(
    page.getByRole('region', { name: 'What was planned' }),
    page.getByRole('region', { name: 'Failures' }),
    changes,
    page.getByLabel('Moment'),
    page.getByRole('region', { name: 'Instances' }),
    page.getByRole('region', { name: 'Dependencies' }),
  );
  expect(await changes.locator('summary', { hasText: GUARD }).textContent()).toMatch(/failed\s*store on db-2/);
  expect(await page.locator('main').textContent()).not.toMatch(/(?<!\d)0 (finding|note|issue)/);
  await page.context().close();
});
