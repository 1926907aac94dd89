import { type ProgramContext, ProgramError } from '@rolecall/roles/program';
import type { Get } from './client.ts';
import { MAX_LISTED } from './limits.ts';

interface Target {
  readonly labels: { readonly job: string; readonly instance: string };
  readonly health: 'up' | 'down' | 'unknown';
}

async function read(get: Get, path: string): Promise<string> {
  const { status, body } = await get(path);
  if (status !== 200) throw new ProgramError(`GET ${path} returned ${status}`);
  return body;
}

/** If the server is not ready, prints the progress of its WAL replay, which can be slow. */
export async function checkReady({ print }: ProgramContext, get: Get): Promise<boolean> {
  if ((await get('/-/ready')).status === 200) return true;
  print(await read(get, '/api/v1/status/walreplay'));
  return false;
}

/** Returns true if a URL is certain to be scraped successfully. */
export type TestTarget = (url: string) => Promise<boolean>;

const keyOf = ({ labels }: Target): string => `${labels.job} ${labels.instance}`;

/** Parses JOB=URL arguments into URLs by target. */
const urlsIn = (args: readonly string[]): ReadonlyMap<string, string> =>
  new Map(
    args.map((arg) => {
      const [, job, url = '', instance] = /^([^=]*)=(http:\/\/([^/]*).*)$/s.exec(arg) ?? [];
      return [`${job} ${instance}`, url];
    }),
  );

interface Expected {
  readonly configuredAtMs: number;
  /** All targets as JOB=URL, or none if they must not be tested directly. */
  readonly direct: readonly string[];
  readonly test: TestTarget;
}

/**
 * Prints `former` if the configuration is not loaded yet. Otherwise prints `down JOB INSTANCE` for targets that are
 * down, then `tried COUNT`. The metric `up` is not suitable, because it lingers after a target is removed.
 *
 * Prometheus takes up to 10 s to notice a target, and up to an interval more to scrape it. Until then, a target counts
 * as tried if it passes a direct test. Only Prometheus can declare it down.
 */
export async function printTargets(
  { print }: ProgramContext,
  get: Get,
  { configuredAtMs, direct, test }: Expected,
): Promise<void> {
  const metrics = await read(get, '/metrics');
  const loadedAt = /^prometheus_config_last_reload_success_timestamp_seconds (\S+)/m.exec(metrics)?.[1];
  const isLoaded = Number(loadedAt) * 1000 >= configuredAtMs;
  if (!isLoaded) return print('former');
  const active: readonly Target[] = JSON.parse(await read(get, '/api/v1/targets?state=active')).data.activeTargets;
  const urls = urlsIn(direct);
  // The targets of the previous configuration are still listed for some seconds after a reload.
  const current = urls.size === 0 ? active : active.filter((target) => urls.has(keyOf(target)));
  const scraped = current.filter(({ health }) => health === 'up' || health === 'down');
  const scrapedKeys = new Set(scraped.map(keyOf));
  const results = await Promise.all([...urls].flatMap(([key, url]) => (scrapedKeys.has(key) ? [] : [test(url)])));
  const down = scraped.filter(({ health }) => health === 'down');
  for (const target of down.slice(0, MAX_LISTED)) print(`down ${keyOf(target)}`);
  print(`tried ${scraped.length + results.filter(Boolean).length}`);
}
