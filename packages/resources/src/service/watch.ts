import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import { pause } from '../host/pause.ts';
import { showUnits, type UnitProperties } from '../host/systemctl.ts';
import { unitName } from '../host/unit-name.ts';
import { journalOf } from './journal.ts';
import type { ServiceParams } from './resource.ts';
import {
  BRIEF,
  describeUnitState,
  exists,
  GENERATED_UNIT,
  isInTransition,
  isLoadedAndRunning,
  isRunning,
  mayHaveObstacle,
  OBSTACLES,
  PROPERTIES,
} from './unit-state.ts';

export type Units = ReadonlyMap<string, UnitProperties>;

/** Polling interval for a unit in transition, in ms. */
const POLL_INTERVAL = 500;
/** How long a service must stay up, in ms. Long enough to catch a wrong port or file, and short enough to wait for. */
const STABILITY_WINDOW = 1_500;

export const lookAt = async (host: Host, names: readonly string[]): Promise<Units> =>
  withInitScripts(host, await showUnits(host, names, PROPERTIES));

/**
 * Queries only whether units exist, run and are enabled. For an unused unit, systemd reads it from disk for every
 * property.
 */
export const queryBasicUnitState = async (host: Host, names: readonly string[]): Promise<Units> =>
  withInitScripts(host, await showUnits(host, names, ['Id', ...BRIEF]));

/**
 * Fills in the enabled state of units generated from init scripts. systemd reports them as `generated`; only systemctl
 * consults the tool that manages the runlevel links.
 */
async function withInitScripts(host: Host, units: Units): Promise<Units> {
  const known = new Map(units);
  for (const [name, unit] of units) {
    if (unit.get('UnitFileState') !== 'generated') continue;
    const { stdout } = await host.query(['systemctl', 'is-enabled', '--', name]);
    known.set(name, new Map([...unit, ['UnitFileState', stdout.trim() || 'generated'], [GENERATED_UNIT, 'yes']]));
  }
  return known;
}

/**
 * Queries units that are mostly healthy. If the host supports cheap queries, fetches details only for those that are
 * not running.
 */
export async function queryUnitsBriefly(host: Host, names: readonly string[]): Promise<Units> {
  if (host.units === undefined) return lookAt(host, names);
  const units = await withInitScripts(host, await showUnits(host, names, BRIEF));
  const others = names.filter((name) => exists(units.get(name)) && !isLoadedAndRunning(units.get(name)));
  const typed = await withProperties(host, units, others, ['Type']);
  return withProperties(
    host,
    typed,
    others.filter((name) => mayHaveObstacle(typed.get(name))),
    OBSTACLES,
  );
}

async function withProperties(
  host: Host,
  units: Units,
  names: readonly string[],
  properties: readonly string[],
): Promise<Units> {
  if (names.length === 0) return units;
  const more = await showUnits(host, names, properties);
  return new Map([...units].map(([name, unit]) => [name, new Map([...unit, ...(more.get(name) ?? [])])]));
}

/** Polls until no unit is in transition or the timeout expires. Returns the last state seen. */
export async function pollUntilSettled(
  host: Host,
  names: readonly string[],
  timeoutMs: number,
  firstQuery = lookAt,
): Promise<Units> {
  let units = await firstQuery(host, names);
  for (
    let waited = 0;
    waited < timeoutMs && names.some((name) => isInTransition(units.get(name)));
    waited += POLL_INTERVAL
  ) {
    await pause(host, POLL_INTERVAL);
    units = await lookAt(host, names);
  }
  return units;
}

/** Creates the error for a failed service, including the journal of `invocation` if it is known which one failed. */
export async function serviceFailed(
  host: Host,
  what: string,
  { params, argv }: Started,
  invocation?: string,
): Promise<ResourceError> {
  const name = unitName(params.name);
  return new ResourceError('service_failed', what, {
    command: argv,
    lastLines: await journalOf(host, name, invocation),
    concerns: [params],
    hint: `See "journalctl -u ${name}" on the host. Any pending restart is kept.`,
  });
}

/** A service and the command that started it. */
export interface Started {
  readonly params: ServiceParams;
  readonly argv: readonly string[];
}

