import { ResourceError } from '../contract/error.ts';
import type { Host } from '../contract/host.ts';
import type { PackageScope } from '../contract/package-scope.ts';
import { packageManagerOf } from '../package-manager/index.ts';
import type { PackageSpec } from '../package-manager/manager.ts';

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
