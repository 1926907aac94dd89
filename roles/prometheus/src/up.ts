import { diagnostic, passWithWarning, type RawAnswers, type Warning } from '@rolecall/roles';
import { targetUrlsOf } from './config.ts';
import type { Web } from './flags.ts';
import { DIRECT_TIMEOUT_MS, MAX_LISTED } from './host/limits.ts';
import type { Params } from './params.ts';

/** Each attempt of the probe requests all of these targets at once. */
const MAX_DIRECT = 50;
/** The keys of `global` that do not affect whether a scrape succeeds. Others set timeouts, limits and formats. */
const NEUTRAL_GLOBALS = ['evaluation_interval', 'external_labels', 'query_log_file'];

/**
 * Returns all targets as JOB=URL if a plain request can replace their first scrape, and otherwise none. The site's
 * own jobs may use TLS, credentials, relabeling or discovery.
 */
export function directTargets(params: Params, web: Web): readonly string[] {
  const { jobs, settings, interval } = params;
  const hasOwnJobs = jobs.length > 0 || 'scrape_config_files' in settings;
  const hasOwnRules = Object.keys(settings.global ?? {}).some((name) => !NEUTRAL_GLOBALS.includes(name));
  // A scrape times out after one interval at the latest.
  if (hasOwnJobs || hasOwnRules || interval < DIRECT_TIMEOUT_MS) return [];
  const targets = targetUrlsOf(params, web);
  return targets.length > MAX_DIRECT ? [] : targets;
}

/**
 * Checks that at least `targets` targets have been scraped. A target that is down only causes a warning, because
 * detecting that is Prometheus's job.
 */
export function checkTargetsScraped(
  { exitCode, stdout, stderr }: RawAnswers['command'],
  targets: number,
): true | string | Warning {
  if (exitCode !== 0) return `its targets could not be listed: ${stderr.trim().slice(0, 300)}`;
  if (stdout.startsWith('former')) return 'it has not reloaded its configuration yet';
  const tried = Number(/^tried (\d+)$/m.exec(stdout)?.[1] ?? 0);
  if (tried < targets) return `${tried} of ${targets} targets have been scraped`;
  const down = Array.from(stdout.matchAll(/^down (.+)$/gm), ([, target = '']) => target);
  if (down.length === 0) return true;
  const more = down.length === MAX_LISTED ? ' and possibly more' : '';
  return passWithWarning(diagnostic('scrape_target_down', `could not scrape ${down.sort().join(', ')}${more}`));
}
