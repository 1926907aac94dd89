import type { KeyObject } from 'node:crypto';
import type { Protection } from './footprint.ts';
import type { Network } from './network.ts';
import type { PackageScope } from './package-scope.ts';

/** A file system entry. Symlinks are not followed. */
export interface Entry {
  readonly type: 'file' | 'directory' | 'link' | 'other';
  /** Permission bits, up to `0o7777`. */
  readonly mode: number;
  readonly owner: string;
  readonly group: string;
  readonly size: number;
  /** The target, for a symlink. */
  readonly target?: string;
}

/** The result for one path of `lookAll`. */
export type Looked =
  | {
      readonly is: 'there';
      readonly entry: Entry;
      /** The hex digest of a regular file. Omitted if the file is too large or changed while it was read. */
      readonly sha256?: string | undefined;
    }
  | { readonly is: 'absent' }
  | { readonly is: 'unknown'; readonly reason: string };

/** A file to write. It is replaced atomically, and never through a symlink (see `atomic file` in the agent). */
export interface FileWrite {
  readonly content: Uint8Array;
  readonly owner: string;
  readonly group: string;
  readonly mode: number;
  /** A command that validates the new content before it replaces the old. A `{}` argument is replaced with its path. */
  readonly validate?: readonly string[] | undefined;
  /** Allows a symlink at the path. The link is replaced, not followed. */
  readonly replacesLink?: boolean | undefined;
}

/** A file to write, with its path. */
export interface PlacedFile {
  readonly path: string;
  readonly file: FileWrite;
}

/** A directory to create, with its path. */
export interface PlacedDirectory {
  readonly path: string;
  readonly owner: string;
  readonly group: string;
  readonly mode: number;
}

/** Conditions for reading a file whose content others may later see. They are checked on the open file. */
export interface FileGuard {
  /** The file must have no other hard links. */
  readonly sole?: true;
  /**
   * The file must belong to this user, who will be able to read the content, unless only root could have put it there.
   */
  readonly owner?: string;
  /** The file must still have this mode, which was observed earlier and will be given to the copy. */
  readonly mode?: number;
}

/** A command to run. Arguments are passed directly, without a shell. */
export interface Command {
  readonly argv: readonly string[];
  /**
   * Further commands to run in sequence, stopping at the first failure. This avoids starting a unit for each small
   * step.
   */
  readonly next?: readonly (readonly string[])[] | undefined;
  readonly user?: string | undefined;
  readonly directory?: string | undefined;
  /**
   * Added to `LC_ALL=C.UTF-8`, `PATH` and `DEBIAN_FRONTEND=noninteractive`. May contain secrets, because it is never
   * logged or put in argv.
   */
  readonly environment?: Readonly<Record<string, string>> | undefined;
  readonly input?: string | undefined;
  readonly timeoutMs: number;
  /** Allocates a terminal, for programs that only show progress on one. */
  readonly tty?: boolean | undefined;
  /** Reports a timeout without killing the command. For programs such as dpkg that must not be interrupted. */
  readonly uninterruptible?: boolean | undefined;
  /** Bind mounts that only this command sees, as source files by mount point. */
  readonly bind?: Readonly<Record<string, string>> | undefined;
}

/** Options for running a read-only query. */
export type Asker = Pick<Command, 'user' | 'directory' | 'environment' | 'input'>;

/** The result of a command. `stdout` and `stderr` hold the last 256 KiB. */
export interface Completed {
  readonly exitCode: number | null;
  readonly signal: string | null;
  readonly timedOut: boolean;
  /** Zero-based index of the last command that was started, if there were several. */
  readonly reached?: number | undefined;
  /** A notice about programs that it left running in the background, which were stopped. */
  readonly backgroundNotice?: string | undefined;
  readonly stdout: string;
  readonly stderr: string;
}

/** A site's own program that decides whether a resource has work to do. */
export interface Guard {
  readonly argv: readonly string[];
  readonly as?: Asker | undefined;
  /** Exit status 0 leads to a change, as with `onlyIf`. By default it means that there is nothing to do. */
  readonly actsOnSuccess?: true;
}

