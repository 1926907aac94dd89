import { diagnostic, passWithWarning, type RawAnswers, type Warning } from '@rolecall/roles';
import { MAX_LISTED } from './host/limits.ts';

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
