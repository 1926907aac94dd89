import { ResourceError } from '../contract/error.ts';
import type { Host, Owed } from '../contract/host.ts';
import type { Prior } from '../contract/prior.ts';
import type { Coming, Observed, Provider, Write } from '../contract/provider.ts';
import { runChecked } from '../host/checked.ts';
import { clientsOfUnit } from '../host/clients.ts';
import { errorOf } from '../host/error-of.ts';
import { readTogether } from '../host/read-each.ts';
import { showUnits, type UnitProperties } from '../host/systemctl.ts';
import { unitName } from '../host/unit-name.ts';
import { ACTION_LIMIT, type Act, bringsUp, callAll } from './call-all.ts';
import type { ServiceParams } from './resource.ts';
import { ACTIVITY, cannotBe, exists, GENERATED_UNIT, isDown, isEnabled, isMasked, isRunning } from './unit-state.ts';
import { fallenOf, lookAt, lookBriefly, lookPlainly, lookUntilSettled, monotonicNow, type Units } from './watch.ts';

export interface ServiceState {
  readonly enabled: boolean;
  readonly running: boolean;
  readonly masked?: boolean;
  /** It is masked, as its declaration says: never wanted, so never compared. */
  readonly isForbidden?: boolean;
  /** It has its own unit file, and is not generated from an init script. This is never compared. */
  readonly isNative?: boolean;
  /** What was asked for and is not yet done, as `restart: file:/etc/motd`. */
  readonly owed: readonly string[];
}

type Change = Write<ServiceParams, ServiceState>;

/** A plan waits this long for units that are starting, as after a boot; after a start it is waited longer. In ms. */
const SETTLE_READ = 10_000;
const SETTLE_WRITE = 120_000;

/** As in the declaration: under this name the host remembers what is owed. */
const keyOf = (name: string): string => name.replace(/\.service$/, '');

const shownOwed = (owed: readonly Owed[]): readonly string[] =>
  [...new Set(owed.map(({ action, because }) => `${action}: ${because}`))].sort();

const GENERATED = '/run/systemd/generator';

/** Whether a generator makes the links that start a unit, at every boot anew, as for clusters of PostgreSQL. */
async function isGenerated(host: Host, name: string, unit: UnitProperties): Promise<boolean> {
  if (unit.get('UnitFileState') !== 'enabled-runtime') return false;
  const folders = (await host.list(GENERATED)).filter((one) => /\.(wants|requires)$/.test(one));
  const links = await Promise.all(folders.map((folder) => host.stat(`${GENERATED}/${folder}/${name}`)));
  return links.some((link) => link !== undefined);
}

async function observe(host: Host, params: ServiceParams, units: Units): Promise<Observed<ServiceState>> {
  const unit = units.get(unitName(params.name));
  const owed = shownOwed(await host.owed(keyOf(params.name)));
  if (unit === undefined || !exists(unit)) {
    const nothingWanted = params.enabled !== true && params.running !== true && !params.masked && owed.length === 0;
    const state = { enabled: false, running: false, masked: false, owed };
    return nothingWanted ? { is: 'present', state } : { is: 'absent' };
  }
  const reason = cannotBe(params, unit);
  if (reason !== undefined) return { is: 'unknown', reason };
  // One that is about to start does not run yet, but is not stopped either.
  const running = params.running === false ? !isDown(unit) : isRunning(unit);
  return {
    is: 'present',
    state: {
      enabled: isEnabled(unit) || (params.enabled === true && (await isGenerated(host, unitName(params.name), unit))),
      running,
      masked: isMasked(unit),
      owed,
      isForbidden: isMasked(unit) && params.masked === true,
      isNative: !unit.has(GENERATED_UNIT),
    },
  };
}

async function read(host: Host, wanted: readonly ServiceParams[]): Promise<readonly Observed<ServiceState>[]> {
  const units = await lookUntilSettled(
    host,
    wanted.map(({ name }) => unitName(name)),
    SETTLE_READ,
    lookBriefly,
  );
  return Promise.all(wanted.map((params) => observe(host, params, units)));
}

