import type { RunId, RunRow, StoredEvent } from '@rolecall/protocol';
import type { Browser, Page } from 'playwright-core';
import { eventsOf } from '../../packages/controller/src/store/runs/runs.ts';
import { eventText } from '../../packages/web/src/pages/run/event-text.ts';
import { launch, signedIn } from './chromium.ts';
import { FlakyProxy } from './flaky-proxy.ts';
import { LiveFleet, type Ran } from './live-fleet.ts';

/** A cluster whose members are updated one at a time, and a service that depends on it. */
const SHOP = `import { defineRole, defineSite, file, service, z } from '@rolecall/roles';
const store = defineRole({
  name: 'store',
  params: z.object({}),
  cluster: { maxUnavailable: 1 },
  resources: () => [service('store', { running: true })],
  outputs: ({ host }) => ({ address: host.address }),
});
const web = defineRole({
  name: 'web',
  params: z.object({ stores: z.array(z.object({ address: z.string() })) }),
  resources: ({ params }) => [file('/etc/web', { content: params.stores.map(({ address }) => address).join() })],
});
export default defineSite({
  name: 'shop',
  hosts: { 'db-1': {}, 'db-2': {}, 'db-3': {}, 'web-1': {} },
  use: () => void web.on(['web-1'], { stores: store.on(['db-1', 'db-2', 'db-3'], {}).outputs }),
});`;
const STORES = ['db-1', 'db-2', 'db-3'];

let fleet: LiveFleet;
let browser: Browser;
let site: string;
beforeAll(async () => {
  [fleet, browser] = await Promise.all([LiveFleet.open([...STORES, 'web-1']), launch()]);
  site = fleet.site(SHOP);
});
afterAll(async () => {
  await browser?.close();
  await fleet?.close();
});

/** Starts an apply that changes every member of the cluster. */
async function startApply(): Promise<{ readonly run: RunId; readonly ended: Promise<Ran> }> {
  for (const host of STORES) fleet.host(host).agent.alter('service:store');
  fleet.host('web-1').agent.alter('file:/etc/web');
  const before = await applies();
  const ended = fleet.run('apply', site, '-y');
  for (;;) {
    const run = (await applies()).find((id) => !before.includes(id));
    if (run !== undefined) return { run, ended };
    await new Promise((resolve) => setTimeout(resolve, 100));
  }
}

const applies = async (): Promise<readonly RunId[]> => {
  const rows = await fleet.live.call<RunRow[]>('runs.list', { limit: 100, mode: 'apply' });
  return rows.map(({ run }) => run);
};

const storedIn = async (run: RunId): Promise<readonly StoredEvent[]> =>
  fleet.live.inStore(async (database) => eventsOf(database, run));

/** Opens a run by following its link on the home page. */
async function openFromStart(run: RunId): Promise<Page> {
  const { page } = await signedIn(browser, fleet.live);
  await page.locator(`main a[href="/runs/${run}"]`).first().click();
  return page;
}

const rowOf = (page: Page, name: string) => page.getByRole('row').filter({ hasText: name });

test('explains why an instance is waiting, down to the offline host', async () => {
  const release = fleet.host('db-2').agent.hold();
  const { run, ended } = await startApply();
  const page = await openFromStart(run);
  await rowOf(page, 'web@web-1').getByText('is waiting for store@db-2, which has been working').waitFor();
  fleet.host('db-2').cut();
  const whole = /is waiting for store@db-2, which is waiting for host db-2, which has been offline for \d+ s/;
  await rowOf(page, 'web@web-1').getByText(whole).waitFor();
  await fleet.host('db-2').link();
  release();
  expect((await ended).code).toBe(0);
  await page.context().close();
});

test('shows a rolling update member by member, without layout shifts', async () => {
  const releases = STORES.map((host) => fleet.host(host).agent.hold());
  const { run, ended } = await startApply();
  const page = await openFromStart(run);
  const box = page.getByRole('region', { name: /^store/ });
  const bounds = [];
  for (const [i, host] of STORES.entries()) {
    await box.getByRole('link', { name: `${host}: working` }).waitFor();
    for (const later of STORES.slice(i + 1)) await box.getByRole('link', { name: `${later}: waiting` }).waitFor();
    bounds.push(await box.boundingBox());
    releases[i]?.();
  }
  await page.getByText('4 of 4 instances').waitFor();
  await box.getByRole('link', { name: 'db-3: changed' }).waitFor();
  expect(new Set(bounds.map((rect) => `${rect?.width} ${rect?.height} ${rect?.x}`)).size).toBe(1);
  expect((await ended).code).toBe(0);
  await page.context().close();
});

test('shows the last lines of a failed step and searches its full output', async () => {
  const { agent } = fleet.host('db-1');
  const release = agent.hold();
  const lastLines = ['reading /var/lib/store', 'error: no space left on device'];
  agent.behaviour.fault = () => ({
    code: 'command_failed',
    message: 'store did not start',
    command: 'systemctl start store',
    lastLines,
  });
  const { run, ended } = await startApply();
  const text = Array.from({ length: 900 }, (_, i) => `\u001b[32mchecked\u001b[0m segment ${i}\n`).join('');
  fleet.host('db-1').print(`${run}/store@db-1/converge/1#1`, `${text}<b>error</b>: no space left on device\n`);
  release();
  await ended;
  const page = await openFromStart(run);
  await page.getByRole('alert').getByText('error: no space left on device').first().waitFor();
  await page.getByRole('link', { name: 'store@db-1' }).first().click();
  const output = page.locator('.output');
  await output.getByText('901 lines').waitFor();
  expect(await output.locator('pre > div').count()).toBeLessThanOrEqual(500);
  await output.getByLabel('Search the output').fill('segment 77');
  await output.getByText('checked segment 777', { exact: true }).waitFor();
  await output.getByLabel('Search the output').fill('<b>');
  await output.getByText('<b>error</b>: no space left on device', { exact: true }).waitFor();
  agent.behaviour.fault = () => undefined;
  await page.context().close();
});

