import { AUTO_INSTALLED, type PackageStep } from '@rolecall/protocol/package-transaction';
import type { Prior } from '../contract/prior.ts';
import type { Write } from '../contract/provider.ts';
import type { Inventory, PackageRequest, PackageSpec } from '../package-manager/manager.ts';
import { installedAs, type PackageState } from './read.ts';
import type { PackageParams } from './resource.ts';
import { mayBeVirtual } from './virtual.ts';

/** One call to the package manager, and the resources that it is made for. Plans and applies build the same ones. */
export interface Operation {
  readonly request: PackageRequest;
  readonly members: readonly PackageParams[];
  /** In a rollback, other packages that return to their earlier versions if that is possible. */
  readonly reverts?: readonly PackageSpec[];
}

export type PackageWrite = Write<PackageParams, PackageState>;

export const stateIn = ({ found }: PackageWrite): PackageState | undefined =>
  found.is === 'present' ? found.state : undefined;

const namesOf = (packages: readonly { readonly name: string }[]): string[] => packages.map(({ name }) => name);

function needsInstall(change: PackageWrite): boolean {
  const state = stateIn(change);
  if (change.params.absent) return false;
  const versionDiffers = (change.params.version ?? state?.version) !== state?.version;
  const isOld = state?.atLeast !== change.params.atLeast;
  const isInstalled = state?.status === 'installed' || state?.status === AUTO_INSTALLED;
  return !isInstalled || versionDiffers || isOld || typeof state?.newer === 'string';
}

const isQuiet = ({ found, params }: PackageWrite): boolean => found.is === 'absent' && !params.start;

/**
 * Groups changes into as few operations as their options allow. Removals share the first one, so that a package can
 * take the place of another without the loss of their common dependents.
 */
export function operationsOf(changes: readonly PackageWrite[]): readonly Operation[] {
  const installs = changes.filter(needsInstall);
  const absent = changes.filter((change) => typeof stateIn(change)?.installed === 'string').map(({ params }) => params);
  // A hold can be overridden only if the site manages it.
  const held = changes.filter((change) => change.params.hold !== undefined && stateIn(change)?.hold === true);
  const released = held.filter((change) => change.params.hold === false || installs.includes(change));
  const common = {
    released: released.map(({ params }) => params.name),
    mayBeVirtual: namesOf(installs.map(({ params }) => params).filter(mayBeVirtual)),
  };
  const groups = [true, false]
    .flatMap((quiet) => [false, true].map((recommends) => ({ quiet, recommends })))
    .map((options) => ({
      ...options,
      install: installs
        .filter((change) => isQuiet(change) === options.quiet)
        .map(({ params }) => params)
        .filter(({ recommends = false }) => recommends === options.recommends),
    }))
    .filter(({ install }) => install.length > 0);
  if (groups.length === 0 && absent.length === 0) return [];
  return (groups.length > 0 ? groups : [{ install: [] }]).map((group, index) => {
    const removed = index === 0 ? absent : [];
    return { request: { ...common, ...group, remove: namesOf(removed) }, members: [...removed, ...group.install] };
  });
}

/** Removes packages that are no longer declared. A package that was declared absent has nothing to remove. */
export function removalOf(packages: readonly PackageParams[]): readonly Operation[] {
  const members = packages.filter(({ absent }) => !absent);
  // `hold: false` counts too: it is still the last declaration after a rollback has restored the hold.
  const released = namesOf(members.filter(({ hold }) => hold !== undefined));
  return members.length === 0 ? [] : [{ request: { install: [], remove: namesOf(members), released }, members }];
}

/** Restores the previous version or removes the package, and reinstalls the packages that it replaced. */
export function restorationOf(
  params: PackageParams,
  { state = {} }: Prior,
  inventory: Inventory,
): readonly Operation[] {
  const { name, start } = params;
  const version = typeof state.version === 'string' ? state.version : undefined;
  const now = installedAs(inventory, name);
  const isCurrent = version === undefined || (now?.version === version && now.status === 'installed');
  const replaced = (Array.isArray(state.replaced) ? state.replaced.map(String) : [])
    .filter((other) => installedAs(inventory, other) === undefined)
    .map((other) => ({ name: other }));
  const request = {
    install: [...(isCurrent ? [] : [{ name, version }]), ...replaced],
    remove: version === undefined && now !== undefined ? [name] : [],
    released: now?.hold ? [name] : [],
    quiet: !isCurrent && now === undefined && !start,
  };
  const { atLeast: _, ...member } = params;
  return request.install.length + request.remove.length === 0 ? [] : [{ request, members: [member] }];
}

/** Returns the start of an operation's error messages. */
export function failurePrefix({ request: { install, remove } }: Operation): string {
  const removing = remove.length === 0 ? '' : ` and removing ${remove.join(', ')}`;
  return install.length === 0
    ? `removing ${remove.join(', ')} failed`
    : `installing ${namesOf(install).join(', ')}${removing} failed`;
}

/**
 * Distributes the steps of an operation among its members, by name. Each gets its own step and the packages that it
 * replaces. The rest goes to `fallback`, because the package manager does not say which member needs them.
 */
export function stepsByMember(
  { members }: Operation,
  steps: readonly PackageStep[],
  inventory: Inventory,
  fallback = members.at(-1),
): ReadonlyMap<string | undefined, readonly PackageStep[]> {
  return Map.groupBy(steps, (step) => {
    const matches = (name: string): boolean => inventory.canonical(name) === step.name;
    const owner = members.find(({ name }) => matches(name)) ?? members.find(({ replaces }) => replaces?.some(matches));
    return (owner ?? fallback)?.name;
  });
}
