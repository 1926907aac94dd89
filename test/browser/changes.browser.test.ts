import { readFileSync } from 'node:fs';
import type { Finding } from '@rolecall/protocol/problems/finding';
import type { Browser, Page } from 'playwright-core';
import { until } from '../fleet/harness/fleet.ts';
import { launch, signedIn } from './chromium.ts';
import { LiveFleet } from './live-fleet.ts';

const HOSTS = ['db-1', 'db-2', 'db-3', 'web-1'];
/** Names and contents that a browser, terminal or spreadsheet might interpret. */
const HOSTILE = {
  formula: '=HYPERLINK("https://x")',
  markup: '/etc/<img src=x onerror=alert(1)>',
  escape: 'a\u001b]0;owned\u0007\u009bb',
};

let fleet: LiveFleet;
let browser: Browser;
let page: Page;

const site = (port: number): string =>
  fleet.site(`import { command, defineRole, defineSite, file, z } from '@rolecall/roles';
const app = defineRole({ name: 'app', params: z.object({ port: z.number() }),
  resources: ({ params }) => [file('/etc/app.conf', { content: 'port = ' + params.port + '\\n' })] });
const rude = defineRole({ name: 'rude', params: z.object({}), resources: () => [
  file(${JSON.stringify(HOSTILE.markup)}, { content: ${JSON.stringify(`<script>alert(2)</script>${HOSTILE.escape}\n=1+1\n`)} }),
  command(${JSON.stringify(HOSTILE.formula)}, { argv: ['true'] })] });
export default defineSite({ name: 'shop', hosts: ${JSON.stringify(Object.fromEntries(HOSTS.map((host) => [host, {}])))},
  use: () => { app.on(['db-1', 'db-2', 'db-3'], { port: ${port} }); rude.on(['web-1'], {}); } });`);

async function apply(port: number): Promise<void> {
  const { code, stdout, stderr } = await fleet.run('apply', site(port), '-y');
  if (code !== 0) throw new Error(`the apply ended with ${code}: ${stdout}${stderr}`);
}

beforeAll(async () => {
  [fleet, browser] = await Promise.all([LiveFleet.open(HOSTS), launch()]);
  await apply(80);
  fleet.host('db-2').agent.alter('file:/etc/app.conf');
  await apply(80);
  await apply(90);
}, 240_000);
afterAll(async () => {
  await browser?.close();
  await fleet?.close();
});
beforeEach(async () => {
  ({ page } = await signedIn(browser, fleet.live));
  page.setDefaultTimeout(60_000);
});
afterEach(() => page.context().close());

const rowOf = (key: string) => page.locator('summary', { hasText: key });

test('shows what changed since yesterday, and why', async () => {
  await page.getByRole('link', { name: 'Changes since yesterday' }).click();
  const row = rowOf('/etc/app.conf').first();
  await row.getByText('on 3 hosts').waitFor();
  await row.click();
  const change = page.locator('details[open]');
  await change.getByText('+port = 90').waitFor();
  await change.getByText('The site shop had changed').waitFor();
  await change.getByRole('link', { name: 'db-3' }).waitFor();
  const run = (await change.getByRole('link', { name: 'View run' }).getAttribute('href')) ?? '';
  const [latest] = await fleet.live.call<{ run: string }[]>('runs.list', { limit: 1 });
  expect(run).toBe(`/runs/${latest?.run}`);
});

test('shows manual changes that were reverted', async () => {
  await page.getByRole('link', { name: 'Drift corrections' }).click();
  await rowOf('/etc/app.conf').getByText('on db-2').waitFor();
  expect(await page.locator('summary').count()).toBe(1);
  await page.getByRole('heading', { name: 'Drift corrections', level: 3 }).waitFor();
  expect(new URL(page.url()).search).toBe('?since=week&only=corrections');
});

