import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Prior } from '../contract/prior.ts';
import type { Observed, Provider } from '../contract/provider.ts';
import { runChecked, succeeded } from '../host/checked.ts';
import { unitPath } from '../host/locations.ts';
import { requireRootOwnedPath } from '../host/own-path.ts';
import { dropUnits, putUnit, systemctl, unitsAt, unitTextAt } from '../host/own-units.ts';
import { capturePaths, restorePaths } from '../host/path-prior.ts';
import { folderOf } from '../host/paths.ts';
import { pendingSettings, recordPendingSettings } from '../host/pending-reboot.ts';
import { readEach } from '../host/read-each.ts';
import { insteadOf, textOf } from '../host/regular-file.ts';
import { isBindMountOf, rootAt } from './bound-from.ts';
import { desiredFlags, isPending, optionsInEffect, remount } from './live-options.ts';
import { isInFstab, isMountOf, type Mounted, mountedAt, systemMounts, withDefaults } from './mounted.ts';
import { FLAGS, fileSystemOptions, isBind, isListed, liveFlags, nameOf, removedOptions, resetOf } from './options.ts';
import { differingOptions } from './other-options.ts';
import type { MountParams } from './resource.ts';
import { optionsInUnit, unitOf, unitText } from './unit.ts';

export interface MountState {
  readonly unit: string;
  readonly enabled: boolean;
  readonly mounted: boolean;
  /** The desired options that are currently in effect, and any flags that should not be. */
  readonly options: readonly string[];
  /** Names of the options whose change a remount did not apply. */
  readonly pending: readonly string[];
  /** Names of the other options that differ in the kernel. Never compared. */
  readonly differing?: readonly string[];
}

type Snapshot = NonNullable<Prior['state']>;

const TIMEOUT_MS = 300_000;
const failureMessage = ({ path }: MountParams): string => `failed to mount ${path}`;

/** Returns a reason if something else is mounted at the path, or undefined if the mount matches. */
async function mountConflict(host: Host, params: MountParams, mounted: Mounted): Promise<string | undefined> {
  const { path, source, type, options } = params;
  if (isBind(options)) {
    const mountinfo = (await textOf(host, '/proc/1/mountinfo')) ?? '';
    const real = await host.query(['readlink', '--canonicalize', '--', source]);
    if (mountinfo === '' || isBindMountOf(mountinfo, path, succeeded(real) ? real.stdout.trim() : source))
      return undefined;
    return `${path} is a bind mount of ${rootAt(mountinfo, path)}, not ${source}. Unmount it and apply again.`;
  }
  if (await isMountOf(host, mounted, source, type)) return undefined;
  return `${path} has ${mounted.source} (${mounted.type}) mounted, not ${source} (${type}). Unmount it and apply again.`;
}

async function read(host: Host, params: MountParams): Promise<Observed<MountState>> {
  const { path, options } = params;
  if (isInFstab((await textOf(host, '/etc/fstab')) ?? '', path)) {
    return { is: 'unknown', reason: `${path} is in /etc/fstab. Remove either that line or this resource.` };
  }
  const mounted = mountedAt(await systemMounts(host), path);
  const reason = mounted && (await mountConflict(host, params, mounted));
  if (reason !== undefined) return { is: 'unknown', reason };
  const unit = await unitTextAt(host, unitOf(params));
  if (unit === undefined && mounted === undefined) return { is: 'absent' };
  const shown = (await unitsAt(host, [unitOf(params)])).get(unitOf(params));
  const state = {
    unit: unit ?? '',
    enabled: shown?.get('UnitFileState') === 'enabled',
    mounted: mounted !== undefined,
    options: mounted === undefined ? [] : await optionsInEffect(host, params, mounted),
    pending: (await pendingSettings(host, unitOf(params))).filter(
      (name) => mounted && isPending(mounted, options, name),
    ),
  };
  const differing =
    mounted && unit === unitText(params)
      ? differingOptions(await withDefaults(host, mounted, options), options).filter(
          (name) => !state.pending.includes(name),
        )
      : [];
  return { is: 'present', state: differing.length === 0 ? state : { ...state, differing } };
}

