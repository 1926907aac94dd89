import { AUTO_INSTALLED } from '@rolecall/protocol/package-transaction';
import type { Observed } from '../contract/provider.ts';
import { readEach } from '../host/read-each.ts';
import type { InstalledPackage, Inventory, PackageManager } from '../package-manager/manager.ts';
import type { PackageParams } from './resource.ts';
import { installedProvider, mayBeVirtual } from './virtual.ts';

export interface PackageState {
  /** `installed`, `automatically installed`, or the state in which an interrupted installation stopped. */
  readonly status: string;
  readonly version: string;
  readonly hold: boolean;
  /** With `newest`: the candidate version if it differs from the installed one, otherwise `null`. */
  readonly newer?: string | null;
  /** With `atLeast`: the minimum version if it is satisfied, otherwise the installed version. */
  readonly atLeast?: string;
  /** With `absent`: the installed version, or `null` if the package is not installed. */
  readonly installed?: string | null;
}

/** Returns a package's entry, preferring an architecture that is completely installed. */
export function installedAs(inventory: Inventory, name: string): InstalledPackage | undefined {
  const entries = inventory.find(name);
  return entries.find(({ status }) => status === 'installed') ?? entries[0];
}

export function want({ version, atLeast, hold, newest, absent }: PackageParams): Partial<PackageState> {
  if (absent) return { installed: null };
  return {
    status: 'installed',
    ...(newest ? { newer: null } : {}),
    ...(version === undefined ? {} : { version }),
    ...(atLeast === undefined ? {} : { atLeast }),
    ...(hold === undefined ? {} : { hold }),
  };
}

const NOT_INSTALLED = { status: 'absent', version: '', hold: false, installed: null };

const entryFor = async (
  manager: PackageManager,
  inventory: Inventory,
  params: PackageParams,
): Promise<InstalledPackage | undefined> =>
  installedAs(inventory, params.name) ??
  (mayBeVirtual(params) ? installedProvider(manager, inventory, params.name) : undefined);

/** Returns the real names of those packages that are marked as automatically installed. */
export async function automaticAmong(
  manager: PackageManager,
  inventory: Inventory,
  packages: readonly PackageParams[],
): Promise<readonly string[]> {
  const entries = await Promise.all(
    packages.filter(({ absent }) => !absent).map((params) => entryFor(manager, inventory, params)),
  );
  return manager.automatic(entries.flatMap((entry) => entry?.name ?? []));
}

export async function read(
  manager: PackageManager,
  desired: readonly PackageParams[],
): Promise<readonly Observed<PackageState>[]> {
  const inventory = await manager.inventory();
  const candidates = await manager.candidates(desired.filter(({ newest }) => newest).map(({ name }) => name));
  const automatic = new Set(await automaticAmong(manager, inventory, desired));
  return readEach<PackageParams, PackageState>(desired, async (params) => {
    const { name, newest, absent, atLeast } = params;
    if (!inventory.isRpm && /[A-Z_]/.test(name))
      return { is: 'unknown', reason: `${name} is not a Debian package name, which has no capital letters or "_".` };
    const entry = await entryFor(manager, inventory, params);
    if (entry === undefined) return absent ? { is: 'present', state: NOT_INSTALLED } : { is: 'absent' };
    const { version, hold } = entry;
    const status = entry.status === 'installed' && automatic.has(entry.name) ? AUTO_INSTALLED : entry.status;
    const candidate = candidates.get(name) ?? version;
    const meetsMinimum = atLeast !== undefined && (await manager.isAtLeast(version, atLeast));
    const state = {
      status,
      version,
      hold,
      ...(absent ? { installed: version } : {}),
      ...(newest ? { newer: candidate === version ? null : candidate } : {}),
      ...(atLeast === undefined ? {} : { atLeast: meetsMinimum ? atLeast : version }),
    };
    return { is: 'present', state };
  });
}
