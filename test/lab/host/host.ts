import type { HostPlace } from '@rolecall/lab';
import { LabError, leaderOf, renewDisk } from '@rolecall/lab';
import type { CommandOptions, CommandResult } from '@rolecall/lab/command';
import { cutTraffic, healTraffic, losePackets } from '../network/faults.ts';
import { addressOfHost } from '../network/subnet.ts';
import { type BootOptions, bootHost } from './boot.ts';
import { execInside } from './exec.ts';
import { copyInside, readFileInside, writeFileInside } from './files.ts';
import { firstFiles } from './first-files.ts';
import { killHost, stopHost } from './halt.ts';

/** A throwaway machine with systemd as PID 1. */
export interface LabHost {
  readonly name: string;
  /** IPv4 address on the lab's bridge. */
  readonly address: string;
  /**
   * Checks whether the host is running. A container that rebooted from inside stays off until it is started, while a
   * virtual machine comes back by itself.
   */
  isRunning(): boolean;
  /**
   * Runs `argv` as root in /root with a clean environment, and returns the result regardless of the exit code. Throws
   * LabError `timeout` after `timeoutMs` (default 3 minutes), which is extended for an emulated virtual machine.
   */
  exec(argv: readonly string[], options?: CommandOptions): Promise<CommandResult>;
  /** Boots the host with its existing disk, unless it is running. Also waits for a rebooting VM to come back. */
  start(options?: BootOptions): Promise<void>;
  /** Shuts the host down cleanly. */
  stop(): Promise<void>;
  /**
   * Simulates a power cut by killing all processes. A virtual machine loses whatever it has not synced. A container
   * keeps it, because it shares this machine's page cache.
   */
  kill(): Promise<void>;
  /** Kills the host and boots a replacement with an empty disk and the same name and address. */
  rebuild(): Promise<void>;
  /** Drops all traffic, including to the gateway, until `heal` is called. Persists across reboots. */
  cut(): Promise<void>;
  /** Drops the given percentage (0 to 100) of packets in both directions, until `heal` is called. */
  lose(percent: number): Promise<void>;
  /** Undoes `cut` and `lose`. */
  heal(): Promise<void>;
  readFile(path: string): Promise<string>;
  /** Writes a file and creates its parent directories. `mode` is octal and defaults to "644". */
  writeFile(path: string, content: string | Uint8Array, mode?: string): Promise<void>;
  /** Copies a local file, or a directory's contents, to exactly `remotePath` on the host. The copy is owned by root. */
  copyTo(localPath: string, remotePath: string): Promise<void>;
}

/** Returns a handle for a lab host. The handle is stateless, since all state is on disk or in the kernel. */
export function handleOf(host: HostPlace): LabHost {
  const { lab, name, octet } = host;
  return {
    name,
    address: addressOfHost(host),
    isRunning: () => leaderOf(host) !== undefined,
    exec: (argv, options) => execInside(host, argv, options),
    start: (options) => bootHost(host, options),
    stop: () => stopHost(host),
    kill: () => killHost(host),
    rebuild: async () => {
      await killHost(host);
      await renewDisk(host, firstFiles(host));
      await bootHost(host);
    },
    cut: () => cutTraffic(lab, octet),
    lose: async (percent) => losePackets(lab, octet, checkPercent(percent)),
    heal: () => healTraffic(lab, octet),
    readFile: (path) => readFileInside(host, path),
    writeFile: (path, content, mode) => writeFileInside(host, path, content, mode),
    copyTo: (localPath, remotePath) => copyInside(host, localPath, remotePath),
  };
}

function checkPercent(percent: number): number {
  if (Number.isInteger(percent) && percent >= 0 && percent <= 100) return percent;
  throw new LabError('bad-usage', `A share of packets is a whole number from 0 to 100, not ${percent}.`);
}
