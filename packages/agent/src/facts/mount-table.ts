import { type FactSource, readText } from './source.ts';

/** One mounted file system. */
export interface Mount {
  readonly path: string;
  readonly device: string;
  readonly type: string;
  readonly options: string;
}

/** Pseudo file systems, which store no data. */
const KERNEL_TYPES = new Set(
  (
    'autofs binfmt_misc bpf cgroup cgroup2 configfs debugfs devpts devtmpfs efivarfs fusectl fuse.lxcfs hugetlbfs mqueue nsfs ' +
    'proc pstore ramfs rpc_pipefs securityfs selinuxfs squashfs sysfs tracefs'
  ).split(' '),
);

/** Mounts under these paths belong to containers, user sessions and services, and are transient. */
const TRANSIENT =
  /^\/((dev|proc|sys)(\/|$)|(run|snap|var\/lib\/(docker|containers|containerd|kubelet|machines|lxc|lxd))\/)/;

/** Returns true for a network file system, where querying free space can hang. */
export const isRemote = (mount: Mount): boolean =>
  /^(nfs|cifs|smb|9p|afs|ceph|gluster|lustre|ncp|fuse(\.|$))/.test(mount.type);

/** Returns the host's persistent mounts, sorted by path. If several share a path, the topmost wins. */
export function mountTable(source: Pick<FactSource, 'root'>): readonly Mount[] {
  const byPath = new Map(
    allMounts(source)
      .filter(isPersistent)
      .map((mount) => [mount.path, mount]),
  );
  return [...byPath.values()].sort((a, b) => (a.path < b.path ? -1 : 1)).slice(0, 1024);
}

/** Returns the mount points of network file systems, including automounts. */
export const networkMounts = (source: Pick<FactSource, 'root'>): ReadonlySet<string> =>
  new Set(
    allMounts(source)
      .filter((mount) => isRemote(mount) || mount.type === 'autofs')
      .map(({ path }) => path),
  );

const allMounts = (source: Pick<FactSource, 'root'>): readonly Mount[] =>
  readText(source, '/proc/self/mountinfo')
    .split('\n')
    .flatMap((line) => parseMount(line) ?? []);

const isPersistent = ({ path, type }: Mount): boolean =>
  !KERNEL_TYPES.has(type) && !TRANSIENT.test(path) && (type !== 'overlay' || path === '/');

/** Parses a line of mountinfo. The optional fields end with a lone `-` (see proc_pid_mountinfo(5)). */
function parseMount(line: string): Mount | undefined {
  const [before, after] = line.split(' - ');
  const [, , , , path, options] = before?.split(' ') ?? [];
  const [type, device] = after?.split(' ') ?? [];
  if (path === undefined || options === undefined || type === undefined || device === undefined) return undefined;
  return { path: unescaped(path), device: unescaped(device), type, options };
}

/** Decodes the octal escapes used for spaces, tabs, newlines and backslashes. */
const unescaped = (text: string): string =>
  text.replace(/\\([0-7]{3})/g, (_, digits: string) => String.fromCharCode(Number.parseInt(digits, 8)));
