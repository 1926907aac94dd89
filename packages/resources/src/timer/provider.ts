import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, Provider, Write } from '../contract/provider.ts';
import { lastLines, succeeded } from '../host/checked.ts';
import { timerPaths, unitPath } from '../host/locations.ts';
import { dropUnits, putUnit, systemctl, systemctlInTurn, unitsAt, unitTextAt } from '../host/own-units.ts';
import { capturePaths, restorePaths } from '../host/path-prior.ts';
import { readEach, readTogether } from '../host/read-each.ts';
import { dropFile } from '../host/system-file.ts';
import { showUnits, type UnitProperties } from '../host/systemctl.ts';
import { findOverrides } from './overrides.ts';
import type { TimerParams } from './resource.ts';
import { serviceText, timerText, withCurrentDescription } from './units.ts';

export interface TimerState {
  readonly service: string;
  readonly timer: string;
  readonly enabled: boolean;
  readonly running: boolean;
  /** Whether systemd has loaded the current version of both units. */
  readonly loaded: boolean;
  /** Whether the last run failed. */
  readonly failed: boolean;
  /** Drop-ins that override the units, as warnings. Never compared. */
  readonly overrides: readonly DiagnosticText[];
  /** Whether systemd has no next time to run it. */
  readonly elapsed: boolean;
}

const PROPERTIES = ['LoadState', 'ActiveState', 'SubState', 'UnitFileState', 'NeedDaemonReload', 'DropInPaths'];

const unitsOf = ({ name }: TimerParams) => ({ service: `${name}.service`, timer: `${name}.timer` });
const failureMessage = ({ name }: TimerParams): string => `the timer ${name} could not be set up`;

/** A simulated host has no systemd and reports no unit at all, so treat a missing unit as loaded. */
const isLoaded = (unit: UnitProperties | undefined): boolean =>
  unit === undefined || (unit.get('NeedDaemonReload') !== 'yes' && unit.get('LoadState') === 'loaded');

async function readOne(
  host: Host,
  params: TimerParams,
  units: ReadonlyMap<string, UnitProperties>,
): Promise<Observed<TimerState>> {
  const names = unitsOf(params);
  const [service, onDisk] = [await unitTextAt(host, names.service), await unitTextAt(host, names.timer)];
  const timer = onDisk && withCurrentDescription(onDisk);
  if (service === undefined && timer === undefined) return { is: 'absent' };
  const unit = units.get(names.timer);
  const state = {
    service: service ?? '',
    timer: timer ?? '',
    enabled: unit === undefined || unit.get('UnitFileState') === 'enabled',
    running: unit === undefined || unit.get('ActiveState') === 'active',
    loaded: isLoaded(unit) && isLoaded(units.get(names.service)),
    failed: units.get(names.service)?.get('ActiveState') === 'failed',
    overrides: [
      ...(await findOverrides(host, unit, timerText(params))),
      ...(await findOverrides(host, units.get(names.service), serviceText(params))),
    ],
    elapsed: unit?.get('SubState') === 'elapsed' && timer === timerText(params),
  };
  return { is: 'present', state };
}

async function read(host: Host, wanted: readonly TimerParams[]): Promise<readonly Observed<TimerState>[]> {
  const names = wanted.flatMap((params) => Object.values(unitsOf(params)));
  const units = await showUnits(host, names, PROPERTIES);
  return readEach(wanted, (params) => readOne(host, params, units));
}

/** Rejects an invalid calendar expression. systemd would accept the timer and never run it. */
async function validateCalendar(host: Host, { name, calendar }: TimerParams): Promise<void> {
  const argv = ['systemd-analyze', 'calendar', '--', calendar];
  const completed = await host.query(argv);
  if (succeeded(completed)) return;
  throw new ResourceError('bad_calendar', `the timer ${name} has an invalid calendar expression: ${calendar}`, {
    command: argv,
    lastLines: lastLines(completed),
    hint: 'Times are written as in systemd.time(7), such as "daily" or "Sun *-*-* 02:00".',
  });
}

