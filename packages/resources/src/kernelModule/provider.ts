import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, PlannedWrite, Provider } from '../contract/provider.ts';
import { REFRESH_INITRAMFS } from '../generated/programs.ts';
import { runChecked } from '../host/checked.ts';
import { NO_EFFECT, ownsKernel } from '../host/kernel.ts';
import { capturePaths, restorePaths } from '../host/path-prior.ts';
import { pendingSettings, recordPendingSettings } from '../host/pending-reboot.ts';
import { readEach } from '../host/read-each.ts';
import { lookAtFile, textOf } from '../host/regular-file.ts';
import { dropFile, putText } from '../host/system-file.ts';
import { changedOptions, loadPath, loadText, optionsPath, optionsText } from './files.ts';
import { isInUse, moduleStatus } from './live.ts';
import type { KernelModuleParams } from './resource.ts';
import { moduleWarnings } from './warnings.ts';

export interface KernelModuleState {
  /** Content of the file that loads the module at boot, or '' if there is none. */
  readonly load: string;
  /** Content of the file in /etc/modprobe.d, or '' if there is none. */
  readonly options: string;
  /** Whether the module is loaded. It is the desired value if an apply cannot change it; `warnings` then reports that. */
  readonly loaded: boolean;
  readonly warnings?: readonly DiagnosticText[];
}

const TIMEOUT_MS = 60_000;
const INITRAMFS_TIMEOUT_MS = 1_800_000;
const UPDATE_INITRAMFS = '/usr/sbin/update-initramfs';
const DRACUT = '/usr/bin/dracut';

const pendingId = ({ name }: KernelModuleParams): string => `module-${name}`;

const savedOptions = async (host: Host, params: KernelModuleParams): Promise<string> =>
  (await textOf(host, optionsPath(params))) ?? '';

const setFile = (host: Host, path: string, text: string): Promise<unknown> =>
  text === '' ? dropFile(host, path) : putText(host, path, text);

const isUnloadable = async (host: Host, name: string): Promise<boolean> =>
  (await moduleStatus(host, name)) === 'loaded' && !(await isInUse(host, name));

async function read(host: Host, params: KernelModuleParams): Promise<Observed<KernelModuleState>> {
  const { name, blacklist } = params;
  const [load, options] = [await lookAtFile(host, loadPath(params)), await lookAtFile(host, optionsPath(params))];
  if (load.is === 'unknown') return load;
  if (options.is === 'unknown') return options;
  if (load.is === 'absent' && options.is === 'absent') return { is: 'absent' };
  const files = {
    load: load.is === 'absent' ? '' : new TextDecoder().decode(load.bytes),
    options: options.is === 'absent' ? '' : new TextDecoder().decode(options.bytes),
  };
  if (!(await ownsKernel(host))) return { is: 'present', state: { ...files, loaded: !blacklist } };
  const status = await moduleStatus(host, name);
  const loaded = blacklist && status === 'loaded' ? !(await isInUse(host, name)) : status !== 'not loaded';
  const changed = [
    ...(await pendingSettings(host, pendingId(params))),
    ...changedOptions(files.options, optionsText(params)),
  ];
  return { is: 'present', state: { ...files, loaded, warnings: await moduleWarnings(host, params, changed) } };
}

async function refuseBuiltIn(host: Host, { name, blacklist }: KernelModuleParams): Promise<void> {
  if (!blacklist || !(await ownsKernel(host)) || (await moduleStatus(host, name)) !== 'built in') return;
  throw new ResourceError('built_in', `cannot blacklist ${name}: it is built into the running kernel.`, {
    hint: 'Remove the declaration for this host, or boot a kernel that has it as a module.',
  });
}

async function refreshInitramfs(host: Host, { name }: KernelModuleParams): Promise<void> {
  if (!(await ownsKernel(host)) || ((await host.stat(UPDATE_INITRAMFS)) ?? (await host.stat(DRACUT))) === undefined)
    return;
  const argv = ['sh', '-c', REFRESH_INITRAMFS, 'refresh-initramfs', name];
  const command = { argv, timeoutMs: INITRAMFS_TIMEOUT_MS, uninterruptible: true };
  await runChecked(host, `failed to update the initramfs for ${name}`, command, 'Check the free space in /boot.');
}