/** The result of a guard. */
export interface GuardResult extends Completed {
  /** Set if the read-only file system got in the guard's way, for example the guard's own error message. */
  readonly obstacle?: string | undefined;
  /** The reason that a required check for denied writes did not run. */
  readonly untraced?: string | undefined;
}

/** An artifact's archive format. `file` means a single unpacked file. */
export type ArtifactFormat = 'tar' | 'tar.gz' | 'tar.xz' | 'tar.zst' | 'zip' | 'deb' | 'file';

/** An artifact to download, verify and unpack into a directory. */
export interface Unpacking {
  /** The target directory, which is replaced if it exists. Its parent must exist and belong to root. */
  readonly folder: string;
  /** The checksum of the whole download. */
  readonly sha256: string;
  /** The download source. Defaults to the controller. Headers may contain secrets. */
  readonly from?: { readonly url: string; readonly headers: Readonly<Record<string, string>> } | undefined;
  readonly format: ArtifactFormat;
  /** The name and mode for the `file` format. */
  readonly as: { readonly name: string; readonly mode: number };
  /** The number of leading directories to strip from each entry. */
  readonly strip: number;
  /** Whether to keep the setuid, setgid and sticky bits. */
  readonly setuid: boolean;
  readonly owner: string;
  readonly group: string;
  /** The limit for both the download and the unpacked size. */
  readonly maxBytes: number;
  readonly maxEntries: number;
  /** Only downloads it, for a later request to unpack. The parent of `folder` may be missing. */
  readonly downloadOnly?: true;
  /** The download timeout. */
  readonly timeoutMs: number;
}

/** A pending action, such as a service restart or a command that a changed file has triggered. */
export interface PendingRestart {
  readonly action: 'restart' | 'reload' | 'run';
  /** The resource that triggered it, as `KIND:KEY`. */
  readonly because: string;
  /** Set in a plan, which has not made the change. */
  readonly isPlanned?: true;
}

/** The agent's connection to the controller, for resources that might break it. */
export interface HostLink {
  readonly controller: { readonly host: string; readonly port: number };
  /** The other controllers, which the agent must be able to reach after a takeover. */
  readonly standbys?: readonly HostLink['controller'][];
  /** A one-line file with the time when the agent was last connected, as machine uptime in hundredths of a second. */
  readonly witness: string;
  /** Drops the connection and reconnects. Resolves to false if that doesn't succeed within `withinMs`. */
  reconnect(withinMs: number): Promise<boolean>;
}

/** A request for the controller to sign a service certificate for this host. */
export interface CertificateRequest {
  /** The certificate's declared path. */
  readonly path: string;
  /** The names as declared. */
  readonly names: readonly string[];
  /** The private key, used for proof of possession. It never leaves the host. */
  readonly key: KeyObject;
}

/** A local port, and the SNI name to request. */
export interface PortQuestion {
  readonly port: number;
  readonly serverName?: string | undefined;
}

/** The result of a TLS probe: a DER certificate, no TLS at all, or `unknown` if the probe was inconclusive. */
export type Presented =
  | { readonly is: 'certificate'; readonly der: Uint8Array }
  | { readonly is: 'no TLS' }
  | { readonly is: 'unknown'; readonly reason: string };

