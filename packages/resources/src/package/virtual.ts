import { ResourceError } from '../contract/error.ts';
import type { PackageDeclaration } from '../contract/package-scope.ts';
import type { InstalledPackage, Inventory, PackageManager } from '../package-manager/manager.ts';
import type { PackageParams } from './resource.ts';

/** Versions, holds, architectures and removals only apply to real packages. */
export const mayBeVirtual = ({ name, version, atLeast, hold, newest, absent }: PackageParams): boolean =>
  (version ?? atLeast ?? hold) === undefined && !newest && !absent && !name.includes(':');

/** Returns the installed package that stands for a virtual name. Providing the name of a real package does not count. */
export async function installedProvider(
  manager: PackageManager,
  inventory: Inventory,
  name: string,
): Promise<InstalledPackage | undefined> {
  if (inventory.find(name).length > 0) return undefined;
  const provider = (await inventory.providing(name)).find(({ status }) => status === 'installed');
  // Without metadata, dnf reports an unknown candidate for every name.
  if (provider && inventory.isRpm) return (await manager.candidates([name])).has(name) ? undefined : provider;
  // Without lists, every package that is not installed looks virtual.
  if (provider === undefined || !(await manager.hasLists())) return undefined;
  const versions = (await manager.available([name])).get(name) ?? [];
  return versions.length === 0 ? provider : undefined;
}

/** Returns why a package that is no longer declared stays, if it is virtual. */
export async function reasonToKeepProvider(
  manager: PackageManager,
  inventory: Inventory,
  params: PackageParams,
): Promise<string | undefined> {
  const provider = mayBeVirtual(params) ? await installedProvider(manager, inventory, params.name) : undefined;
  return provider && `it is a virtual package, and its provider ${provider.name} stays installed`;
}

/** Throws if removing these packages would leave a declared virtual package without a provider. */
export async function refuseLastProvider(
  manager: PackageManager,
  removed: readonly PackageParams[],
  declared: readonly PackageDeclaration[] = [],
): Promise<void> {
  const inventory = await manager.inventory();
  const names = new Set(removed.map(({ name }) => inventory.canonical(name)));
  for (const { name } of declared.filter(({ state }) => state === 'present')) {
    const provider = await installedProvider(manager, inventory, name);
    if (provider === undefined || (await inventory.providing(name)).some((other) => !names.has(other.name))) continue;
    throw new ResourceError(
      'package_needed',
      `cannot remove ${provider.name}: it provides the declared package ${name}.`,
      {
        hint: `No package was removed. Keep declaring ${provider.name}, or declare another provider.`,
      },
    );
  }
}
