import { execFileSync } from 'node:child_process';
import type { CodeEntry } from '@rolecall/protocol/codes/entry';
import { ERRORS } from '@rolecall/protocol/codes/errors';
import type { Browser, Page } from 'playwright-core';
import { LiveController } from '../../packages/controller/src/testing/live-controller.ts';
import { launch, openWindow } from '../browser/chromium.ts';
import { ROOT } from '../runner/files.ts';
import { ensureChromium } from '../runner/parts.ts';

let live: LiveController;
let browser: Browser;
beforeAll(async () => {
  await ensureChromium();
  execFileSync(process.execPath, ['publish/manual/build.ts'], { cwd: ROOT });
  [live, browser] = await Promise.all([LiveController.open(), launch()]);
}, 1_800_000);
afterAll(async () => {
  await browser?.close();
  await live?.close();
});

let page: Page;
/** Script errors, policy violations, failed requests and requests to other servers. */
let problems: string[];
beforeEach(async () => {
  problems = [];
  page = await (await openWindow(browser)).newPage();
  page.on('pageerror', (error) => problems.push(error.message));
  page.on('console', (message) => message.type() === 'error' && problems.push(message.text()));
  page.on('request', (request) => request.url().startsWith(`${live.url}/manual`) || problems.push(request.url()));
});
afterEach(() => page.context().close());

const open = (path: string) => page.goto(`${live.url}${path}`, { waitUntil: 'networkidle' });

test('a visitor who is not signed in can navigate and search', async () => {
  await open('/manual');
  await page.getByRole('complementary').getByRole('link', { name: 'Tutorial' }).click();
  await page.waitForURL('**/manual/tutorial');
  await page.getByRole('button', { name: 'Search' }).click();
  await page.getByRole('searchbox').fill('conflicting package');
  await page
    .getByRole('option')
    .getByRole('link', { name: /Replace a conflicting package/ })
    .click();
  await page.getByRole('heading', { name: 'Install and remove packages' }).waitFor();
  expect(page.url()).toBe(`${live.url}/manual/how-to/sites/packages#replace-a-conflicting-package`);
  expect(problems).toEqual([]);
});

test.each([
  ['/manual/how-to/sites/files-variables-loops', '{{'],
  ['/manual/how-to/fleet/web', 'controller web'],
  ['/manual/roles/redis', 'maxMemory'],
  ['/manual/reference/kinds/kubernetes.object', 'kubeObject'],
  ['/manual/examples/three-tier/site-ts', 'defineSite'],
])('%s loads without errors', async (path, text) => {
  await open(path);
  expect(await page.getByRole('main').textContent()).toContain(text);
  expect(problems).toEqual([]);
});

test('the policy blocks inline scripts', async () => {
  await open('/manual/');
  await expect(page.addScriptTag({ content: 'document.title = "changed"' })).rejects.toThrow('Content Security Policy');
  expect(problems).toEqual([expect.stringContaining('Content Security Policy')]);
});

test('every section that an error links to is served', async () => {
  for (const target of new Set(Object.values<CodeEntry>(ERRORS).flatMap(({ manual }) => manual ?? []))) {
    const [path, anchor = 'app'] = target.split('#');
    const { status, text } = await live.ask('GET', `/manual/${path}`);
    expect([target, status, text.includes(` id="${anchor}"`)]).toEqual([target, 200, true]);
  }
});
