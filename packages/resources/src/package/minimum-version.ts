import { ResourceError } from '../contract/error.ts';
import type { PackageManager } from '../package-manager/manager.ts';
import type { PackageParams } from './resource.ts';

/** A package whose install candidate is missing, or older than its `atLeast`. */
export interface Shortfall {
  readonly params: PackageParams;
  readonly candidate: string | undefined;
}

export async function shortfallsOf(manager: PackageManager, all: readonly PackageParams[]): Promise<Shortfall[]> {
  const packages = all.filter(({ atLeast }) => atLeast !== undefined);
  const candidates = await manager.candidates(packages.map(({ name }) => name));
  const shortfalls: Shortfall[] = [];
  for (const params of packages) {
    const candidate = candidates.get(params.name);
    if (candidate === undefined || !(await manager.isAtLeast(candidate, params.atLeast ?? candidate)))
      shortfalls.push({ params, candidate });
  }
  return shortfalls;
}

const isTooOld = ({ candidate }: Shortfall): boolean => candidate !== undefined;

/**
 * Throws before installing anything if a minimum version is not available. If a candidate is missing or too old,
 * refreshes the package lists before deciding.
 */
export async function checkMinimumVersions(
  manager: PackageManager,
  what: string,
  packages: readonly PackageParams[],
): Promise<void> {
  const before = await shortfallsOf(manager, packages);
  if (before.length === 0) return;
  try {
    await manager.refresh(what);
  } catch (error) {
    if (!before.some(isTooOld)) throw error;
  }
  const old = (await shortfallsOf(manager, packages)).find(isTooOld);
  if (old === undefined) return;
  const { name, atLeast } = old.params;
  const tool = (await manager.inventory()).isRpm ? 'dnf' : 'apt';
  throw new ResourceError(
    'package_old',
    `${what}: ${tool} has ${name} ${old.candidate}, and ${atLeast} or later is needed.`,
    {
      concerns: [old.params],
      hint: 'Nothing was installed. Add a repository that has this version, or use a newer release of the system.',
    },
  );
}
