import type { Host } from '../contract/host.ts';
import { commandFailed, runChecked, succeeded } from '../host/checked.ts';
import type { FilesystemParams } from './resource.ts';

const MIB = 1024 * 1024;
/** File systems leave a remainder unused if it is too small for another block group. */
const SLACK_MIB = 32;
const TIMEOUT_MS = 3_600_000;
const HINT = 'The programs are in the packages e2fsprogs, xfsprogs and btrfs-progs.';

/** For each type, the command that prints the size, and the patterns of the numbers whose product is that size. */
const SIZES: Readonly<Record<FilesystemParams['type'], { argv: readonly string[]; factors: readonly RegExp[] }>> = {
  ext4: { argv: ['dumpe2fs', '-h'], factors: [/^Block count:\s*(\d+)/m, /^Block size:\s*(\d+)/m] },
  xfs: { argv: ['xfs_info'], factors: [/^data\s*=.* blocks=(\d+)/m, /^data\s*=\s*bsize=(\d+)/m] },
  btrfs: { argv: ['btrfs', 'inspect-internal', 'dump-super'], factors: [/^dev_item\.total_bytes\s+(\d+)/m] },
};

/** Runs a query and extracts one number for each pattern. Throws if any is missing. */
async function queryNumbers(host: Host, argv: readonly string[], patterns: readonly RegExp[]): Promise<number[]> {
  const completed = await host.query(argv);
  const numbers = patterns.map((pattern) => Number(pattern.exec(completed.stdout)?.[1]));
  if (succeeded(completed) && !numbers.some(Number.isNaN)) return numbers;
  throw commandFailed(`failed to read the size of ${argv.at(-1)}`, argv, completed, HINT);
}

/** Returns where the device is mounted read-write, or undefined if it is not. */
export async function writableMountPoint(host: Host, device: string): Promise<string | undefined> {
  const argv = ['findmnt', '--noheadings', '--first-only', '--options', 'rw', '--output', 'TARGET', '--source', device];
  const completed = await host.query(argv);
  // findmnt exits with 1 and prints nothing if no mount matches.
  if (!succeeded(completed) && (completed.exitCode !== 1 || completed.stderr !== ''))
    throw commandFailed(`failed to find where ${device} is mounted`, argv, completed);
  return completed.stdout.replace(/\n$/, '') || undefined;
}

/** Returns by how much the file system could grow on its device. */
export async function unusedMiB(host: Host, { device, type }: FilesystemParams, mountPoint?: string): Promise<number> {
  const { argv, factors } = SIZES[type];
  // The superblock of a mounted xfs can be out of date, so query the kernel through the mount point.
  const numbers = await queryNumbers(host, [...argv, type === 'xfs' ? (mountPoint ?? device) : device], factors);
  const [deviceBytes = 0] = await queryNumbers(host, ['blockdev', '--getsize64', device], [/^(\d+)$/m]);
  const unused = Math.floor((deviceBytes - numbers.reduce((product, factor) => product * factor)) / MIB);
  return unused > SLACK_MIB ? unused : 0;
}

async function growCommand(host: Host, { device, type }: FilesystemParams, mountPoint: string): Promise<string[]> {
  if (type === 'ext4') return ['resize2fs', device];
  if (type === 'xfs') return ['xfs_growfs', '-d', mountPoint];
  // A btrfs file system can span several devices, and resizes the first by default.
  const [id] = await queryNumbers(host, [...SIZES.btrfs.argv, device], [/^dev_item\.devid\s+(\d+)/m]);
  return ['btrfs', 'filesystem', 'resize', `${id}:max`, mountPoint];
}

/** Grows a mounted file system to fill its device. Does nothing if it is not mounted read-write. */
export async function grow(host: Host, params: FilesystemParams): Promise<void> {
  const mountPoint = await writableMountPoint(host, params.device);
  if (mountPoint === undefined) return;
  const command = { argv: await growCommand(host, params, mountPoint), timeoutMs: TIMEOUT_MS, uninterruptible: true };
  await runChecked(host, `failed to grow the file system on ${params.device}`, command, HINT);
}