/** Creates the mount point. Throws if it already exists and is not empty. */
async function prepare(host: Host, { path }: MountParams): Promise<void> {
  const entry = await host.stat(path);
  if (entry === undefined) {
    return void (await runChecked(host, `failed to create ${path}`, {
      argv: ['mkdir', '-p', '--', path],
      timeoutMs: TIMEOUT_MS,
    }));
  }
  if (entry.type !== 'directory') throw new ResourceError('not_a_directory', insteadOf('a directory', path, entry));
  const inside = await host.query(['find', path, '-mindepth', '1', '-maxdepth', '1', '-print', '-quit']);
  if (succeeded(inside) && inside.stdout.trim() === '') return;
  throw new ResourceError('not_empty', `${path} is not empty. The mount would hide its contents.`, {
    hint: 'Move the contents away, apply again, and move them back.',
  });
}

async function write(host: Host, params: MountParams): Promise<void> {
  await requireRootOwnedPath(host, params.path);
  const unit = unitOf(params);
  const mounted = mountedAt(await systemMounts(host), params.path);
  if (mounted === undefined) await prepare(host, params);
  else {
    // Remount before replacing the unit. It is the only record of removed options, and must keep working at boot.
    const from = optionsInUnit(await unitTextAt(host, unit));
    const flags = await desiredFlags(host, params, mounted, from);
    await remount(host, params, mounted, { from, to: params.options, flags });
  }
  await putUnit(host, unit, unitText(params));
  await systemctl(host, failureMessage(params), 'daemon-reload');
  if (mounted === undefined) {
    const start = { argv: ['systemctl', 'start', unit], timeoutMs: TIMEOUT_MS };
    await runChecked(host, failureMessage(params), start, `See "journalctl -u ${unit}" on the host.`);
    await recordPendingSettings(host, unit, []);
  }
  // Enable it last, because a required mount that fails sends the next boot to an emergency shell.
  await systemctl(host, failureMessage(params), 'reenable', unit);
}

/** Describes the option changes that a remount cannot be relied on to apply. Values may be secrets. */
async function deferredChanges(host: Host, params: MountParams, unit: string): Promise<readonly DiagnosticText[]> {
  const mounted = mountedAt(await systemMounts(host), params.path);
  if (mounted === undefined || isBind(params.options)) return [];
  const previous = optionsInUnit(unit);
  const isFixed = (option: string): boolean => resetOf(mounted.type, option) === undefined;
  const removed = removedOptions(previous, params.options).filter((option) => isListed(mounted, option));
  const added = fileSystemOptions(params.options).filter((option) => !previous.includes(option));
  return [
    ...removed
      .filter(isFixed)
      .map((option) =>
        diagnostic('waits_for_reboot', `the option ${nameOf(option)} stays in effect until the next boot`),
      ),
    ...added
      .filter((option) => isFixed(option) && !isListed(mounted, option))
      .map((option) =>
        diagnostic('waits_for_reboot', `the option ${nameOf(option)} may take effect only at the next boot`),
      ),
  ];
}

/** Snapshots of earlier releases have only these flags, as `options`. The rest are recorded as `otherFlags`. */
const BASIC_FLAGS = ['ro', 'noexec', 'nosuid', 'nodev', 'noatime'];

const flagsOfSnapshot = (mounted: Mounted): Readonly<Record<'options' | 'otherFlags', string[]>> => ({
  options: liveFlags(mounted).filter((flag) => BASIC_FLAGS.includes(flag)),
  otherFlags: liveFlags(mounted).filter((flag) => !BASIC_FLAGS.includes(flag)),
});

