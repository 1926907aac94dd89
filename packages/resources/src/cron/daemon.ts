import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import { showUnits } from '../host/systemctl.ts';

/** The units of Debian's cron, systemd-cron and cronie. */
const UNITS = ['cron.service', 'cron.target', 'cronie.service', 'crond.service'];

const isUp = (activeState = ''): boolean => ['active', 'activating', 'reloading'].includes(activeState);

/** Returns a warning if the cron daemon is not running, or will not be after a reboot. */
export async function findDaemonProblem(host: Host): Promise<DiagnosticText | undefined> {
  // One at a time, because systemd searches all of its directories for a unit that does not exist.
  for (const name of UNITS) {
    const unit = (await showUnits(host, [name], ['LoadState', 'ActiveState', 'UnitFileState'])).get(name);
    // A simulated host has no systemd and reports no unit at all.
    if (unit === undefined) return undefined;
    if (unit.get('LoadState') === 'not-found') continue;
    const isMasked = unit.get('LoadState') === 'masked';
    // The daemon may have been masked in favour of another one.
    if (isMasked && (await isAnotherUp(host))) return undefined;
    const fix = `declare service('${name}', { enabled: true, running: true${isMasked ? ', masked: false' : ''} })`;
    if (!isUp(unit.get('ActiveState')))
      return diagnostic('job_never_runs', `${name} is not running, so this job does not run`, fix);
    const startsAtBoot = !isMasked && !['disabled', 'enabled-runtime'].includes(unit.get('UnitFileState') ?? '');
    return startsAtBoot
      ? undefined
      : diagnostic('job_never_runs', `${name} is not enabled, so this job stops running at the next boot`, fix);
  }
  return diagnostic(
    'check_skipped',
    `could not check whether a cron daemon is running: none of ${UNITS.join(', ')} exists`,
  );
}

async function isAnotherUp(host: Host): Promise<boolean> {
  const units = [...(await showUnits(host, UNITS, ['LoadState', 'ActiveState'])).values()];
  return units.some((unit) => unit.get('LoadState') === 'loaded' && isUp(unit.get('ActiveState')));
}
