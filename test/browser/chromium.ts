import { accessSync, constants } from 'node:fs';
import { delimiter, join } from 'node:path';
import { type Browser, type BrowserContext, chromium, type Page } from 'playwright-core';
import { netlinkBlocker } from './netlink-blocker.ts';
import { isSnap } from './snap.ts';

/** Executable names used by the Debian, Ubuntu and Google packages. */
const NAMES = ['chromium', 'chromium-browser', 'google-chrome'];

/**
 * Returns `ROLECALL_CHROMIUM`, the first Chromium on the PATH, or Playwright's own. A snap is passed over, because it
 * cannot read the tests' temporary files.
 */
export function findChromium(): string | undefined {
  if (process.env.ROLECALL_CHROMIUM !== undefined) return process.env.ROLECALL_CHROMIUM;
  const folders = (process.env.PATH ?? '').split(delimiter);
  const onPath = NAMES.flatMap((name) => folders.map((folder) => join(folder, name)));
  return [...onPath, chromium.executablePath()].find((path) => isExecutable(path) && !isSnap(path));
}

/** Launches Chromium without background network traffic, and unaware of changes to this machine's network. */
export const launch = (): Promise<Browser> =>
  chromium.launch({
    executablePath: findChromium() ?? 'chromium',
    env: { ...process.env, ...netlinkBlocker() },
    args: ['--disable-background-networking', '--disable-component-update', '--disable-sync', '--disable-quic'],
  });

/** The parts of a controller that are needed to open its web page. */
interface Served {
  readonly url: string;
  readonly operator: string;
  call<T>(verb: string, input: unknown, token?: string): Promise<T>;
}

/** Opens a new, signed-out browser context. Certificate errors are ignored because the controller uses its own CA. */
export async function openWindow(
  browser: Browser,
  options: Parameters<Browser['newContext']>[0] = {},
): Promise<BrowserContext> {
  const context = await browser.newContext({
    ignoreHTTPSErrors: true,
    viewport: { width: 1280, height: 800 },
    ...options,
  });
  // Allow for a busy machine.
  context.setDefaultTimeout(120_000);
  return context;
}

/** Opens a new browser context, signed in as the owner of `token`. */
export async function signedIn(
  browser: Browser,
  live: Served,
  {
    path = '/',
    token = live.operator,
    url = live.url,
    ...context
  }: { readonly path?: string; readonly token?: string; readonly url?: string } & Parameters<
    Browser['newContext']
  >[0] = {},
): Promise<{ readonly context: BrowserContext; readonly page: Page }> {
  const opened = await openWindow(browser, context);
  const page = await opened.newPage();
  const { ticket } = await live.call<{ ticket: string }>('web.ticket', {}, token);
  await page.goto(`${url}${path}#ticket=${ticket}`);
  await page.getByRole('navigation', { name: 'Pages' }).waitFor();
  return { context: opened, page };
}

/** Waits until no part of the page is still loading. */
export async function loaded(page: Page): Promise<void> {
  await page
    .locator('main:not(:has([aria-busy="true"]))')
    .filter({ hasNotText: /Loading|Comparing/ })
    .waitFor();
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
