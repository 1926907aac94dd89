import type { Needs, SiteMode } from '@rolecall/protocol';
import { bytesOf, type Size } from './size.ts';

/**
 * A port that a role listens on. Before the first apply, preflight checks that it is free and reachable from its
 * clients.
 */
export interface PortInput {
  readonly name: string;
  readonly port: number;
  /** Path of a parameter that overrides the port number, e.g. `'sentinel.port'`. */
  readonly param?: string;
  /** Whether the port is used only if that parameter is set. */
  readonly optional?: boolean;
  /** Path of a parameter. The port is not used if that parameter is set. */
  readonly unless?: string;
  /**
   * Transport protocol.
   * @default 'tcp'
   */
  readonly transport?: 'tcp' | 'udp';
  /**
   * The systemd unit that owns the port once the role is up. Defaults to any unit whose name contains the role's name.
   */
  readonly unit?: string;
  /** The unit's name on the RHEL family, if it differs. */
  readonly unitOnRhel?: string;
  /** Units whose name ends with one of these may hold the port, because the role takes them over. */
  readonly takesOver?: string[];
  /**
   * Roles whose hosts must be able to reach the port. `'members'` means this role's own hosts.
   * @default []
   */
  readonly from?: readonly string[];
}

/** A port of another role that this role's hosts must reach, by name or number. */
export interface ReachInput {
  readonly role: string;
  readonly port: string | number;
  readonly transport?: 'tcp' | 'udp';
}

/** Requirements for the disk that holds a role's data. */
export interface DiskInput {
  readonly path: string;
  readonly size: Size;
  /** Requires a dedicated file system, separate from `/`. */
  readonly own?: boolean;
  /** Acceptable file system types, such as `xfs`. */
  readonly filesystems?: readonly string[];
  /** Requires a non-rotational disk. */
  readonly solid?: boolean;
}

/** Requirements that a host must meet before anything on it is changed. */
export interface NeedsInput {
  readonly cpus?: number;
  /** Requires one additional CPU for every `each` units of a parameter, e.g. `{ param: 'users', each: 100 }`. */
  readonly cpusFor?: { readonly param: string; readonly each: number };
  readonly memory?: Size;
  /** Requires memory of at least `times` the size given by a parameter, e.g. `{ param: 'heap', times: 2 }`. */
  readonly memoryFor?: { readonly param: string; readonly times: number };
  readonly disk?: DiskInput;
  /**
   * The supported families of distributions. Preflight refuses the others, and warns about an `'untested'` one. If
   * omitted, any host is accepted.
   * @example { debian: 'tested', rhel: 'untested' }
   */
  readonly families?: { readonly debian?: 'tested' | 'untested'; readonly rhel?: 'tested' | 'untested' };
  /** Supported OS releases, such as `'ubuntu 24.04'`. */
  readonly os?: readonly string[];
  /** Minimum versions of Debian packages in dpkg notation, e.g. `{ 'redis-server': '5:7' }`. */
  readonly packages?: Readonly<Record<string, string>>;
  readonly swap?: 'off';
  /** Restricts the role to sites in this mode, e.g. `'demo'` for a role whose data is disposable. */
  readonly mode?: SiteMode;
  readonly listens?: readonly PortInput[];
  readonly reaches?: readonly ReachInput[];
}

const diskOf = ({ path, size, own, filesystems, solid }: DiskInput): Needs['disk'] => ({
  path,
  size: bytesOf(size),
  ...(own === undefined ? {} : { own }),
  ...(filesystems === undefined ? {} : { filesystems: [...filesystems] }),
  ...(solid === undefined ? {} : { solid }),
});

/** Normalises requirements to plain data, with sizes in bytes. */
export const needsOf = ({ memory, disk, os, packages, listens, reaches, ...others }: NeedsInput): Needs => ({
  ...others,
  ...(packages === undefined ? {} : { packages: { ...packages } }),
  ...(memory === undefined ? {} : { memory: bytesOf(memory) }),
  ...(disk === undefined ? {} : { disk: diskOf(disk) }),
  ...(os === undefined ? {} : { os: [...os] }),
  ...(listens === undefined
    ? {}
    : { listens: listens.map((port) => ({ transport: 'tcp', ...port, from: [...(port.from ?? [])] })) }),
  ...(reaches === undefined ? {} : { reaches: reaches.map((port) => ({ transport: 'tcp', ...port })) }),
});
