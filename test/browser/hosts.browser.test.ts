import { readFileSync } from 'node:fs';
import type { Ask } from '@rolecall/protocol';
import type { Browser, Page } from 'playwright-core';
import { LiveController } from '../../packages/controller/src/testing/live-controller.ts';
import { launch, signedIn } from './chromium.ts';
import { errorOf, press } from './controls.ts';
import { LiveFleet } from './live-fleet.ts';
import { addHosts } from './many-hosts.ts';

const SITE = `import { defineRole, defineSite, file, z } from '@rolecall/roles';
const conf = defineRole({
  name: 'conf',
  params: z.object({ text: z.string() }),
  resources: ({ params }) => [file('/etc/app.conf', { content: params.text })],
});
export default defineSite({
  name: 'shop',
  hosts: { 'db-1': {}, 'db-2': {} },
  use: () => void conf.on(['db-1', 'db-2'], { text: 'port = 80\\n' }),
});`;

let browser: Browser;
beforeAll(async () => {
  browser = await launch();
});
afterAll(() => browser?.close());

const names = (page: Page) => page.getByRole('table').locator('[data-row]').allTextContents();
const heading = (page: Page, name: string) => page.getByRole('columnheader', { name, exact: true });
const rowOf = (page: Page, name: string) =>
  page.getByRole('row').filter({ has: page.getByRole('link', { name, exact: true }) });

