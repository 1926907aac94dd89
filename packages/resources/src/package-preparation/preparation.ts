import { type PackageStep, stepId } from '@rolecall/protocol/package-transaction';
import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { PackageScope } from '../contract/package-scope.ts';
import { rejectDisplaced } from '../package/displaced.ts';
import { commit } from '../package/execute.ts';
import { failurePrefix } from '../package/operations.ts';
import { resolve } from '../package/resolve.ts';
import type { PackageParams } from '../package/resource.ts';
import { refusalError } from '../package/rules.ts';
import { packageManagerOf } from '../package-manager/index.ts';
import type { NewPackage, PackageSpec } from '../package-manager/manager.ts';
import type { Block } from './blocked-units.ts';

export type { PackageParams };

const UNIT_DIRECTORIES = ['/etc', '/usr/local/lib', '/usr/lib'].map((base) => `${base}/systemd/system`);
const DOWNLOAD_FAILED = 'downloading the packages failed';

/**
 * Downloads packages. If the lists are stale, refreshes them and takes the current versions of unpinned packages.
 * Without `lists`, the planned versions are binding.
 */
export async function downloadPackages(
  host: Host,
  packages: readonly PackageSpec[],
  { declared, lists }: PackageScope,
): Promise<void> {
  if (packages.length === 0) return;
  const manager = packageManagerOf(host);
  const pinOf = (name: string): string | undefined => declared.find((other) => other.name === name)?.version;
  const planned = packages.map(({ name, version = pinOf(name) }) => ({ name, version }));
  const current = packages.map(({ name }) => ({ name, version: pinOf(name) }));
  try {
    await manager.download(DOWNLOAD_FAILED, planned).catch(async (error: unknown) => {
      if (lists === undefined || !manager.needsRefresh(error)) throw error;
      await manager.refresh(DOWNLOAD_FAILED);
      lists.refreshed = true;
      await manager.download(DOWNLOAD_FAILED, current);
    });
  } catch (error) {
    if (!(error instanceof ResourceError) || error.code === 'package_not_found' || !manager.needsRefresh(error))
      throw error;
    const { message, command, lastLines } = error;
    const hint = 'Check that this host can reach its mirror, and that its package lists are current.';
    throw new ResourceError('not_fetched', message, { command, lastLines, hint });
  }
}

/** Returns the block that these downloaded packages need in order to be installed now, or undefined if they have to wait. */
export async function blockFor(host: Host, planned: readonly NewPackage[]): Promise<Block | undefined> {
  const manager = packageManagerOf(host);
  const inventory = await manager.inventory();
  const packages = planned.filter(({ name }) => inventory.find(name).length === 0);
  const units = inventory.unfinished().length === 0 ? await manager.inspectQuietInstall(packages) : undefined;
  // A hand-made service of the same name must stay able to start.
  for (const unit of units ?? [])
    for (const directory of UNIT_DIRECTORIES) {
      const entry = await host.stat(`${directory}/${unit}`);
      if (entry !== undefined && entry.target !== '/dev/null') return undefined;
    }
  return units && { packages, units };
}

export interface MergedInstall {
  readonly members: readonly PackageParams[];
  readonly planned: readonly NewPackage[];
  readonly declared: PackageScope['declared'];
  /** Called once the transaction has passed its checks. Nothing has changed before that. */
  beforeCommit(steps: readonly PackageStep[]): Promise<void>;
  saveForRollback(steps: readonly PackageStep[]): Promise<void>;
}

/** Installs the packages of several roles in one transaction, which may only add planned packages and starts no service. */
export async function installMerged(
  host: Host,
  { members, planned, declared, beforeCommit, saveForRollback }: MergedInstall,
): Promise<void> {
  const manager = packageManagerOf(host);
  const operation = { members, request: { install: members, remove: [], quiet: true } };
  const what = failurePrefix(operation);
  const ids = planned.map(({ name, version }) => stepId({ action: 'install', name, from: null, to: version }));
  const scoped = { ...host, packageScope: { declared, quiet: true, planned: new Set(ids) } };
  const { displaced, rules } = await commit(scoped, what, async (current) => {
    const resolved = await resolve((request) => manager.simulate(what, request), operation, current);
    if (resolved.refusal !== undefined) throw refusalError(what, resolved.refusal, 'all');
    await beforeCommit(resolved.steps);
    await saveForRollback(resolved.steps);
    return resolved;
  });
  await saveForRollback(displaced);
  rejectDisplaced(what, displaced, rules);
}