/** The interface through which providers access a host. The agent implements it, and tests use an in-memory fake. */
export interface Host {
  /** Returns the entry at a path, or undefined if there is none. */
  stat(path: string): Promise<Entry | undefined>;
  /** Lists a directory, sorted by name. Returns an empty array if it doesn't exist. */
  list(path: string): Promise<readonly string[]>;
  /** Reads a regular file without following symlinks. */
  readFile(path: string, only?: FileGuard): Promise<Uint8Array>;
  writeFile(path: string, file: FileWrite): Promise<void>;
  /**
   * Writes files in order, stopping at the first failure. Faster than separate writes, because it syncs only once.
   * Optional, so call it through `putFiles`.
   */
  writeFiles?(files: readonly PlacedFile[]): Promise<void>;
  makeDirectory(
    path: string,
    options: { readonly owner: string; readonly group: string; readonly mode: number },
  ): Promise<void>;
  /**
   * Creates directories in order, stopping at the first failure. Existing ones get the given owner, group and mode. An
   * optional, faster alternative to separate calls.
   */
  makeDirectories?(directories: readonly PlacedDirectory[]): Promise<void>;
  /** Atomically creates or replaces a symlink. */
  makeLink(path: string, target: string): Promise<void>;
  setAttributes(
    path: string,
    options: { readonly owner: string; readonly group: string; readonly mode: number },
  ): Promise<void>;
  /**
   * Throws if a write for this owner would be refused because other users could tamper with the path's directories.
   * Missing directories are fine. Read-only. Omitted by hosts with no other users.
   */
  refusePlace?(path: string, options: { readonly owner: string; readonly group: string }): Promise<void>;
  /** Returns the given paths that are immutable or append-only. Omitted by hosts without file attributes. */
  protections?(paths: readonly string[]): Promise<ReadonlyMap<string, Protection>>;
  /** Removes a file, a symlink or an empty directory. */
  removeEntry(path: string): Promise<void>;
  /** Set in a plan or drift check, which never writes. Agents up to 0.2.0 omit it. */
  readonly isPlan?: true;
  /** Runs a read-only command directly, with a 30 s timeout. It runs as root in `/` unless `as` overrides that. */
  query(argv: readonly string[], as?: Asker): Promise<Completed>;
  /** Like `query`, on a read-only file system. Omitted by hosts that have none. Call it through `runGuard`. */
  guard?(guard: Guard): Promise<GuardResult>;
  /** Runs a command that may change the host, in a transient systemd unit that outlives the agent. */
  run(command: Command): Promise<Completed>;
  /** Downloads and unpacks an artifact in a unit that outlives the agent. The directory appears atomically. */
  unpack(artifact: Unpacking): Promise<void>;
  /** Call `pendingRestarts(host, service)` instead. This name stays, because packs also run on older agents. */
  owed(service: string): Promise<readonly PendingRestart[]>;
  /** Marks a service's pending actions as done. */
  settle(service: string): Promise<void>;
  /**
   * If present, `write` may return before `check` has finished. The resource with these `params` fails if it rejects.
   * See `Provider.canOverlap`.
   */
  deferCheck?(params: object, check: Promise<void>): void;
  /** The other packages on this host and the planned transactions. Set for the package kinds. */
  readonly packageScope?: PackageScope | undefined;
  /** Omitted if there is no connection that could be broken. */
  readonly link?: HostLink | undefined;
  /**
   * Stats many paths, with file hashes if `digests` is set, and returns the results in order. Unchanged files aren't
   * read again. Optional, so call it through `lookAll`.
   */
  lookAll?(paths: readonly string[], options: { readonly digests: boolean }): Promise<readonly Looked[]>;
  /**
   * Returns a parsed system file, or undefined if it doesn't exist. The result is cached until the file changes, so
   * always pass the same `parse`. Optional, so call it through `parsedFile`.
   */
  parsed?<Value>(path: string, parse: (bytes: Uint8Array) => Value): Promise<Value | undefined>;
  /**
   * Returns unit properties by unit name, formatted as by `systemctl show`, or undefined if the query needs systemctl.
   * An optional fast path.
   */
  units?(
    names: readonly string[],
    properties: readonly string[],
  ): Promise<ReadonlyMap<string, ReadonlyMap<string, string>> | undefined>;
  /** Has the controller sign a certificate, and returns it as PEM. Omitted by hosts without a controller. */
  certify?(request: CertificateRequest): Promise<string>;
  /**
   * Connects to a local port and returns the certificate that it serves. Available in plans, on hosts that support it.
   */
  presented?(question: PortQuestion): Promise<Presented>;
  /** Gathers fresh facts, if the host supports it. */
  facts?(): Promise<unknown>;
  /** Returns the current listeners and connections, if the host supports it. */
  network?(): Promise<Network>;
  /** Waits for `ms` of simulated time. Omitted by hosts that run in real time. */
  pause?(ms: number): Promise<void>;
}