test('escapes names and contents on the page and in exports, and exports only the filtered rows', async () => {
  const dialogs: string[] = [];
  page.on('dialog', (dialog) => {
    dialogs.push(dialog.message());
    dialog.dismiss().catch(() => {});
  });
  await page.getByRole('link', { name: 'Changes', exact: true }).click();
  await page.getByLabel('Host', { exact: true }).fill('web-1');
  await page.getByLabel('Host', { exact: true }).press('Enter');
  const row = rowOf(HOSTILE.markup).first();
  await row.click();
  await page.getByText('+<script>alert(2)</script>a\\x1b]0;owned\\x07\\x9bb').waitFor();
  expect(await page.locator('main img, main script').count()).toBe(0);
  const exported = async (format: string): Promise<string> => {
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: `Export ${format}` }).click();
    return readFileSync(await (await download).path(), 'utf8');
  };
  const [csv, json] = [await exported('CSV'), await exported('JSON')];
  for (const text of [csv, json]) expect(text).not.toMatch(/[^\P{Cc}\t\r\n]/u);
  expect(csv).toContain(`"'=HYPERLINK(""https://x"")"`);
  for (const [cell] of csv.matchAll(/"(?:[^"]|"")*"|[^",\r\n]+/g)) expect(cell).not.toMatch(/^"?[=+@\t\r]/);
  const { changes } = JSON.parse(json) as { changes: { change: { key: string }; hosts: { host: string }[] }[] };
  expect(new Set(changes.flatMap(({ hosts }) => hosts.map(({ host }) => host)))).toEqual(new Set(['web-1']));
  expect(changes.map(({ change }) => change.key)).toEqual(expect.arrayContaining([HOSTILE.markup, HOSTILE.formula]));
  expect(dialogs).toEqual([]);
});

test('announces newer changes without moving the open entry', async () => {
  await page.getByRole('link', { name: 'Changes', exact: true }).click();
  const first = rowOf('').first();
  await first.click();
  await page.locator('details[open]').getByText('View run').waitFor();
  const before = await page.locator('details[open]').textContent();
  await apply(91);
  const newer = page.getByRole('button', { name: /newer change/ });
  await newer.waitFor();
  expect(await page.locator('details').first().textContent()).toBe(before);
  await newer.click();
  await rowOf('/etc/app.conf').first().click();
  await page.getByText('+port = 91').waitFor();
}, 180_000);

test('the home page lists the same problems as doctor', async () => {
  const { agent } = fleet.host('db-1');
  const { answer } = agent.behaviour;
  const down = { is: 'value', value: { active: 'inactive', enabled: 'enabled' } } as const;
  agent.behaviour.answer = (ask) => (ask.ask === 'unit' ? down : answer(ask));
  agent.sideEffects = { stopped: [{ name: 'cron.service' }], omitted: 0, unchecked: [] };
  expect((await fleet.run('apply', site(93), '-y')).stdout).toContain('stopped cron.service');
  agent.sideEffects = undefined;
  await apply(93);
  fleet.host('web-1').cut();
  await page.getByRole('region', { name: 'Warnings' }).waitFor();

  const withoutAges = (texts: readonly string[]) => texts.map((text) => text.replace(/\(\d+ (s|min)\)/, '(AGE)'));
  const shown = async (name: string) =>
    withoutAges(await page.getByRole('region', { name }).getByRole('listitem').allTextContents());
  const listed = (all: readonly Finding[]) => withoutAges(all.map(({ what, todo }) => what + todo));
  const { findings, warnings } = JSON.parse((await fleet.run('doctor', '--json')).stdout);
  expect(listed([...findings, ...warnings])).toEqual([
    expect.stringContaining('stopped cron.service on db-1, and it is still down'),
    expect.stringContaining('the controller has never been backed up'),
    expect.stringContaining('offline: web-1'),
  ]);
  await until('the page has polled since the last apply', async () => {
    expect([await shown('Problems'), await shown('Warnings')]).toEqual([listed(findings), listed(warnings)]);
    return true;
  });

  await fleet.host('web-1').link();
  agent.behaviour.answer = (ask) => (ask.ask === 'unit' ? { is: 'absent', reason: 'not found' } : answer(ask));
}, 180_000);

test('the home page summarizes a healthy fleet, and lists offline hosts and active runs', async () => {
  await fleet.live.call('data.confirm', {});
  await page.reload();
  await page
    .getByText('No runs are in progress, and nothing needs your attention. All 4 hosts are connected.')
    .waitFor();
  fleet.host('web-1').cut();
  await page.getByRole('region', { name: 'Warnings' }).getByRole('link', { name: 'web-1' }).waitFor();
  expect(await page.getByText('nothing needs your attention').count()).toBe(0);
  await fleet.host('web-1').link();
  const release = fleet.host('db-1').agent.hold();
  const applied = apply(92);
  await page.getByRole('region', { name: 'Running' }).getByText('3 of 4').waitFor();
  release();
  await applied;
  await page.getByText('No runs are in progress, and nothing needs your attention.').waitFor();
}, 180_000);