/** Returns true if the unit was restarted between the two observations. */
const changedSince = (before: UnitProperties | undefined, after: UnitProperties | undefined): boolean =>
  before?.get('NRestarts') !== after?.get('NRestarts') || before?.get('InvocationID') !== after?.get('InvocationID');

/** Returns CLOCK_MONOTONIC in microseconds, the clock that systemd uses for start times. */
export const monotonicNow = (): number => Number(process.hrtime.bigint() / 1000n);

/** How long to wait for a unit in transition after a start, in ms. */
const START_TIMEOUT = 120_000;

/** Waits until the services have finished starting, and returns their state. */
export const waitUntilStarted = async (host: Host, started: readonly Started[]): Promise<Units> =>
  started.length === 0
    ? new Map()
    : pollUntilSettled(
        host,
        started.map(({ params }) => unitName(params.name)),
        START_TIMEOUT,
      );

/**
 * Returns an error for each started service that does not stay up for the stability window. `before` is their state
 * once they had started, and `since` is a time before the first one was started.
 */
export async function findCrashedServices(
  host: Host,
  started: readonly Started[],
  before: Units,
  since: number,
): Promise<ReadonlyMap<ServiceParams, ResourceError>> {
  const crashed = new Map<ServiceParams, ResourceError>();
  if (started.length === 0) return crashed;
  const names = started.map(({ params }) => unitName(params.name));
  await pause(host, Math.max(...names.map((name) => remainingStabilityWindow(before.get(name), since))));
  const after = await lookAt(host, names);
  for (const service of started) {
    const name = unitName(service.params.name);
    const what = crashReason(before.get(name), after.get(name));
    if (what === undefined) continue;
    // In a crash loop, the latest invocation may not have logged anything yet.
    const invocation = before.get(name)?.get('InvocationID');
    crashed.set(
      service.params,
      await serviceFailed(host, `${name} failed to stay running: ${what}.`, service, invocation),
    );
  }
  return crashed;
}

/** Like {@link findCrashedServices} for one service, but throws its error. */
export async function requireStaysUp(host: Host, service: Started, before: Units, since: number): Promise<void> {
  const [error] = (await findCrashedServices(host, [service], before, since)).values();
  if (error !== undefined) throw error;
}

/** Gives a running service a whole stability window, because an earlier agent may have died during its first one. */
export async function watchAgain(host: Host, params: ServiceParams): Promise<void> {
  const service = { params, argv: ['systemctl', 'status', unitName(params.name)] };
  await requireStaysUp(host, service, await waitUntilStarted(host, [service]), monotonicNow());
}

/** Returns an error if a service is down, or has crashed since it was restarted. `former` is its invocation before that. */
export async function crashOf(host: Host, key: string, former: string | undefined): Promise<ResourceError | undefined> {
  const name = unitName(key);
  const unit = (await lookAt(host, [name])).get(name);
  // A restart resets the counter, and a reload does not.
  const hasCrashed = unit?.get('InvocationID') !== former && Number(unit?.get('NRestarts')) > 0;
  if ((isRunning(unit) || isInTransition(unit)) && !hasCrashed) return undefined;
  const what = hasCrashed ? 'it crashed and was restarted' : `it is ${describeUnitState(unit)}`;
  const service = { params: { name: key }, argv: ['systemctl', 'status', name] };
  return serviceFailed(host, `${name} failed to stay running: ${what}.`, service);
}

/** Returns the rest of the stability window in ms, or the whole window if the service was only reloaded. */
export function remainingStabilityWindow(unit: UnitProperties | undefined, since: number): number {
  // A finished oneshot has no process left that could crash.
  if (unit?.get('Type') === 'oneshot' && unit.get('SubState') === 'exited') return 0;
  const activeSince = Number(unit?.get('ActiveEnterTimestampMonotonic'));
  if (!(activeSince >= since)) return STABILITY_WINDOW;
  return Math.min(STABILITY_WINDOW, Math.max(0, STABILITY_WINDOW - (monotonicNow() - activeSince) / 1000));
}

function crashReason(before: UnitProperties | undefined, after: UnitProperties | undefined): string | undefined {
  if (!isRunning(after)) return `it is ${describeUnitState(after)}`;
  return changedSince(before, after) ? 'it crashed and was restarted' : undefined;
}
