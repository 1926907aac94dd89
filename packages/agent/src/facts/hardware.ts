import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';
import type { Facts } from '@rolecall/protocol';
import { writeDurably } from '../durable.ts';

/** How the hardware inventory is gathered and cached. */
export interface HardwareOptions {
  /** The cache file. Its directory must exist. */
  readonly file: string;
  /** The command that prints the inventory. Defaults to this bundle's `hardware` command. */
  readonly argv?: readonly string[];
  /** The child is killed after this time. A large server takes about two seconds. Defaults to 60 s. */
  readonly timeoutMs?: number;
  /** A file with an id that changes on every boot. */
  readonly bootIdFile?: string;
}

type Hardware = Facts['hardware'];

const BOOT_ID = '/proc/sys/kernel/random/boot_id';

/** Returns the inventory cached since the last boot, or `unknown` if there is none. Only reads one small file. */
export const storedHardware = (options: HardwareOptions): Hardware =>
  readStored(options) ?? { unknown: 'not gathered yet' };

/** Returns this boot's inventory from the cache, or gathers it in a short-lived child process. Never throws. */
export async function readHardware(options: HardwareOptions): Promise<Hardware> {
  const stored = readStored(options);
  if (stored !== undefined) return stored;
  try {
    const hardware = await runChild(options);
    store(options, hardware);
    return hardware;
  } catch (error) {
    return { unknown: reasonOf(error).slice(0, 512) };
  }
}

/** The child has the lowest priority, so it can take far longer on a busy host. */
const ATTEMPT_TIMEOUTS_MS = [60_000, 300_000, 1_500_000];

/** Yields the result of each attempt to read the inventory, until one succeeds. */
export async function* hardwareAttempts(
  options: HardwareOptions,
  timeouts = ATTEMPT_TIMEOUTS_MS,
): AsyncIterable<Hardware> {
  for (const timeoutMs of timeouts) {
    const hardware = await readHardware({ ...options, timeoutMs });
    yield hardware;
    if (!('unknown' in hardware)) return;
  }
}

async function runChild(options: HardwareOptions): Promise<Hardware> {
  const [program = process.execPath, ...args] = options.argv ?? [process.execPath, process.argv[1] ?? '', 'hardware'];
  const { stdout } = await promisify(execFile)(program, args, {
    timeout: options.timeoutMs ?? 60_000,
    killSignal: 'SIGKILL',
    maxBuffer: 1024 * 1024,
  });
  return JSON.parse(stdout);
}

/** Describes the child's failure. Omits the command line and stack trace, which don't belong in a fact. */
function reasonOf(error: unknown): string {
  const failure = error as { killed?: boolean; code?: number | string; stderr?: string; message: string };
  if (failure.killed === true) return 'the hardware inventory timed out';
  const last = failure.stderr?.trim().split('\n').at(-1);
  return `the hardware inventory failed: ${last === undefined || last === '' ? failure.message : last}`;
}

const bootId = (options: HardwareOptions): string => readFileSync(options.bootIdFile ?? BOOT_ID, 'utf8').trim();

function readStored(options: HardwareOptions): Hardware | undefined {
  try {
    const stored: { readonly bootId: string; readonly hardware: Hardware } = JSON.parse(
      readFileSync(options.file, 'utf8'),
    );
    return stored.bootId === bootId(options) ? stored.hardware : undefined;
  } catch {
    // The cache is missing, truncated or from an older release. Gathering again fixes all three.
    return undefined;
  }
}

const store = (options: HardwareOptions, hardware: Hardware): void =>
  writeDurably(options.file, JSON.stringify({ bootId: bootId(options), hardware }));