/**
 * A timer counts from its last run or start, so a new time that has passed today would start the job. systemd forgets
 * both only for a disabled timer. One whose schedule stays is left running, or it would skip a run that `spreadMs` delays.
 */
async function write(host: Host, { params, found }: Write<TimerParams, TimerState>): Promise<void> {
  const names = unitsOf(params);
  const state = found.is === 'present' ? found.state : undefined;
  await validateCalendar(host, params);
  if (!(state?.running && state.loaded && state.timer === timerText(params))) {
    // systemd refuses to stop a unit whose file is invalid.
    if (state?.running) await control(host, params, 'stop', names.timer);
    await disable(host, params, []);
  }
  await putUnit(host, names.service, serviceText(params));
  await putUnit(host, names.timer, timerText(params));
  await systemctlInTurn(host, failureMessage(params), params, [
    ['enable', '--no-reload', names.timer],
    ['daemon-reload'],
    ['start', names.timer],
  ]);
}

const control = (host: Host, params: TimerParams, ...args: readonly string[]): Promise<unknown> =>
  systemctl(host, failureMessage(params), ...args);

async function disable(host: Host, params: TimerParams, flags = ['--now']): Promise<void> {
  const { timer } = unitsOf(params);
  if ((await unitTextAt(host, timer)) !== undefined) await control(host, params, 'disable', ...flags, timer);
  // With `catchUp`, a timer that starts makes up for any time that has passed since the run in this file.
  await dropFile(host, `/var/lib/systemd/timers/stamp-${timer}`);
}

/** systemd keeps the failure of a removed job, which would leave the host degraded. */
async function clearFailure(host: Host, params: TimerParams): Promise<void> {
  const { service } = unitsOf(params);
  if ((await unitsAt(host, [service])).get(service)?.get('ActiveState') === 'failed')
    await control(host, params, 'reset-failed', service);
}

/** Manages timers as a pair of units. A job in progress is never interrupted. */
export const timerProvider: Provider<TimerParams, TimerState> = {
  simulates: true,
  textProperties: ['service', 'timer'],
  want: (params) => ({
    service: serviceText(params),
    timer: timerText(params),
    enabled: true,
    running: true,
    loaded: true,
  }),
  warnings: ({ name }, state) => [
    ...(state?.failed
      ? [diagnostic('job_failed_last_run', `its last run failed`, `run on the host: journalctl -u ${name}.service`)]
      : []),
    ...(state?.elapsed
      ? [
          diagnostic(
            'job_never_runs',
            `it is not scheduled to run again`,
            `run on the host: systemctl status ${name}.timer`,
          ),
        ]
      : []),
    ...(state?.overrides ?? []),
  ],
  read: (host, wanted) => readTogether(wanted, (all) => read(host, all)),
  async write(host, changes) {
    for (const change of changes) await write(host, change);
  },
  async remove(host, params) {
    await disable(host, params);
    if (await dropUnits(host, Object.values(unitsOf(params)))) await control(host, params, 'daemon-reload');
    await clearFailure(host, params);
  },
  footprint: () => ({}),
  async capture(host, params) {
    const unit = (await unitsAt(host, [unitsOf(params).timer])).get(unitsOf(params).timer);
    const enabled = unit?.get('UnitFileState') === 'enabled';
    const running = unit?.get('ActiveState') === 'active';
    return { paths: await capturePaths(host, timerPaths(params)), state: { enabled, running } };
  },
  async restore(host, params, { paths = {}, state = {} }) {
    const { timer } = unitsOf(params);
    await disable(host, params);
    await restorePaths(host, paths);
    if (paths[unitPath(timer)] === null) await clearFailure(host, params);
    await control(host, params, 'daemon-reload');
    if (state.enabled === true) await control(host, params, 'enable', timer);
    if (state.running === true) await control(host, params, 'start', timer);
  },
};
