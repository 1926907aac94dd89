import { stopsInCommand } from '@rolecall/protocol/command-stops';
import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host, PendingRestart } from '../contract/host.ts';
import type { Prior } from '../contract/prior.ts';
import type { Observed, PlannedWrite, Provider, Write } from '../contract/provider.ts';
import { runChecked } from '../host/checked.ts';
import { clientsOfUnit } from '../host/clients.ts';
import { errorOf } from '../host/error-of.ts';
import { pendingRestarts } from '../host/pending-restarts.ts';
import { readTogether } from '../host/read-each.ts';
import { showUnits, type UnitProperties } from '../host/systemctl.ts';
import { unitName } from '../host/unit-name.ts';
import { refuseImpossibleMask } from './mask.ts';
import { formatPending, keyOf, read, SETTLE_READ, type ServiceState, serviceWarnings } from './read.ts';
import type { ServiceParams } from './resource.ts';
import { bringsUp, runServiceCommands, SERVICE_TIMEOUT_MS, type ServiceCommand, unmask } from './run-commands.ts';
import { ACTIVITY, exists, isDown, isEnabled, isMasked, isMaskedUntilReboot, isRunning } from './unit-state.ts';
import {
  findCrashedServices,
  lookAt,
  monotonicNow,
  pollUntilSettled,
  queryBasicUnitState,
  requireStaysUp,
  type Units,
  waitUntilStarted,
  watchAgain,
} from './watch.ts';

type Change = Write<ServiceParams, ServiceState>;

/**
 * Returns the systemctl verb that brings the unit into the desired state and performs any pending restart or reload.
 */
function actionFor(
  { running, restart }: ServiceParams,
  unit: UnitProperties,
  pending: readonly PendingRestart[],
): string | undefined {
  if (running === false) return isDown(unit) ? undefined : 'stop';
  if (!isRunning(unit)) return running === true ? (isDown(unit) ? 'start' : 'restart') : undefined;
  if (pending.length === 0 || restart === 'later') return undefined;
  return pending.some(({ action }) => action === 'restart') ? 'restart' : 'reload';
}

/** Returns the commands that one service needs, in order. */
async function commandsFor(host: Host, { params, found }: Change, units: Units): Promise<readonly ServiceCommand[]> {
  const name = unitName(params.name);
  const unit = units.get(name);
  const act = (verb: string, target: string, brings: ServiceCommand['brings']): ServiceCommand => ({
    params,
    argv: ['systemctl', verb, target],
    brings,
  });
  // Masking a unit before its package is installed keeps it from ever starting.
  if (params.masked && (unit === undefined || !exists(unit))) return [act('mask', name, 'masked')];
  if (unit === undefined || !exists(unit)) {
    throw new ResourceError('no_unit', `the unit ${name} does not exist on this host.`, {
      concerns: [params],
      hint: 'Declare its package or its unit before the service.',
    });
  }
  const enabledMatches = found.is === 'present' && found.state.enabled === params.enabled;
  // An alias can start a unit but cannot enable it, so use the real name.
  const id = unit.get('Id') ?? name;
  const enable =
    params.enabled === undefined || enabledMatches ? [] : [act(params.enabled ? 'enable' : 'disable', id, 'enabled')];
  const action = actionFor(params, unit, await pendingRestarts(host, keyOf(params.name)));
  // Restarts count towards systemd's start limit too, and hitting it leaves a healthy service stopped.
  const resetsLimit = action === 'restart' || (action === 'start' && unit.get('ActiveState') === 'failed');
  const clear = resetsLimit ? [act('reset-failed', name, 'nothing')] : [];
  const isUnmasked = !isMasked(unit);
  const isTemporary = isMaskedUntilReboot(unit);
  // `--now` saves a process, but does not start a service that has only an init script.
  const isNative = found.is === 'present' && found.state.isNative === true;
  if (params.enabled && !enabledMatches && action === 'start' && clear.length === 0 && isUnmasked && isNative)
    return [{ params, argv: ['systemctl', 'enable', '--now', id], brings: 'enabled and up' }];
  return [
    ...(params.masked === false && !isUnmasked ? [unmask(params, isTemporary)] : []),
    ...enable,
    ...clear,
    ...(action === undefined
      ? []
      : [withReloadCommand(params, action, act(action, name, action === 'stop' ? 'nothing' : 'up'))]),
    ...(params.masked && (isUnmasked || isTemporary) ? [act('mask', name, 'masked')] : []),
  ];
}