describe('a few hosts', () => {
  let fleet: LiveFleet;
  beforeAll(async () => {
    fleet = await LiveFleet.open(['db-1', 'db-2', 'web-1']);
  });
  afterAll(() => fleet?.close());

  test('finds hosts by package version', async () => {
    const { context, page } = await signedIn(browser, fleet.live);
    await page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: 'Hosts' }).click();
    await page.getByLabel('Search hosts').fill('package.openssl < 3.0.2');
    await page.getByText('2 hosts', { exact: true }).waitFor();
    expect(await names(page)).toEqual(['db-1', 'db-2']);
    expect(new URL(page.url()).searchParams.get('where')).toBe('package.openssl < 3.0.2');
    await context.close();
  });

  test('completes fact names by keyboard, and shows the mentioned facts to a limited token', async () => {
    const grants = [{ access: 'view', where: 'db-*' }];
    const { token } = await fleet.live.call<{ token: string }>('tokens.create', { name: 'dba', ttlMs: null, grants });
    const { context, page } = await signedIn(browser, fleet.live, { path: '/hosts', token });
    await rowOf(page, 'db-2').waitFor();
    await page.keyboard.type('/ = bookworm');
    await page.keyboard.press('Home');
    await page.keyboard.type('coden');
    await page.getByRole('option', { name: 'os.codename' }).waitFor();
    await page.keyboard.press('Escape');
    await page.getByRole('listbox').waitFor({ state: 'hidden' });
    for (const key of ['ArrowDown', 'Enter', 'Space']) await page.keyboard.press(key);
    expect(await page.getByLabel('Search hosts').inputValue()).toBe('os.codename  = bookworm');
    await heading(page, 'os.codename').waitFor();
    expect(await names(page)).toEqual(['db-2']);
    expect((await rowOf(page, 'db-2').getByRole('cell').allInnerTexts()).join()).toContain(
      'bookworm,connected,2,4 GiB,140 GiB',
    );
    await context.close();
  });

  test('remembers the chosen columns and puts them in the URL, but lets a link override them', async () => {
    const { context, page } = await signedIn(browser, fleet.live, { path: '/hosts' });
    await press(page, 'Columns');
    await page.getByLabel('Disk', { exact: true }).uncheck();
    await page.getByLabel('Add a fact').fill('kernel.rel');
    await page.getByRole('option', { name: 'kernel.release' }).click();
    await page.getByLabel('Add a fact').fill('mem.swop');
    await page.keyboard.press('Enter');
    expect(await errorOf(page, 'Add a fact')).toContain('Did you mean mem.swap?');
    const chosen = { select: 'kernel.release', hide: 'seen,certificate,disk' };
    const inUrl = () => Object.fromEntries(new URL(page.url()).searchParams);
    expect(inUrl()).toEqual(chosen);
    await page.goto(`${fleet.live.url}/hosts?select=os.id`);
    await heading(page, 'Disk').waitFor();
    expect(await heading(page, 'kernel.release').count()).toBe(0);
    await page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: 'Hosts' }).click();
    await page.waitForURL(/hide=/);
    expect(inUrl()).toEqual(chosen);
    await heading(page, 'kernel.release').waitFor();
    expect(await heading(page, 'Disk').count()).toBe(0);
    await page.goBack();
    await heading(page, 'os.id').waitFor();
    await context.close();
  });

  test("a host's page shows its history, applied roles and drift", async () => {
    const file = fleet.site(SITE);
    await fleet.run('apply', file, '-y');
    await fleet.run('run', 'db-1', '--', 'sh', '-c', 'uptime -p');
    fleet.host('db-1').agent.alter('file:/etc/app.conf');
    await fleet.run('plan', file);
    const { context, page } = await signedIn(browser, fleet.live);
    await page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: 'Hosts' }).click();
    await page.getByRole('link', { name: 'db-1', exact: true }).click();
    const applied = page.getByRole('region', { name: 'Applied roles' });
    await applied.getByRole('row', { name: /conf shop .* drifted since .* file \/etc\/app.conf/ }).waitFor();
    await page.getByRole('link', { name: 'Timeline' }).click();
    const timeline = page.getByRole('region', { name: 'Timeline' });
    await timeline.getByText("admin ran sh -c 'uptime -p'").waitFor();
    expect(JSON.stringify(await fleet.live.call('audit.list', { limit: 50 }))).toContain("db-1: sh -c 'uptime -p'");
    await timeline.getByText('admin applied shop').waitFor();
    await timeline.getByText('file /etc/app.conf').waitFor();
    await timeline.getByText(/^Connected/).waitFor();
    fleet.host('db-1').cut();
    await timeline.getByText('Disconnected').waitFor();
    await fleet.host('db-1').link();
    // The terminal has its own Content Security Policy, so opening it loads a new document.
    const loaded = page.waitForResponse((response) => response.url().endsWith('/terminal?host=db-1'));
    await page.getByRole('link', { name: 'Open a terminal' }).click();
    expect((await loaded).headers()['content-security-policy']).toContain("style-src 'self' 'unsafe-inline'");
    await context.close();
  });

  test('the list updates live when a host goes offline', async () => {
    const { context, page } = await signedIn(browser, fleet.live, { path: '/hosts' });
    await rowOf(page, 'db-2').getByText('connected').waitFor();
    fleet.host('db-2').cut();
    await rowOf(page, 'db-2').getByText('offline since').waitFor();
    await fleet.host('db-2').link();
    await rowOf(page, 'db-2').getByText('connected').waitFor();
    await context.close();
  });

  test('a live port query lists unreachable hosts separately from those without the port', async () => {
    const sockets = [
      {
        transport: 'tcp',
        address: '0.0.0.0',
        port: 5432,
        state: 'listening',
        peer: null,
        program: 'postgres',
        unit: '',
      },
    ];
    const respondWith = (has: boolean) => (ask: Ask) =>
      ask.ask === 'sockets'
        ? ({ is: 'value', value: { sockets: has ? sockets : [] } } as const)
        : ({ is: 'unknown', reason: 'another question' } as const);
    fleet.host('db-1').agent.behaviour.answer = respondWith(true);
    fleet.host('db-2').agent.behaviour.answer = respondWith(false);
    fleet.host('web-1').cut();
    const { context, page } = await signedIn(browser, fleet.live, { path: '/hosts' });
    await page.getByLabel('Port, name or path').fill('5432');
    await page.getByRole('button', { name: 'Query 3 hosts' }).click();
    await page.getByText('No response from web-1: it is offline').waitFor();
    await page.getByRole('button', { name: '1 no', exact: true }).waitFor();
    await page.getByRole('button', { name: '1 yes' }).click();
    expect(await names(page)).toEqual(['db-1']);
    await rowOf(page, 'db-1').getByText('yes: tcp 0.0.0.0 postgres').waitFor();
    await fleet.host('web-1').link();
    await context.close();
  });

  test('shows the error for an invalid expression', async () => {
    const { context, page } = await signedIn(browser, fleet.live, { path: '/hosts' });
    await page.getByLabel('Search hosts').fill('mem.totl > 3');
    await page.getByRole('alert').getByText('unknown fact "mem.totl"').waitFor();
    await page.getByText('did you mean mem.total?').waitFor();
    await context.close();
  });

  test('a CSV export contains exactly the displayed hosts and columns', async () => {
    const path = '/hosts?where=db-*&select=os.codename&sort=-name';
    const { context, page } = await signedIn(browser, fleet.live, { path });
    await page.getByText('2 hosts', { exact: true }).waitFor();
    const [file] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: 'CSV' }).click(),
    ]);
    const lines = readFileSync(await file.path(), 'utf8')
      .trim()
      .split('\r\n');
    expect(lines.map((line) => line.split(',').slice(0, 2))).toEqual([
      ['Name', 'os.codename'],
      ['db-2', 'bookworm'],
      ['db-1', 'trixie'],
    ]);
    await context.close();
  });

  test('finds a fact by value and shows its history', async () => {
    const { context, page } = await signedIn(browser, fleet.live, { path: '/hosts/web-1?tab=facts' });
    await page.getByLabel('Search facts').fill('bookworm');
    await page.getByRole('link', { name: 'History of os.codename' }).click();
    await page.getByRole('region', { name: 'History of os.codename' }).getByText('No changes').waitFor();
    await context.close();
  });
});