/** The word for systemctl that brings the unit to where it should be, and does what is owed with it. */
function actionFor(
  { running, restart }: ServiceParams,
  unit: UnitProperties,
  owed: readonly Owed[],
): string | undefined {
  if (running === false) return isDown(unit) ? undefined : 'stop';
  if (!isRunning(unit)) return running === true ? (isDown(unit) ? 'start' : 'restart') : undefined;
  if (owed.length === 0 || restart === 'later') return undefined;
  return owed.some(({ action }) => action === 'restart') ? 'restart' : 'reload';
}

/** What one service needs, in its order. */
async function actsFor(host: Host, { params, found }: Change, units: Units): Promise<readonly Act[]> {
  const name = unitName(params.name);
  const unit = units.get(name);
  const act = (word: string, of: string, brings: Act['brings']): Act => ({
    params,
    argv: ['systemctl', word, of],
    brings,
  });
  // What is masked before its package comes never runs.
  if (params.masked && (unit === undefined || !exists(unit))) return [act('mask', name, 'masked')];
  if (unit === undefined || !exists(unit)) {
    throw new ResourceError('no_unit', `There is no unit ${name} on this host.`, {
      concerns: [params],
      hint: 'Declare the package or the unit that brings it before the service.',
    });
  }
  const isAsWanted = found.is === 'present' && found.state.enabled === params.enabled;
  // An alias may start a unit but not enable it, so its own name is used for that.
  const id = unit.get('Id') ?? name;
  const enable =
    params.enabled === undefined || isAsWanted ? [] : [act(params.enabled ? 'enable' : 'disable', id, 'enabled')];
  const action = actionFor(params, unit, await host.owed(keyOf(params.name)));
  const clear =
    action === 'start' && unit.get('ActiveState') === 'failed' ? [act('reset-failed', name, 'nothing')] : [];
  const isOpen = !isMasked(unit);
  // `--now` saves a process, but does not start a service that has only an init script.
  const isNative = found.is === 'present' && found.state.isNative === true;
  if (params.enabled && !isAsWanted && action === 'start' && clear.length === 0 && isOpen && isNative)
    return [{ params, argv: ['systemctl', 'enable', '--now', id], brings: 'enabled and up' }];
  return [
    ...(params.masked === false && !isOpen ? [act('unmask', name, 'nothing')] : []),
    ...enable,
    ...clear,
    ...(action === undefined
      ? []
      : [actionOn(params, action, act(action, name, action === 'stop' ? 'nothing' : 'up'))]),
    ...(params.masked && isOpen ? [act('mask', name, 'masked')] : []),
  ];
}

/** A service may have a command of its own for a reload. */
const actionOn = ({ reloadCommand: argv }: ServiceParams, action: string, plain: Act): Act =>
  action === 'reload' && argv !== undefined ? { ...plain, argv } : plain;

/** One after another up to the first that refuses, then one look at all of them: what is owed to those that stay up is done. */
async function write(host: Host, changes: readonly Change[]): Promise<void> {
  const names = changes.map(({ params }) => unitName(params.name));
  // `found` says whether they are enabled. Only a mask needs the state of the unit file, which is slow to find.
  const hasMasks = changes.some(({ params }) => params.masked !== undefined);
  const units = await (hasMasks ? lookPlainly(host, names) : showUnits(host, names, ACTIVITY));
  const acts: Act[] = [];
  const reached = new Set<ServiceParams>();
  const unfit = await errorOf(async () => {
    for (const change of changes) {
      acts.push(...(await actsFor(host, change, units)));
      reached.add(change.params);
    }
  });
  const since = monotonicNow();
  const { done, refused } = await callAll(host, acts);
  for (const { params } of acts.slice(done)) reached.delete(params);
  const started = acts.slice(0, done).filter(bringsUp);
  const fallen = await fallenOf(host, started, SETTLE_WRITE, since);
  const renewed = new Set(started.map(({ params }) => params));
  for (const params of reached) {
    if (!fallen.has(params) && (params.restart !== 'later' || renewed.has(params)))
      await host.settle(keyOf(params.name));
  }
  const [first] = fallen.values();
  const error = first ?? refused;
  if (error !== undefined) throw error;
  if (unfit !== undefined) throw unfit.error;
}