/** Substitutes the service's custom reload command, if it has one. */
const withReloadCommand = (
  { reloadCommand: argv }: ServiceParams,
  action: string,
  plain: ServiceCommand,
): ServiceCommand => (action === 'reload' && argv !== undefined ? { ...plain, argv } : plain);

/**
 * Runs the commands in order until one fails, then checks all started services together. Pending restarts are cleared
 * for those that stay up.
 */
async function write(host: Host, changes: readonly Change[]): Promise<void> {
  const names = changes.map(({ params }) => unitName(params.name));
  // `found` already has the enabled state. Only masking needs `UnitFileState`, which is slow to query.
  const hasMasks = changes.some(({ params }) => params.masked !== undefined);
  const units = await (hasMasks ? queryBasicUnitState(host, names) : showUnits(host, names, ACTIVITY));
  const acts: ServiceCommand[] = [];
  const reached = new Set<ServiceParams>();
  const failure = await errorOf(async () => {
    for (const change of changes) {
      acts.push(...(await commandsFor(host, change, units)));
      reached.add(change.params);
    }
  });
  const since = monotonicNow();
  const { done, refused } = await runServiceCommands(host, acts);
  for (const { params } of acts.slice(done)) reached.delete(params);
  const started = acts.slice(0, done).filter(bringsUp);
  const before = await waitUntilStarted(host, started);
  const areFirstStarts = started.every(
    ({ params }) => units.get(unitName(params.name))?.get('ActiveState') === 'inactive',
  );
  const defer = areFirstStarts && refused === undefined && failure === undefined ? host.deferCheck : undefined;
  for (const service of started) defer?.(service.params, requireStaysUp(host, service, before, since));
  const crashed = await findCrashedServices(host, defer === undefined ? started : [], before, since);
  const restarted = new Set(started.map(({ params }) => params));
  for (const params of reached) {
    if (!crashed.has(params) && (params.restart !== 'later' || restarted.has(params)))
      await host.settle(keyOf(params.name));
  }
  const [first] = crashed.values();
  const error = first ?? refused;
  if (error !== undefined) throw error;
  if (failure !== undefined) throw failure.error;
}

/** Returns the current state. A missing unit counts as disabled and stopped. */
async function currentState(
  host: Host,
  { name }: ServiceParams,
): Promise<Readonly<{ enabled: boolean; running: boolean; masked?: true }>> {
  const unit = (await pollUntilSettled(host, [unitName(name)], SETTLE_READ, queryBasicUnitState)).get(unitName(name));
  return {
    enabled: unit !== undefined && exists(unit) && isEnabled(unit),
    running: isRunning(unit),
    ...(isMasked(unit) ? { masked: true as const } : {}),
  };
}

/**
 * Skips the query for a service that was just read as disabled and stopped, because systemd would search every unit
 * directory for links to it.
 */
async function capture(host: Host, params: ServiceParams, found?: Observed<ServiceState>): Promise<Prior> {
  const isOff = found?.is === 'present' && isGone(found.state) && found.state.masked === false;
  return { state: isOff ? { enabled: false, running: false } : await currentState(host, params) };
}

const isGone = ({ enabled, running, isForbidden }: ServiceState): boolean => !enabled && !running && !isForbidden;

/**
 * Restores the previous enabled, running and masked state, and performs any pending restart if the service should run.
 */
