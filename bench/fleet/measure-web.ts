import type { Browser } from 'playwright-core';
import { launch, openWindow } from '../../test/browser/chromium.ts';
import type { Fleet } from './fleet.ts';
import { type Metric, seconds } from './metrics-table.ts';
import { waitUntilIdle } from './open-fleet.ts';
import { writeSite } from './write-site.ts';

const RUNS = 3;

/** Opens a page with an empty cache. Returns the milliseconds until each element has appeared, and the bytes downloaded. */
async function load(
  browser: Browser,
  { controller, hosts }: Fleet,
  path: string,
  selectors: readonly string[],
): Promise<{ readonly times: readonly number[]; readonly bytes: number }> {
  await using context = await openWindow(browser);
  const page = await context.newPage();
  // The apply and the previous page leave work behind, which would count against this page.
  await waitUntilIdle(controller, hosts);
  const { ticket } = await controller.call('web.ticket', {});
  const started = performance.now();
  await page.goto(`https://127.0.0.1:${controller.port}${path}#ticket=${ticket}`, { waitUntil: 'commit' });
  const times: number[] = [];
  for (const selector of selectors) {
    await page.waitForFunction((wanted) => document.querySelector(wanted) !== null, selector);
    times.push(performance.now() - started);
  }
  const bytes = await page.evaluate(() =>
    performance
      .getEntries()
      .reduce((sum, entry) => sum + ((entry as { encodedBodySize?: number }).encodedBodySize ?? 0), 0),
  );
  return { times, bytes };
}

/** Measures the web console in Chromium, after an apply on all hosts. Reports medians. */
export async function measureWeb(fleet: Fleet): Promise<readonly Metric[]> {
  const applied = await fleet.controller.run(['apply', writeSite(fleet.folder, fleet.hosts), '--yes', '--json']);
  if (applied.code !== 0) throw new Error(`the apply failed: ${applied.said}`);
  const pages = {
    '/hosts': {
      'host list, first rows': 'table.hosts [data-row]',
      'host list, all rows': `[aria-rowcount="${fleet.hosts + 1}"]`,
    },
    [`/runs/${JSON.parse(applied.stdout).run}`]: {
      'run, state and results': 'main table',
      'run, all details': '.rewind',
    },
    '/': {
      'dashboard, counts and map': 'main:has(.now) .cells',
      'dashboard, all cards': 'main:not(:has([aria-busy="true"]))',
    },
  };
  await using browser = await launch();
  const metrics: Metric[] = [];
  for (const [path, stages] of Object.entries(pages)) {
    const loads = [];
    for (let run = 0; run < RUNS; run++) loads.push(await load(browser, fleet, path, Object.values(stages)));
    for (const [stage, name] of Object.keys(stages).entries()) {
      const sorted = loads.map(({ times }) => times[stage] ?? Number.NaN).sort((a, b) => a - b);
      metrics.push({ what: `web: ${name}`, measured: seconds(sorted[Math.floor(RUNS / 2)] ?? Number.NaN) });
    }
    if (path === '/')
      metrics.push({
        what: 'web: files of the first load, compressed',
        measured: `${Math.round((loads[0]?.bytes ?? 0) / 1_000)} kB`,
      });
  }
  return metrics;
}
