import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host, PendingRestart } from '../contract/host.ts';
import type { Observed } from '../contract/provider.ts';
import { pendingRestarts } from '../host/pending-restarts.ts';
import { unitName } from '../host/unit-name.ts';
import { isGenerated } from './generated-links.ts';
import type { ServiceParams } from './resource.ts';
import { startedBy } from './started-by.ts';
import {
  exists,
  GENERATED_UNIT,
  isDown,
  isEnabled,
  isMasked,
  isMaskedUntilReboot,
  isRunning,
  unreachableStateReason,
} from './unit-state.ts';
import { pollUntilSettled, queryUnitsBriefly, type Units } from './watch.ts';

export interface ServiceState {
  readonly enabled: boolean;
  readonly running: boolean;
  readonly masked?: boolean;
  /** Whether the unit is masked by its declaration. Not part of the desired state, so never compared. */
  readonly isForbidden?: boolean;
  /** It has its own unit file, and is not generated from an init script. This is never compared. */
  readonly isNative?: boolean;
  /** Other units that start it although it should be disabled. This is never compared. */
  readonly startedBy?: readonly string[];
  /** Pending restarts and reloads, e.g. `restart: file:/etc/motd`. Plans store this name. */
  readonly owed: readonly string[];
}

/** How long a read waits for units in transition (e.g. just after boot), in ms. */
export const SETTLE_READ = 10_000;

/** Returns the resource key, under which the host records pending restarts. */
export const keyOf = (name: string): string => name.replace(/\.service$/, '');

export const formatPending = (restarts: readonly PendingRestart[]): readonly string[] =>
  [...new Set(restarts.map(({ action, because }) => `${action}: ${because}`))].sort();

async function observe(host: Host, params: ServiceParams, units: Units): Promise<Observed<ServiceState>> {
  const unit = units.get(unitName(params.name));
  const pending = await pendingRestarts(host, keyOf(params.name));
  const restarts = formatPending(pending);
  if (unit === undefined || !exists(unit)) {
    const absenceIsFine = params.enabled !== true && params.running !== true && !params.masked && restarts.length === 0;
    const state = { enabled: false, running: false, masked: false, owed: restarts };
    return absenceIsFine ? { is: 'present', state } : { is: 'absent' };
  }
  // A plan still sees the old unit, whose faults the new one may not have.
  const isReplaced = pending.some(({ because, isPlanned }) => isPlanned && /^(unit|container):/.test(because));
  const reason = isReplaced && !isMasked(unit) ? undefined : unreachableStateReason(params, unit);
  if (reason !== undefined) return { is: 'unknown', reason };
  // A unit that is about to start is neither running nor stopped.
  const running = params.running === false ? !isDown(unit) : isRunning(unit);
  return {
    is: 'present',
    state: {
      enabled: isEnabled(unit) || (params.enabled === true && (await isGenerated(host, unitName(params.name), unit))),
      running,
      masked: isMasked(unit) && !(params.masked === true && isMaskedUntilReboot(unit)),
      owed: restarts,
      isForbidden: isMasked(unit) && params.masked === true,
      isNative: !unit.has(GENERATED_UNIT),
      ...(params.enabled === false && !params.masked && { startedBy: await startedBy(host, params, unit) }),
    },
  };
}

export async function read(host: Host, wanted: readonly ServiceParams[]): Promise<readonly Observed<ServiceState>[]> {
  const units = await pollUntilSettled(
    host,
    wanted.map(({ name }) => unitName(name)),
    SETTLE_READ,
    queryUnitsBriefly,
  );
  return Promise.all(wanted.map((params) => observe(host, params, units)));
}

/** Warns about deferred restarts, which leave the service running with outdated configuration. */
const deferredRestartWarnings = (
  { restart }: ServiceParams,
  state: ServiceState | undefined,
): readonly DiagnosticText[] =>
  restart !== 'later' || state?.running !== true
    ? []
    : state.owed.map((restart) =>
        diagnostic(
          'waits_for_restart',
          `it is not using the new configuration yet: ${restart} was deferred`,
          'apply with --restart',
        ),
      );

export const serviceWarnings = (params: ServiceParams, state: ServiceState | undefined): readonly DiagnosticText[] => [
  ...deferredRestartWarnings(params, state),
  ...(state?.startedBy ?? []).map((other) =>
    diagnostic(
      'setting_not_in_effect',
      `\`enabled: false\` has no effect, because ${other} starts it`,
      'disable that unit, or set `masked: true`',
    ),
  ),
];
