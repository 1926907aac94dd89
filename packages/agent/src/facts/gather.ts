import { statfs } from 'node:fs/promises';
import { hostname, networkInterfaces } from 'node:os';
import type { Facts } from '@rolecall/protocol';
import { readAgent } from './agent.ts';
import { readCpu } from './cpu.ts';
import { readDisks, withAllDisks } from './disks.ts';
import { group } from './group.ts';
import { readKernel } from './kernel.ts';
import { readMem } from './mem.ts';
import { mountTable } from './mount-table.ts';
import { isMeasured, readMounts } from './mounts.ts';
import { readHostname, readNet } from './net.ts';
import { readOs } from './os.ts';
import { readPackages } from './packages.ts';
import { readServices } from './services.ts';
import { at, type DiskSpace, type FactSource } from './source.ts';
import { readTime } from './time.ts';
import { readUsage } from './usage.ts';
import { readVirtualisation } from './virtualisation.ts';

/** Values that are passed in instead of being read from the host. */
export interface GatherOptions extends Partial<FactSource> {
  /** The result of `storedHardware` or `readHardware`. Reported as `not gathered yet` if omitted. */
  readonly hardware?: Facts['hardware'];
}

/**
 * Gathers the facts that are quick to read: files in /proc, /sys, /etc and /run, dpkg's status, and one systemd query.
 * Never throws: an unreadable group becomes `unknown` with a reason.
 */
export async function gatherFacts(options: GatherOptions = {}): Promise<Facts> {
  const source = sourceFrom(options);
  const [mounts, time, services, usage] = await Promise.all([
    group(() => readMounts(source)),
    group(() => readTime(source)),
    group(() => readServices(source)),
    group(() => readUsage(source)),
  ]);
  const disks = await group(() => readDisks(source));
  return {
    agent: readAgent(),
    hostname: hostnameOf(source),
    os: await group(() => readOs(source)),
    kernel: await group(() => readKernel(source)),
    virtualisation: await group(() => readVirtualisation(source)),
    cpu: await group(() => readCpu(source)),
    mem: await group(() => readMem(source)),
    disks,
    mounts,
    net: await group(() => readNet(source)),
    time,
    services,
    packages: await group(() => readPackages(source)),
    hardware: withAllDisks(options.hardware ?? { unknown: 'not gathered yet' }, disks),
    usage,
  };
}

/**
 * Returns text that changes with the host's name, processors, memory, disks, mounts and addresses. Never throws, but
 * waits for as long as a disk hangs.
 */
export async function machineFingerprint(options: GatherOptions = {}): Promise<string> {
  const mountSizes = (source: FactSource) =>
    Promise.all(
      mountTable(source)
        .filter(isMeasured)
        .map(({ path }) => group(async () => (await source.room(path)).size)),
    );
  const readers = [readHostname, readCpu, readMem, readDisks, mountTable, mountSizes, readNet];
  const readAll = (source: FactSource) => Promise.all(readers.map((read) => group<unknown>(() => read(source))));
  return JSON.stringify(await group(() => readAll(sourceFrom(options))));
}

function hostnameOf(source: FactSource): string {
  try {
    return readHostname(source);
  } catch {
    return hostname();
  }
}

function sourceFrom(options: GatherOptions): FactSource {
  const source = {
    root: options.root ?? '/',
    interfaces: options.interfaces ?? networkInterfaces(),
    address: options.address,
  };
  return { ...source, room: options.room ?? ((path) => spaceAt(at(source, path))) };
}

async function spaceAt(path: string): Promise<DiskSpace> {
  const { bsize, blocks, bavail } = await statfs(path);
  return { size: bsize * blocks, free: bsize * bavail };
}