describe('10,000 hosts', () => {
  let live: LiveController;
  beforeAll(async () => {
    live = await LiveController.open();
    await addHosts(live, 10_000);
  });
  afterAll(() => live?.close());

  test('renders only the visible rows, including after scrolling and searching', async () => {
    const { context, page } = await signedIn(browser, live, { path: '/hosts' });
    await page.getByText('10,000 hosts', { exact: true }).waitFor();
    const table = page.getByRole('table');
    expect(await table.getAttribute('aria-rowcount')).toBe('10001');
    const rows = () => page.locator('tr[aria-rowindex]').count();
    expect(await rows()).toBeGreaterThan(10);
    expect(await rows()).toBeLessThan(80);
    await page.locator('.scroller').evaluate((scroller) => scroller.scrollTo(0, scroller.scrollHeight));
    await page.getByRole('link', { name: 'host-09999' }).waitFor();
    expect(await rowOf(page, 'host-09999').getAttribute('aria-rowindex')).toBe('10001');
    expect(await rows()).toBeLessThan(80);
    await page.getByLabel('Search hosts').fill('0042');
    await page.getByText('11 hosts', { exact: true }).waitFor();
    expect((await names(page))[0]).toBe('host-00042');
    expect(await rowOf(page, 'host-00042').getByRole('cell', { name: 'unknown', exact: true }).count()).toBe(3);
    await context.close();
  });

  test('j and k move through rows that are not rendered yet', async () => {
    const { context, page } = await signedIn(browser, live, { path: '/hosts' });
    await page.getByText('10,000 hosts', { exact: true }).waitFor();
    const focused = (at: number) =>
      page.locator('a:focus', { hasText: `host-${String(at).padStart(5, '0')}` }).waitFor();
    for (let at = 0; at < 45; at++) {
      await page.keyboard.press('j');
      await focused(at);
    }
    await page.keyboard.press('k');
    await focused(43);
    await context.close();
  });
});