/** Remounts with the flags in a snapshot and the options in the restored unit. `from` are the options being undone. */
async function restoreOptions(
  host: Host,
  params: MountParams,
  from: readonly string[],
  state: Snapshot,
): Promise<void> {
  const mounted = mountedAt(await systemMounts(host), params.path);
  if (mounted === undefined || !Array.isArray(state.options)) return;
  const otherFlags = Array.isArray(state.otherFlags) ? state.otherFlags : flagsOfSnapshot(mounted).otherFlags;
  const recorded = [...state.options, ...otherFlags];
  const flags = FLAGS.filter((flag) => recorded.includes(flag));
  const unit = await unitTextAt(host, unitOf(params));
  // If the mount had no unit, its other options are unknown, so they stay.
  await remount(host, params, mounted, { from, to: unit === undefined ? params.options : optionsInUnit(unit), flags });
}

async function unmount(host: Host, params: MountParams): Promise<void> {
  if (mountedAt(await systemMounts(host), params.path) === undefined) return;
  await requireRootOwnedPath(host, params.path);
  const argv = ['umount', '--', params.path];
  const hint = `See what uses it with "fuser -vm ${params.path}" on the host.`;
  await runChecked(host, `failed to unmount ${params.path}`, { argv, timeoutMs: TIMEOUT_MS }, hint);
}

async function remove(host: Host, params: MountParams): Promise<void> {
  if ((await unitTextAt(host, unitOf(params))) === undefined) return;
  await unmount(host, params);
  await systemctl(host, `failed to disable the mount ${params.path}`, 'disable', unitOf(params));
  if (await dropUnits(host, [unitOf(params)])) await systemctl(host, failureMessage(params), 'daemon-reload');
}

/** Returns the mount point and any ancestors that would have to be created. */
async function missingDirectories(host: Host, { path }: MountParams): Promise<readonly string[]> {
  const missing: string[] = [];
  for (
    let directory = path;
    directory !== '/' && (await host.stat(directory)) === undefined;
    directory = folderOf(directory)
  )
    missing.push(directory);
  return missing;
}

/** Manages each mount as an ordinary systemd mount unit. */
export const mountProvider: Provider<MountParams, MountState> = {
  textProperties: ['unit'],
  want: (params) => ({ unit: unitText(params), enabled: true, mounted: true, options: params.options }),
  read: (host, wanted) => readEach(wanted, (params) => read(host, params)),
  async write(host, changes) {
    for (const { params } of changes) await write(host, params);
  },
  remove,
  gone: ({ unit }) => unit === '',
  warnings: (_params, state) => [
    ...(state?.pending ?? []).map((name) =>
      diagnostic('waits_for_reboot', `the change to the option ${name} may not be in effect until the next boot`),
    ),
    ...(state?.differing ?? []).map((name) =>
      diagnostic(
        'setting_not_in_effect',
        `the kernel does not list the option ${name} as declared`,
        'compare with findmnt, and mount it again or change `options`',
      ),
    ),
  ],
  affects: async (host, { params, state, going, back }) =>
    going || back !== undefined ? [] : deferredChanges(host, params, state?.unit ?? ''),
  async capture(host, params) {
    const shown = (await unitsAt(host, [unitOf(params)])).get(unitOf(params));
    const mounted = mountedAt(await systemMounts(host), params.path);
    const flags = mounted === undefined ? {} : flagsOfSnapshot(mounted);
    const state = { enabled: shown?.get('UnitFileState') === 'enabled', mounted: mounted !== undefined, ...flags };
    const paths = [unitPath(unitOf(params)), ...(await missingDirectories(host, params))];
    return { paths: await capturePaths(host, paths), state };
  },
  async restore(host, params, { paths = {}, state = {} }) {
    const unit = unitOf(params);
    if (state.mounted !== true) await unmount(host, params);
    const undone = await unitTextAt(host, unit);
    if (undone !== undefined) await systemctl(host, failureMessage(params), 'disable', unit);
    await restorePaths(host, paths);
    await systemctl(host, failureMessage(params), 'daemon-reload');
    if (state.enabled === true) await systemctl(host, failureMessage(params), 'enable', unit);
    if (state.mounted !== true) return;
    await requireRootOwnedPath(host, params.path);
    const isMounted = mountedAt(await systemMounts(host), params.path) !== undefined;
    if (!isMounted) await systemctl(host, failureMessage(params), 'start', unit);
    await restoreOptions(host, params, optionsInUnit(undone), state);
  },
};