async function load(host: Host, params: KernelModuleParams): Promise<void> {
  await runChecked(
    host,
    `failed to load the module ${params.name}`,
    { argv: ['modprobe', '--', params.name], timeoutMs: TIMEOUT_MS },
    'Check its name and options. It may need another package of modules, or a reboot after a kernel upgrade.',
  );
  await recordPendingSettings(host, pendingId(params), []);
}

/** Unlike `modprobe --remove`, rmmod leaves the module's dependencies loaded. They may be declared too. */
const unload = (host: Host, name: string): Promise<unknown> =>
  runChecked(host, `failed to unload the module ${name}`, { argv: ['rmmod', '--', name], timeoutMs: TIMEOUT_MS });

/** Brings the running kernel in line with the file in /etc/modprobe.d, which had the content `before`. */
async function applyLive(host: Host, params: KernelModuleParams, before: string): Promise<void> {
  const { name, blacklist } = params;
  if (blacklist) {
    if (await isUnloadable(host, name)) await unload(host, name);
    return;
  }
  if ((await moduleStatus(host, name)) === 'not loaded') return load(host, params);
  const changed = changedOptions(before, optionsText(params));
  if (changed.length === 0) return;
  await recordPendingSettings(host, pendingId(params), [
    ...(await pendingSettings(host, pendingId(params))),
    ...changed,
  ]);
}

async function write(host: Host, params: KernelModuleParams): Promise<void> {
  await refuseBuiltIn(host, params);
  const before = await savedOptions(host, params);
  // Write the options first, so that they apply when the module is loaded.
  await setFile(host, optionsPath(params), optionsText(params));
  try {
    if (await ownsKernel(host)) await applyLive(host, params, before);
    if (before !== optionsText(params)) await refreshInitramfs(host, params);
  } catch (error) {
    // Leave nothing that could fail the next boot, or make the next plan look complete.
    await setFile(host, optionsPath(params), before);
    throw error;
  }
  await setFile(host, loadPath(params), loadText(params));
}

async function affects(
  host: Host,
  { params, state, going, back }: PlannedWrite<KernelModuleParams, KernelModuleState>,
) {
  if (back !== undefined) return [];
  if (!(await ownsKernel(host))) {
    if (going) return [];
    const isLoaded = (await moduleStatus(host, params.name)) !== 'not loaded';
    return isLoaded === !params.blacklist && Object.keys(params.options).length === 0 ? [] : [NO_EFFECT];
  }
  if (!going) return state === undefined ? moduleWarnings(host, params, Object.keys(params.options)) : [];
  const staysLoaded = !params.blacklist && (await moduleStatus(host, params.name)) === 'loaded';
  return staysLoaded ? [diagnostic('kept_until_reboot', `${params.name} stays loaded until the next boot`)] : [];
}

/** Loads or blacklists kernel modules, both in the running kernel and in files for the next boot. */
export const kernelModuleProvider: Provider<KernelModuleParams, KernelModuleState> = {
  textProperties: ['options'],
  want: (params) => ({ load: loadText(params), options: optionsText(params), loaded: !params.blacklist }),
  read: (host, wanted) => readEach(wanted, (params) => read(host, params)),
  async write(host, changes) {
    for (const { params } of changes) await write(host, params);
  },
  async remove(host, params) {
    await dropFile(host, loadPath(params));
    if (await dropFile(host, optionsPath(params))) await refreshInitramfs(host, params);
  },
  foresee: (host, { params }) => refuseBuiltIn(host, params),
  warnings: (_params, state) => state?.warnings ?? [],
  affects,
  async capture(host, params) {
    const mayUnload =
      params.blacklist && (await ownsKernel(host)) && (await moduleStatus(host, params.name)) === 'loaded';
    const paths = await capturePaths(host, [loadPath(params), optionsPath(params)]);
    return { paths, ...(mayUnload && { state: { loaded: true } }) };
  },
  async restore(host, params, { paths = {}, state = {} }) {
    const undone = await savedOptions(host, params);
    await restorePaths(host, paths);
    if (undone !== (await savedOptions(host, params))) await refreshInitramfs(host, params);
    if (state.loaded === true && (await moduleStatus(host, params.name)) === 'not loaded') await load(host, params);
  },
};
