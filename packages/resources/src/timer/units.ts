import { execWords } from '../host/exec-line.ts';
import type { TimerParams } from './resource.ts';

/** Only root can access the locks, so that no user can block a job. */
const LOCKS = '/run/rolecall-mutex';
/** EX_TEMPFAIL: timed out waiting for the mutex. */
const BUSY = '75';

const seconds = (ms: number): string => String(Math.ceil(ms / 1000));

/**
 * With a mutex, takes the lock as root and then runs the program as its user. `--close` keeps leftover child processes
 * from holding the lock.
 */
function execStartLines({ argv, user, mutex, mutexWaitMs }: TimerParams): readonly string[] {
  if (mutex === undefined) return [`ExecStart=${execWords(argv)}`];
  const lock = ['/usr/bin/flock', '--close', '--timeout', seconds(mutexWaitMs), '--conflict-exit-code', BUSY];
  const asUser = user === undefined ? [] : ['runuser', '-u', user, '--'];
  const command = [...lock, `${LOCKS}/${mutex}`, ...asUser, ...argv];
  return [`ExecStartPre=+/bin/mkdir -p -m 0700 ${LOCKS}`, `ExecStart=+${execWords(command)}`];
}

/** Renders `NAME.service`. */
export function serviceText(params: TimerParams): string {
  const { name, user, directory, environmentFile, timeoutMs } = params;
  const option = (key: string, value: string | undefined): readonly string[] =>
    value === undefined ? [] : [`${key}=${value.replaceAll('%', '%%')}`];
  return [
    '# Written by Rolecall.',
    '[Unit]',
    `Description=Job ${name}`,
    '',
    '[Service]',
    'Type=oneshot',
    ...execStartLines(params),
    ...option('User', user),
    ...option('WorkingDirectory', directory),
    ...option('EnvironmentFile', environmentFile),
    `TimeoutStartSec=${seconds(timeoutMs)}`,
    '',
  ].join('\n');
}

/** Renders `NAME.timer`. */
export const timerText = ({ name, calendar, spreadMs, catchUp }: TimerParams): string =>
  [
    '# Written by Rolecall.',
    '[Unit]',
    `Description=Timer for job ${name}`,
    '',
    '[Timer]',
    `OnCalendar=${calendar}`,
    ...(spreadMs === 0 ? [] : [`RandomizedDelaySec=${seconds(spreadMs)}`, 'FixedRandomDelay=yes']),
    'AccuracySec=1s',
    ...(catchUp ? ['Persistent=yes'] : []),
    '',
    '[Install]',
    'WantedBy=timers.target',
    '',
  ].join('\n');

/**
 * Reads the description that 0.2.0 wrote as the current one. Rewriting the unit for that alone would restart the timer,
 * which can skip a run, and would show as drift on every host.
 */
export const withCurrentDescription = (text: string): string =>
  text.replace(/^Description=Times of the job /m, 'Description=Timer for job ');
