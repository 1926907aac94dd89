import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { Prior } from '../contract/prior.ts';
import type { PlannedWrite, Provider } from '../contract/provider.ts';
import { usedOnce } from '../contract/used-once.ts';
import { clientsOfUnits } from '../host/clients.ts';
import { readTogether } from '../host/read-each.ts';
import { packageManagerOf } from '../package-manager/index.ts';
import { execute } from './execute.ts';
import { operationsOf, type PackageWrite, removalOf, restorationOf, stateIn } from './operations.ts';
import { automaticAmong, installedAs, type PackageState, read, want } from './read.ts';
import type { PackageParams } from './resource.ts';
import { versionIn, withReverts } from './reverts.ts';
import { formatList } from './rules.ts';
import { reasonToKeepProvider, refuseLastProvider } from './virtual.ts';

/** Marks and holds change last, so that a refused transaction leaves them as they were. */
async function write(host: Host, changes: readonly PackageWrite[]): Promise<void> {
  const manager = packageManagerOf(host);
  const namesOf = (some: readonly PackageWrite[]): string[] => some.map(({ params }) => params.name);
  await execute(host, operationsOf(changes));
  const declared = changes.map(({ params }) => params);
  await manager.markManual(await automaticAmong(manager, await manager.inventory(), declared));
  await manager.setHold(
    namesOf(changes.filter((change) => change.params.hold === false && stateIn(change)?.hold)),
    false,
  );
  await manager.setHold(namesOf(changes.filter(({ params }) => params.hold === true)), true);
}

async function capture(host: Host, { name, replaces = [] }: PackageParams): Promise<Prior> {
  const inventory = await packageManagerOf(host).inventory();
  const { version = null, hold = false } = installedAs(inventory, name) ?? {};
  const replaced = replaces.filter((other) => installedAs(inventory, other) !== undefined);
  return { state: { version, hold, ...(replaced.length === 0 ? {} : { replaced }) } };
}

/** Dependencies that were installed along with the package are kept. */
async function restore(host: Host, params: PackageParams, prior: Prior): Promise<void> {
  const manager = packageManagerOf(host);
  const inventory = await manager.inventory();
  for (const operation of restorationOf(params, prior, inventory))
    await execute(host, [await withReverts(manager, host.packageScope, operation, versionIn(inventory))]);
  const now = installedAs(await manager.inventory(), params.name);
  const hold = prior.state?.hold === true;
  if (now !== undefined && now.hold !== hold) await manager.setHold([params.name], hold);
}

async function removeTogether(host: Host, packages: readonly PackageParams[]): Promise<void> {
  await refuseLastProvider(packageManagerOf(host), packages, host.packageScope?.declared);
  await execute(host, removalOf(packages));
}

/** For each of the packages being removed together, returns the reason that it is still needed, or undefined. */
async function neededBy(host: Host, packages: readonly PackageParams[]): Promise<readonly (string | undefined)[]> {
  const manager = packageManagerOf(host);
  const inventory = await manager.inventory().catch(() => undefined);
  if (inventory === undefined) return packages.map(() => undefined);
  const kept = await Promise.all(packages.map((params) => reasonToKeepProvider(manager, inventory, params)));
  const installed = packages.filter(
    ({ name, absent }, index) => !absent && kept[index] === undefined && installedAs(inventory, name) !== undefined,
  );
  const removing = new Set(installed.map(({ name }) => inventory.canonical(name)));
  const dependentsOf = async (remove: readonly string[]): Promise<readonly string[]> => {
    if (remove.length === 0) return [];
    const request = { install: [], remove, released: remove };
    const { steps } = await manager.simulate('checking for dependent packages failed', request).catch((error) => {
      // The removal is simulated again before it runs, and then reports this error for the right resource.
      if (error instanceof ResourceError) return { steps: [] };
      throw error;
    });
    return steps.filter(({ action, name }) => action === 'remove' && !removing.has(name)).map(({ name }) => name);
  };
  if ((await dependentsOf([...removing])).length === 0) return kept;
  const reasons: (string | undefined)[] = [];
  for (const [index, params] of packages.entries()) {
    const dependents = await dependentsOf(installed.includes(params) ? [params.name] : []);
    reasons.push(dependents.length === 0 ? kept[index] : `removing it would also remove ${formatList(dependents, 5)}`);
  }
  return reasons;
}

const UNIT_OF_PACKAGE = /^(?:\/usr)?\/lib\/systemd\/system\/([^/]+\.service)$/;

/** Removing chrony, for example, leaves the host without any time daemon, unless the site declares another. */
function replacementWarnings({ packageScope }: Host, { replaces = [] }: PackageParams): readonly DiagnosticText[] {
  const hasSuccessor = packageScope?.declared.some(({ name, state }) => state === 'present' && replaces.includes(name));
  if (replaces.length === 0 || hasSuccessor) return [];
  return [
    diagnostic(
      'package_not_replaced',
      `nothing is installed in its place; the host may need one of these: ${formatList(replaces, 5)}`,
    ),
  ];
}

/** Reports the connections at risk. Removing a package stops its services, and changing it usually restarts them. */
async function connectionWarnings(
  host: Host,
  { params, state, going, back }: PlannedWrite<PackageParams, PackageState>,
): Promise<readonly DiagnosticText[]> {
  const version = back === undefined ? params.version : back.state?.version;
  const isRemoved = going || version === null || (back === undefined && params.absent === true);
  const isOld = state?.atLeast !== undefined && state.atLeast !== params.atLeast;
  const isNewer = back === undefined && (typeof state?.newer === 'string' || isOld);
  const versionDiffers = isNewer || (version !== undefined && state !== undefined && version !== state.version);
  if (!isRemoved && !versionDiffers) return [];
  const files = await packageManagerOf(host).filesOf(params.name);
  const units = files.flatMap((path) => UNIT_OF_PACKAGE.exec(path)?.[1] ?? []);
  const clients = units.length === 0 ? '' : await clientsOfUnits(host, units);
  return clients === ''
    ? []
    : [diagnostic('connections_closed', `${isRemoved ? 'removing it ends' : 'changing it may end'} ${clients}`)];
}

/** Manages packages. Adjacent changes share a transaction, which is simulated and checked before it runs. */
export const packageProvider: Provider<PackageParams, PackageState> = {
  simulates: true,
  want,
  read: (host, desired) => readTogether(desired, (all) => read(packageManagerOf(host), all)),
  together: true,
  write,
  remove: (host, params) => removeTogether(host, [params]),
  removeTogether,
  gone: ({ installed }) => installed !== undefined,
  neededBy,
  warningsAboutEdit: usedOnce('recommends', 'declare the recommended packages that you want to add or remove'),
  affects: async (host, planned) => [
    ...(planned.going ? replacementWarnings(host, planned.params) : []),
    ...(await connectionWarnings(host, planned)),
  ],
  capture,
  restore,
};