async function restore(host: Host, params: ServiceParams, { state = {} }: Prior): Promise<void> {
  const before = { enabled: state.enabled === true, running: state.running === true, masked: state.masked === true };
  const now = await currentState(host, params);
  const pending = await pendingRestarts(host, keyOf(params.name));
  const isRestored =
    now.enabled === before.enabled && now.running === before.running && (now.masked ?? false) === before.masked;
  if (isRestored && (pending.length === 0 || !before.running)) return host.settle(keyOf(params.name));
  const found = { is: 'present', state: { masked: false, ...now, owed: formatPending(pending) } } as const;
  // The rollback may have removed the program that reloads it.
  const [program = ''] = params.reloadCommand ?? [];
  const isRemoved = program.startsWith('/') && (await host.stat(program)) === undefined;
  const reloadCommand = isRemoved ? undefined : params.reloadCommand;
  await write(host, [{ params: { name: params.name, reloadCommand, ...before }, found }]);
}

/** Reports the connections that a stop or restart would close. */
async function affects(
  host: Host,
  change: PlannedWrite<ServiceParams, ServiceState>,
): Promise<readonly DiagnosticText[]> {
  const { params, state, going, back } = change;
  const stops = going || (back === undefined ? params.running : back.state?.running) === false;
  const isRestarted = params.restart !== 'later' && state?.owed?.some((entry) => entry.startsWith('restart')) === true;
  if (!stops && state?.running !== true) return [];
  if (!stops && !isRestarted)
    return params.restart !== 'later' &&
      state?.owed?.length &&
      stopsInCommand(params.reloadCommand?.join(' ') ?? '').length > 0
      ? [diagnostic('reload_restarts', 'reloading it restarts it')]
      : [];
  const clients = await clientsOfUnit(host, unitName(params.name));
  return clients === ''
    ? []
    : [diagnostic('connections_closed', `${stops ? 'stopping' : 'restarting'} it closes ${clients}`)];
}

const listensFor = (action: PendingRestart['action'], ids: readonly string[] = []): readonly PendingRestart[] =>
  ids.map((because) => ({ action, because }));

/** Manages services. All of them are read with a single systemd query. */
export const serviceProvider: Provider<ServiceParams, ServiceState> = {
  want: ({ enabled, running, masked, restart }) => ({
    ...(enabled === undefined ? {} : { enabled }),
    ...(running === undefined ? {} : { running }),
    ...(masked === undefined ? {} : { masked }),
    ...(restart === 'later' ? {} : { owed: [] }),
  }),
  warnings: serviceWarnings,
  affects,
  foresee: async (host, { params, found }) =>
    found.is === 'present' && found.state.masked ? undefined : refuseImpossibleMask(host, params),
  read: (host, wanted) => readTogether(wanted, (all) => read(host, all)),
  write,
  together: true,
  // A stop or a restart could spread to the units that are being watched.
  canOverlap: ({ params, found }) => params.running === true && found.is === 'present' && found.state.owed.length === 0,
  checkInterrupted: async (host, params, { running }) => (running ? watchAgain(host, params) : undefined),
  listensTo: ({ restartOn, reloadOn }) => [...listensFor('restart', restartOn), ...listensFor('reload', reloadOn)],
  gone: isGone,
  capture,
  restore,
  restoresLast: ({ state = {} }) => state.running === true,
  async remove(host, { name, masked }) {
    const unit = (await lookAt(host, [unitName(name)])).get(unitName(name));
    if (!exists(unit)) return;
    if (masked && isMasked(unit)) {
      const argv = ['systemctl', 'unmask', unitName(name)];
      await runChecked(host, `${name} could not be unmasked`, { argv, timeoutMs: SERVICE_TIMEOUT_MS });
      return;
    }
    const argv = ['systemctl', 'disable', '--now', unit?.get('Id') ?? unitName(name)];
    await runChecked(host, `${name} could not be disabled and stopped`, { argv, timeoutMs: SERVICE_TIMEOUT_MS });
  },
};
