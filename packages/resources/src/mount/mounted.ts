import type { Host } from '../contract/host.ts';
import { succeeded } from '../host/checked.ts';
import { folderOf } from '../host/paths.ts';
import { textOf } from '../host/regular-file.ts';

/** One line of `/proc/PID/mounts`. */
export interface Mounted {
  readonly source: string;
  readonly type: string;
  readonly options: readonly string[];
}

/** Decodes the octal escapes used for whitespace. See proc(5). */
export const unescapeOctal = (field: string): string =>
  field.replace(/\\([0-7]{3})/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));

/** Returns the topmost mount at `path`, or undefined if there is none. */
export function mountedAt(mounts: string, path: string): Mounted | undefined {
  const lines = mounts.split('\n').map((line) => line.split(' ').map(unescapeOctal));
  const line = lines.findLast(([, at]) => at === path);
  if (line === undefined) return undefined;
  const [source = '', , type = '', options = ''] = line;
  return { source, type, options: options.split(',') };
}

/** Returns the mount that holds `path`, which must be absolute and free of symlinks. */
export const mountContaining = (mounts: string, path: string): Mounted | undefined =>
  mountedAt(mounts, path) ??
  (path === '/' || !path.startsWith('/') ? undefined : mountContaining(mounts, folderOf(path)));

/** Returns true if `/etc/fstab` has an entry for `path`. */
export const isInFstab = (fstab: string, path: string): boolean =>
  fstab
    .split('\n')
    .some((line) => !line.trim().startsWith('#') && unescapeOctal(line.trim().split(/\s+/)[1] ?? '') === path);

/** Resolves a source to its current device. Sources that are not devices are returned unchanged. */
export async function deviceOf(host: Host, source: string): Promise<string> {
  const isTag = /^(UUID|LABEL|PARTUUID|PARTLABEL)=/.test(source);
  if (!isTag && !source.startsWith('/dev/')) return source;
  const named = isTag ? await host.query(['findfs', source]) : undefined;
  const device = named === undefined ? source : named.stdout.trim();
  if (device === '') return source;
  const real = await host.query(['readlink', '--canonicalize', '--', device]);
  return succeeded(real) ? real.stdout.trim() : device;
}

/** Adds the declared options that ext4 does not list because they are defaults in its superblock. */
export async function withDefaults(host: Host, mounted: Mounted, options: readonly string[]): Promise<Mounted> {
  if (mounted.type !== 'ext4' || !options.some((option) => /^(discard|nobarrier|nodelalloc|data=)/.test(option)))
    return mounted;
  const device = await deviceOf(host, mounted.source);
  const all = (await textOf(host, `/proc/fs/ext4/${device.split('/').at(-1)}/options`))?.split('\n');
  return { ...mounted, options: mounted.options.concat(options.filter((option) => all?.includes(option))) };
}

/** File system types that the kernel may report under another name. */
const SHOWN_AS: Readonly<Record<string, readonly string[]>> = {
  nfs: ['nfs4'],
  cifs: ['smb3'],
  smb3: ['cifs'],
  ntfs: ['fuseblk', 'ntfs3'],
  exfat: ['fuseblk'],
  'ntfs-3g': ['fuseblk'],
};

/**
 * Returns true if the mount has this source and type. Devices are resolved because they have many names. Remote sources
 * are compared as written.
 */
export async function isMountOf(host: Host, mounted: Mounted, source: string, type: string): Promise<boolean> {
  if (mounted.type !== type && SHOWN_AS[type]?.includes(mounted.type) !== true) return false;
  const device = await deviceOf(host, source);
  if (device.startsWith('/dev/')) return device === mounted.source || device === (await deviceOf(host, mounted.source));
  const isRemote = /^(\/\/|[^/]+:)/.test(source);
  return !isRemote || mounted.source.replace(/\/+$/, '') === source.replace(/\/+$/, '');
}

const TAGS: Readonly<Record<string, string>> = {
  UUID: 'by-uuid',
  LABEL: 'by-label',
  PARTUUID: 'by-partuuid',
  PARTLABEL: 'by-partlabel',
};

/** Characters that udev does not escape in symlink names. */
const PLAIN = /[A-Za-z0-9#+\-.:=@_]/;

/**
 * Converts a source to the form used in a unit: `LABEL=data` becomes `/dev/disk/by-label/data`. Given a path, every
 * systemd version knows which device to wait for.
 */
export function sourceInUnit(source: string): string {
  const [, tag = '', value = ''] = /^([A-Z]+)=(.+)$/.exec(source) ?? [];
  const directory = TAGS[tag];
  if (directory === undefined) return source;
  const name = [...value.replace(/^"(.*)"$/, '$1')].map((char) =>
    PLAIN.test(char) || char > '\x7f' ? char : `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`,
  );
  return `/dev/disk/${directory}/${name.join('')}`;
}

export const systemMounts = async (host: Host): Promise<string> => (await textOf(host, '/proc/1/mounts')) ?? '';
