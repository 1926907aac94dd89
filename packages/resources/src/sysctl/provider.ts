import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Observed, PlannedWrite, Provider } from '../contract/provider.ts';
import type { ConfigFile } from '../host/config-directory.ts';
import { NO_EFFECT } from '../host/kernel.ts';
import { capturePaths, restorePaths } from '../host/path-prior.ts';
import { predictedFailure } from '../host/predicted-failure.ts';
import { readEach, readTogether } from '../host/read-each.ts';
import { lookAtFile, textOf } from '../host/regular-file.ts';
import { dropFile, putText } from '../host/system-file.ts';
import {
  bootFiles,
  legacyConflict,
  modulePath,
  moduleText,
  overridePath,
  overridingFile,
  settingPath,
  settingText,
} from './boot-files.ts';
import { isFinal } from './final.ts';
import {
  differingInterfaces,
  kernelValue,
  loadModuleOf,
  readKey,
  setAndVerify,
  setInterfaces,
  setLive,
} from './live.ts';
import type { SysctlParams } from './resource.ts';
import { isSameValue, normalize } from './value.ts';

export interface SysctlState {
  /** Content of the file in /etc/sysctl.d. */
  readonly file: string;
  /** Current kernel value. It is the desired value if that is equivalent, or if this host cannot set it. */
  readonly live: string | null;
  /** Content of the file that loads the key's module at boot, if it has one. */
  readonly module?: string;
  /** The file that would set another value at boot. */
  readonly overriddenBy: string | null;
  /** Per-interface keys that the setting covers and that have another value. */
  readonly differingInterfaces: readonly string[] | null;
  /** Never compared. */
  readonly warning?: DiagnosticText;
}

async function liveValue(host: Host, { name, value }: SysctlParams): Promise<string | null> {
  const [desired, live] = [normalize(value), await kernelValue(host, name)];
  return live === undefined || (live !== null && isSameValue(name, desired, live)) ? desired : live;
}

async function read(host: Host, params: SysctlParams, files: readonly ConfigFile[]): Promise<Observed<SysctlState>> {
  const found = await lookAtFile(host, settingPath(params));
  if (found.is !== 'file') return found;
  const interfaces = await differingInterfaces(host, params, files);
  const warning = legacyConflict(files, params);
  const state = {
    ...(warning === undefined ? {} : { warning }),
    file: new TextDecoder().decode(found.bytes),
    live: await liveValue(host, params),
    ...(moduleText(params) === undefined ? {} : { module: (await textOf(host, modulePath(params))) ?? '' }),
    overriddenBy: overridingFile(files, params) ?? null,
    differingInterfaces: interfaces.length === 0 ? null : interfaces,
  };
  return { is: 'present', state };
}

/** Changes the running kernel first, so that a rejected value leaves no file to fail the next boot. */
async function write(host: Host, params: SysctlParams): Promise<void> {
  const { name } = params;
  const value = normalize(params.value);
  const files = await bootFiles(host);
  await loadModuleOf(host, name);
  const live = await liveValue(host, params);
  const isLocked = live !== value && live !== null && isFinal(name, live);
  if (live !== value && !isLocked) await setAndVerify(host, name, value, live);
  await setInterfaces(host, await differingInterfaces(host, params, files), value);
  await persist(host, params, files);
  if (isLocked) {
    throw new ResourceError('needs_start', `the kernel has locked ${name} = ${live} until the next boot.`, {
      hint: 'Reboot the host. The new value is already saved.',
    });
  }
}

async function persist(host: Host, params: SysctlParams, files: readonly ConfigFile[]): Promise<void> {
  const module = moduleText(params);
  if (module !== undefined) await putText(host, modulePath(params), module);
  await putText(host, settingPath(params), settingText(params));
  const others = files.filter(({ path }) => path !== overridePath(params));
  if (overridingFile(others, params) === undefined) await dropFile(host, overridePath(params));
  else await putText(host, overridePath(params), settingText(params));
}

async function affects(host: Host, { params, state, going, back }: PlannedWrite<SysctlParams, SysctlState>) {
  const { name } = params;
  const value = normalize(params.value);
  const live = await kernelValue(host, name);
  if (live === undefined && !going && back === undefined) {
    const inherited = await readKey(host, name);
    return inherited !== null && isSameValue(name, value, inherited) ? [] : [NO_EFFECT];
  }
  if (typeof live !== 'string' || back !== undefined) return [];
  if (going) return [diagnostic('kept_until_reboot', `the kernel keeps ${name} = ${live} until the next boot`)];
  const files = state === undefined ? await bootFiles(host) : [];
  const isLocked = isFinal(name, live) && live !== value;
  return [
    ...[legacyConflict(files, params) ?? []].flat(),
    ...(isLocked
      ? [predictedFailure(`${name} = ${live} is locked until a reboot, so the new value can only be saved`)]
      : []),
    ...(isFinal(name, value) && live !== value
      ? [
          diagnostic(
            'irreversible_change',
            `${name} = ${value} cannot be changed back without a reboot, not even by a rollback`,
          ),
        ]
      : []),
  ];
}

/** Manages kernel parameters, both in the running kernel and in one file each. */
export const sysctlProvider: Provider<SysctlParams, SysctlState> = {
  simulates: true,
  textProperties: ['file', 'module'],
  want(params) {
    const module = moduleText(params);
    const files = { file: settingText(params), ...(module === undefined ? {} : { module }) };
    return { ...files, live: normalize(params.value), overriddenBy: null, differingInterfaces: null };
  },
  read: (host, resources) =>
    readTogether(resources, async () => {
      const files = await bootFiles(host);
      return readEach(resources, (params) => read(host, params, files));
    }),
  async write(host, changes) {
    for (const { params } of changes) await write(host, params);
  },
  async remove(host, params) {
    for (const path of [overridePath(params), modulePath(params), settingPath(params)]) await dropFile(host, path);
  },
  affects,
  warnings: (_params, state) => (state?.warning === undefined ? [] : [state.warning]),
  async capture(host, params) {
    // A locked value cannot be rolled back live. It reverts on the next boot.
    const live = isFinal(params.name, normalize(params.value)) ? undefined : await kernelValue(host, params.name);
    // Adding the other files to `paths` would rename the properties that earlier snapshots are compared by.
    const override = (await textOf(host, overridePath(params))) ?? null;
    const module = (await textOf(host, modulePath(params))) ?? null;
    const state = { ...(live === undefined ? {} : { live }), override, module };
    return { paths: await capturePaths(host, [settingPath(params)]), state };
  },
  async restore(host, params, { paths = {}, state = {} }) {
    await restorePaths(host, paths);
    const { live, override, module } = state;
    for (const [path, text] of [
      [overridePath(params), override],
      [modulePath(params), module],
    ] as const) {
      if (text !== undefined) await (typeof text === 'string' ? putText(host, path, text) : dropFile(host, path));
    }
    const now = await kernelValue(host, params.name);
    if (typeof live === 'string' && typeof now === 'string' && now !== live) await setLive(host, params.name, live);
  },
};
