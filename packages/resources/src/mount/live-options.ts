import type { Host } from '../contract/host.ts';
import { runChecked, succeeded } from '../host/checked.ts';
import { pendingSettings, recordPendingSettings } from '../host/pending-reboot.ts';
import { type Mounted, mountContaining, mountedAt, systemMounts } from './mounted.ts';
import {
  FLAGS,
  fileSystemOptions,
  flagChanges,
  flagsAffectedBy,
  flagsOf,
  isBind,
  isContradicted,
  isListed,
  liveFlags,
  nameOf,
  removedOptions,
  resetOf,
} from './options.ts';
import type { MountParams } from './resource.ts';
import { unitOf } from './unit.ts';

const TIMEOUT_MS = 300_000;

/** File systems that have only the flags in their options. Others add their own, such as `lazytime` for f2fs. */
const PLAIN_TYPES = /^(ext[234]|xfs|btrfs|vfat|tmpfs|ramfs|nfs4?|cifs|smb3)$/;

/** Returns the flags that a mount may have without declaring them. A bind mount inherits its source's flags. */
async function inheritedFlags(host: Host, { source, options }: MountParams, mounted: Mounted) {
  if (!isBind(options)) return PLAIN_TYPES.test(mounted.type) ? [] : FLAGS;
  const real = await host.query(['readlink', '--canonicalize', '--', source]);
  const parent = mountContaining(await systemMounts(host), succeeded(real) ? real.stdout.trim() : source);
  return parent === undefined ? FLAGS : liveFlags(parent);
}

/** Returns the flags that the mount should have. `previous` are the options that it was last declared with. */
export async function desiredFlags(
  host: Host,
  params: MountParams,
  mounted: Mounted,
  previous: readonly string[] = [],
): Promise<readonly string[]> {
  const declared = flagsOf(params.options);
  const named = [...params.options.flatMap(flagsAffectedBy), ...flagsOf(previous)];
  const inherited = await inheritedFlags(host, params, mounted);
  // A bind mount shares these with its source, so removing them from its options cannot clear them.
  const isShared = (flag: string): boolean => isBind(params.options) && ['sync', 'lazytime'].includes(flag);
  const kept = liveFlags(mounted).filter(
    (flag) => inherited.includes(flag) && (!named.includes(flag) || isShared(flag)),
  );
  return FLAGS.filter((flag) => declared.includes(flag) || kept.includes(flag));
}

/** Returns the declared options that are in effect, followed by the flags that are in effect but should not be. */
export async function optionsInEffect(host: Host, params: MountParams, mounted: Mounted): Promise<readonly string[]> {
  const [desired, live] = [await desiredFlags(host, params, mounted), liveFlags(mounted)];
  const holds = (option: string): boolean =>
    [...flagsAffectedBy(option), ...flagsOf([option])].every(
      (flag) => desired.includes(flag) === live.includes(flag),
    ) && !isContradicted(mounted, option);
  return [...params.options.filter(holds), ...live.filter((flag) => !desired.includes(flag))];
}

/** The options that a mount had and should have, and the flags that it should end up with. */
export interface Remount {
  readonly from: readonly string[];
  readonly to: readonly string[];
  readonly flags: readonly string[];
}

/** Changes the options of a mounted file system, and records the changes that have to wait for the next boot. */
export async function remount(host: Host, params: MountParams, mounted: Mounted, change: Remount): Promise<void> {
  const { from, to, flags } = change;
  const removed = removedOptions(from, to);
  const added = fileSystemOptions(to).filter(
    (option) => !isListed(mounted, option) && (!from.includes(option) || isContradicted(mounted, option)),
  );
  const resets = removed.flatMap((option) => resetOf(mounted.type, option) ?? []);
  // With `bind`, only this mount point changes. Otherwise `ro` would also affect the source, or other subvolumes.
  const isMountPointOnly = isBind(to) || (mounted.type === 'btrfs' && flags.includes('ro'));
  const specific = isMountPointOnly || isRemote(mounted) ? [] : [...resets, ...added];
  const options = [...flagChanges(liveFlags(mounted), flags), ...specific];
  if (options.length > 0) await runRemount(host, params, [...(isMountPointOnly ? ['bind'] : []), ...options]);
  if (isBind(to)) return;
  const after = mountedAt(await systemMounts(host), params.path) ?? mounted;
  const touched = [...(await pendingSettings(host, unitOf(params))), ...removed.map(nameOf), ...added.map(nameOf)];
  await recordPendingSettings(
    host,
    unitOf(params),
    touched.filter((name) => isPending(after, to, name)),
  );
}

/** Network file systems reject a remount that changes their own options. */
const isRemote = ({ type }: Mounted): boolean => /^(nfs4?|cifs|smb3|ceph|fuse.*)$/.test(type);

/** Returns true if the kernel still lists a removed option, or does not list a declared one. */
export function isPending(mounted: Mounted, options: readonly string[], name: string): boolean {
  const declared = options.findLast((option) => nameOf(option) === name);
  if (declared === undefined) return mounted.options.some((live) => nameOf(live) === name);
  // The kernel lists a percentage as bytes.
  return !isListed(mounted, declared) && !declared.endsWith('%');
}

async function runRemount(host: Host, { path }: MountParams, options: readonly string[]): Promise<void> {
  const argv = ['mount', '-o', ['remount', ...options].join(','), '--', path];
  const hint = `Check the options and "dmesg". If the file system cannot change them while mounted, unmount ${path} and apply again.`;
  await runChecked(host, `failed to remount ${path}`, { argv, timeoutMs: TIMEOUT_MS }, hint);
}
