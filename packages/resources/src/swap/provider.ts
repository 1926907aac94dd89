import type { Json } from '@rolecall/protocol';
import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Host } from '../contract/host.ts';
import type { Prior } from '../contract/prior.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { NO_EFFECT, ownsKernel } from '../host/kernel.ts';
import { unitPath } from '../host/locations.ts';
import { dropUnits, putUnit, systemctl, unitsAt } from '../host/own-units.ts';
import { capturePaths, restorePaths } from '../host/path-prior.ts';
import { readEach } from '../host/read-each.ts';
import { lookAtFile } from '../host/regular-file.ts';
import { pathUnit } from '../host/unit-name.ts';
import { type ActiveSwap, activeSwaps, requireRoomForPages, swapOff, swapOnWithoutUnit, usedMiB } from './active.ts';
import { bootWarnings } from './boot-warnings.ts';
import { deleteSwapFile, fileSizeMiB, makeSwap, preparationOf } from './make.ts';
import type { SwapParams } from './resource.ts';

export interface SwapState {
  /** Content of the unit file, or `masked` if it must not start. */
  readonly unit: string;
  readonly enabled: boolean;
  /** Whether the swap is in use. This and the next two mirror the desired values in a container. */
  readonly active: boolean;
  readonly priority?: number | null;
  readonly sizeMiB?: number | null;
  readonly warnings?: readonly DiagnosticText[];
}

const MASK = '/dev/null';

const unitOf = ({ path }: SwapParams): string => (path === 'all' ? 'swap.target' : pathUnit(path, 'swap'));
const failureMessage = ({ path }: SwapParams): string => `failed to set up swap ${path}`;

function unitText({ path, on, priority }: SwapParams): string {
  if (!on) return 'masked';
  const order = priority === undefined ? [] : [`Priority=${priority}`];
  const lines = ['# Written by Rolecall.', '[Unit]', `Description=Swap on ${path}`, '', '[Swap]', `What=${path}`];
  return [...lines, ...order, '', '[Install]', 'WantedBy=swap.target', ''].join('\n');
}

const want = (params: SwapParams): SwapState => ({
  unit: unitText(params),
  enabled: params.on,
  active: params.on,
  ...(params.on && { priority: params.priority ?? null }),
  ...(params.sizeMiB !== undefined && { sizeMiB: params.sizeMiB }),
});

async function readUnit(host: Host, params: SwapParams): Promise<string | undefined> {
  const path = unitPath(unitOf(params));
  if ((await host.stat(path))?.target === MASK) return 'masked';
  const found = await lookAtFile(host, path);
  if (found.is === 'unknown') throw new Error(found.reason);
  return found.is === 'absent' ? undefined : new TextDecoder().decode(found.bytes);
}

async function isEnabled(host: Host, params: SwapParams): Promise<boolean> {
  const unit = (await unitsAt(host, [unitOf(params)])).get(unitOf(params));
  return unit?.get('UnitFileState') === 'enabled';
}

async function read(host: Host, params: SwapParams): Promise<Observed<SwapState>> {
  const unit = await readUnit(host, params);
  if (unit === undefined) return { is: 'absent' };
  const saved = { unit, enabled: params.on && (await isEnabled(host, params)) };
  if (!(await ownsKernel(host))) return { is: 'present', state: { ...want(params), ...saved } };
  const [active] = await activeSwaps(host, params.path);
  const live = {
    active: active !== undefined,
    priority: active?.priority ?? null,
    sizeMiB: params.path === 'all' ? null : await fileSizeMiB(host, params.path),
    warnings: await bootWarnings(host, params),
  };
  return { is: 'present', state: { ...saved, ...live } };
}

/** Turns a swap on through its unit. The kernel cannot change a priority in place, so that takes turning it off first. */
async function activate(host: Host, params: SwapParams, priority: Json | undefined): Promise<void> {
  const [active] = await activeSwaps(host, params.path);
  if (active !== undefined && (priority === undefined || active.priority === priority)) return;
  if (active !== undefined) {
    await swapOff(host, params.path);
    // systemd notices a swapoff with a delay, and would skip the start until then.
    await systemctl(host, failureMessage(params), 'daemon-reload');
  }
  await systemctl(host, failureMessage(params), 'start', unitOf(params));
}

async function unmask(host: Host, params: SwapParams): Promise<void> {
  const path = unitPath(unitOf(params));
  if ((await host.stat(path))?.target === MASK) await host.removeEntry(path);
}