test('shows a run at any point in time, with a URL that survives a reload', async () => {
  const release = fleet.host('db-2').agent.hold();
  const { run, ended } = await startApply();
  const page = await openFromStart(run);
  await rowOf(page, 'store@db-3').getByText('is waiting for store@db-2').waitFor();
  release();
  await ended;
  await page.getByText('4 of 4 instances').waitFor();
  const seq =
    (await storedIn(run)).find(({ body }) => body.event === 'assigned' && body.instance === 'store@db-2')?.seq ?? 0;
  const moment = page.getByLabel('Moment');
  await moment.fill(String(seq - 1));
  await moment.press('ArrowRight');
  await page.waitForURL(`**/runs/${run}?at=${seq}`);
  for (const again of [false, true]) {
    if (again) await page.reload();
    await page.getByText(`Event ${seq} of`).waitFor();
    await rowOf(page, 'web@web-1').getByText('is waiting for store@db-2, which has been working').waitFor();
  }
  await page.getByRole('button', { name: 'Jump to latest' }).click();
  await page.getByText('4 of 4 instances').waitFor();
  await page.context().close();
});

test('asks for confirmation before cancelling, and hides the button from viewers', async () => {
  const release = fleet.host('db-1').agent.hold();
  const { run, ended } = await startApply();
  const viewer = { name: 'eve', access: 'view', ttlMs: null };
  const { token } = await fleet.live.call<{ token: string }>('tokens.create', viewer);
  const { page: other } = await signedIn(browser, fleet.live, { token, path: `/runs/${run}` });
  await other.getByText('of 4 instances').waitFor();
  expect(await other.getByRole('button', { name: 'Cancel the run' }).count()).toBe(0);
  await other.context().close();
  const page = await openFromStart(run);
  await page.getByRole('button', { name: 'Cancel the run' }).click();
  const dialog = page.getByRole('dialog', { name: 'Cancel the run' });
  await dialog.getByText('No new work will start.').waitFor();
  await dialog.getByRole('button', { name: 'Cancel the run' }).click();
  await page.getByText('being cancelled').waitFor();
  release();
  await ended;
  await rowOf(page, 'web@web-1').getByText('cancelled').waitFor();
  await page.context().close();
});

test('filters the list of runs by URL parameters', async () => {
  await fleet.run('plan', site);
  const { page } = await signedIn(browser, fleet.live, { path: '/runs?mode=plan&site=shop' });
  const rows = page.getByRole('row').filter({ has: page.getByRole('link') });
  await rows.first().waitFor();
  expect(await rows.filter({ hasText: 'apply' }).count()).toBe(0);
  await page.getByLabel('mode').selectOption('Without plans');
  await page.waitForURL('**/runs?site=shop');
  await rows.filter({ hasText: 'apply' }).first().waitFor();
  expect(await rows.filter({ hasText: 'plan' }).count()).toBe(0);
  await page.getByLabel('kind').selectOption('plan');
  await rows.filter({ hasText: 'plan' }).first().waitFor();
  await page.getByLabel('Site').fill('search');
  // The text must outlast a poll.
  await page.waitForTimeout(2_500);
  await page.getByLabel('Site').press('Enter');
  await page.getByText('No matching runs.').waitFor();
  await page.context().close();
});

test('neither misses nor repeats events when the connection drops during a rolling run', async () => {
  const proxy = await FlakyProxy.open(fleet.live.port);
  const [first, second, third] = STORES.map((host) => fleet.host(host).agent.hold());
  const { run, ended } = await startApply();
  const { page } = await signedIn(browser, fleet.live, { url: proxy.url, path: `/runs/${run}?instance=store%40db-1` });
  const lines = ['before\n', 'meanwhile\n', 'afterwards\n'];
  const print = (i: number): void => {
    const offset = lines.slice(0, i).join('').length;
    fleet.host('db-1').print(`${run}/store@db-1/converge/1#1`, lines[i] ?? '', offset);
  };
  print(0);
  await page.locator('.output').getByText('before').waitFor();
  proxy.cut();
  await page.getByText('Disconnected: data is').waitFor();
  print(1);
  first?.();
  await new Promise((resolve) => setTimeout(resolve, 30_000));
  second?.();
  await new Promise((resolve) => setTimeout(resolve, 30_000));
  proxy.mend();
  await page.getByText('Live').waitFor();
  await rowOf(page, 'store@db-3').locator('.state', { hasText: 'working' }).waitFor();
  print(2);
  third?.();
  await ended;
  await page.getByText('4 of 4 instances').waitFor();
  expect(await page.locator('.output pre > div').allTextContents()).toEqual(lines.map((line) => line.trim()));
  expect(await eventTextsOn(page)).toEqual((await storedIn(run)).map(eventText));
  await page.context().close();
  proxy.close();
});

/** Returns the page's description of each event, in order. */
async function eventTextsOn(page: Page): Promise<readonly string[]> {
  const moment = page.getByLabel('Moment');
  const last = Number(await moment.getAttribute('max'));
  const texts: string[] = [];
  for (let seq = 1; seq <= last; seq++) {
    await moment.fill(String(seq));
    await page.getByText(seq === last ? 'Latest' : `Event ${seq} of ${last}`).waitFor();
    texts.push((await moment.getAttribute('aria-valuetext'))?.replace(/^.*? in: /, '') ?? '');
  }
  return texts;
}