/** A unit that does not exist is not enabled and does not run. */
async function standing(
  host: Host,
  { name }: ServiceParams,
): Promise<Readonly<{ enabled: boolean; running: boolean; masked?: true }>> {
  const unit = (await lookUntilSettled(host, [unitName(name)], SETTLE_READ, lookPlainly)).get(unitName(name));
  return {
    enabled: unit !== undefined && exists(unit) && isEnabled(unit),
    running: isRunning(unit),
    ...(isMasked(unit) ? { masked: true as const } : {}),
  };
}

/** A service that was just read as disabled and stopped is not read again: systemd would search all folders of units for links to it. */
async function capture(host: Host, params: ServiceParams, found?: Observed<ServiceState>): Promise<Prior> {
  const isOff = found?.is === 'present' && isGone(found.state) && found.state.masked === false;
  return { state: isOff ? { enabled: false, running: false } : await standing(host, params) };
}

const isGone = ({ enabled, running, isForbidden }: ServiceState): boolean => !enabled && !running && !isForbidden;

/** Enabled and running as it was; one that runs and is owed a restart gets it. */
async function restore(host: Host, params: ServiceParams, { state = {} }: Prior): Promise<void> {
  const before = { enabled: state.enabled === true, running: state.running === true, masked: state.masked === true };
  const now = await standing(host, params);
  const owed = await host.owed(keyOf(params.name));
  const isBack =
    now.enabled === before.enabled && now.running === before.running && (now.masked ?? false) === before.masked;
  if (isBack && (owed.length === 0 || !before.running)) return host.settle(keyOf(params.name));
  const found = { is: 'present', state: { masked: false, ...now, owed: shownOwed(owed) } } as const;
  await write(host, [{ params: { name: params.name, ...before }, found }]);
}

/** What was written and is not what runs. */
const putOff = ({ restart }: ServiceParams, state: ServiceState | undefined): readonly string[] =>
  restart !== 'later' || state?.running !== true
    ? []
    : state.owed.map((owed) => `it does not run with what was written: ${owed} was put off (apply with --restart)`);

/** Whose connections end because it is stopped, or started anew. */
async function affects(host: Host, coming: Coming<ServiceParams, ServiceState>): Promise<readonly string[]> {
  const { params, state, going, back } = coming;
  const stops = going || (back === undefined ? params.running : back.state?.running) === false;
  const isRestarted = params.restart !== 'later' && state?.owed?.some((owed) => owed.startsWith('restart')) === true;
  if (!stops && !(state?.running === true && isRestarted)) return [];
  const clients = await clientsOfUnit(host, unitName(params.name));
  return clients === '' ? [] : [`its ${stops ? 'stop' : 'restart'} ends ${clients}`];
}

const listensFor = (action: Owed['action'], ids: readonly string[] = []): readonly Owed[] =>
  ids.map((because) => ({ action, because }));

/** Services: read with one question to systemd for all of them. */
export const serviceProvider: Provider<ServiceParams, ServiceState> = {
  want: ({ enabled, running, masked, restart }) => ({
    ...(enabled === undefined ? {} : { enabled }),
    ...(running === undefined ? {} : { running }),
    ...(masked === undefined ? {} : { masked }),
    ...(restart === 'later' ? {} : { owed: [] }),
  }),
  warnings: putOff,
  affects,
  read: (host, wanted) => readTogether(wanted, (all) => read(host, all)),
  write,
  together: true,
  runsCommands: true,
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
      await runChecked(host, `${name} could not be unmasked`, { argv, timeoutMs: ACTION_LIMIT });
      return;
    }
    const argv = ['systemctl', 'disable', '--now', unit?.get('Id') ?? unitName(name)];
    await runChecked(host, `${name} could not be disabled and stopped`, { argv, timeoutMs: ACTION_LIMIT });
  },
};