async function turnOn(host: Host, params: SwapParams): Promise<void> {
  const controlsKernel = await ownsKernel(host);
  if (controlsKernel) await makeSwap(host, params);
  await unmask(host, params);
  await putUnit(host, unitOf(params), unitText(params));
  await systemctl(host, failureMessage(params), 'daemon-reload');
  await systemctl(host, failureMessage(params), 'enable', unitOf(params));
  if (controlsKernel) await activate(host, params, params.priority ?? null);
}

async function turnOff(host: Host, params: SwapParams): Promise<void> {
  await swapOff(host, params.path);
  const unit = await readUnit(host, params);
  if (unit !== undefined && unit !== 'masked') await systemctl(host, failureMessage(params), 'disable', unitOf(params));
  await dropUnits(host, [unitOf(params)]);
  await host.makeLink(unitPath(unitOf(params)), MASK);
  await systemctl(host, failureMessage(params), 'daemon-reload');
}

/** Returns the active swaps that applying `params` turns off, permanently or to change them. */
async function interruptedSwaps(host: Host, params: SwapParams): Promise<readonly ActiveSwap[]> {
  const { path, on, sizeMiB, priority = null } = params;
  const isResized = sizeMiB !== undefined && sizeMiB !== (await fileSizeMiB(host, path));
  return (await activeSwaps(host, path)).filter((swap) => !on || isResized || swap.priority !== priority);
}

async function restore(host: Host, params: SwapParams, { paths = {}, state = {} }: Prior): Promise<void> {
  const { path } = params;
  if (state.active !== true) await swapOff(host, path);
  if (state.sizeMiB === null) await deleteSwapFile(host, path);
  if (typeof state.sizeMiB === 'number' && state.sizeMiB > 0 && state.sizeMiB !== (await fileSizeMiB(host, path)))
    await makeSwap(host, { path, sizeMiB: state.sizeMiB });
  const unit = await readUnit(host, params);
  if (unit !== undefined && unit !== 'masked') await systemctl(host, failureMessage(params), 'disable', unitOf(params));
  await restorePaths(host, paths);
  await systemctl(host, failureMessage(params), 'daemon-reload');
  if (state.enabled === true) await systemctl(host, failureMessage(params), 'enable', unitOf(params));
  if (state.active !== true || !(await ownsKernel(host))) return;
  if (path === 'all' || (await readUnit(host, params)) !== undefined) return activate(host, params, state.priority);
  await swapOnWithoutUnit(host, path, state.priority);
}

async function remove(host: Host, params: SwapParams): Promise<void> {
  const { path, on, sizeMiB } = params;
  const unit = await readUnit(host, params);
  if (unit === undefined) return;
  if (!on) await unmask(host, params);
  else if (unit !== 'masked') {
    await swapOff(host, path);
    if (sizeMiB !== undefined) await deleteSwapFile(host, path);
    await systemctl(host, failureMessage(params), 'disable', unitOf(params));
    await dropUnits(host, [unitOf(params)]);
  }
  await systemctl(host, failureMessage(params), 'daemon-reload');
}

/** Manages swap through a systemd unit, or disables it by masking the unit. */
export const swapProvider: Provider<SwapParams, SwapState> = {
  textProperties: ['unit'],
  want,
  read: (host, wanted) => readEach(wanted, (params) => read(host, params)),
  async write(host, changes) {
    for (const { params } of changes) await (params.on ? turnOn(host, params) : turnOff(host, params));
  },
  remove,
  async foresee(host, { params }) {
    if (!(await ownsKernel(host))) return;
    if (params.on) await preparationOf(host, params);
    if ((await interruptedSwaps(host, params)).length > 0) await requireRoomForPages(host, params.path);
  },
  warnings: (_params, state) => state?.warnings ?? [],
  async affects(host, { params, state, going, back }) {
    if (back !== undefined) return [];
    if (!(await ownsKernel(host)))
      return !going && (params.on || (await interruptedSwaps(host, params)).length > 0) ? [NO_EFFECT] : [];
    if (going) return [];
    const used = usedMiB(await interruptedSwaps(host, params));
    return [
      ...(used === 0 ? [] : [diagnostic('swap_moved_to_memory', `moves ${used} MiB from swap into memory`)]),
      ...(state === undefined ? await bootWarnings(host, params) : []),
    ];
  },
  async capture(host, params) {
    const [active] = await activeSwaps(host, params.path);
    const hasFile = params.sizeMiB !== undefined && (await ownsKernel(host));
    const state = {
      enabled: await isEnabled(host, params),
      active: active !== undefined,
      ...(active !== undefined && params.path !== 'all' && { priority: active.priority }),
      ...(hasFile && { sizeMiB: await fileSizeMiB(host, params.path) }),
    };
    return { paths: await capturePaths(host, [unitPath(unitOf(params))]), state };
  },
  restore,
};
