import { createHash } from 'node:crypto';
import type { Host } from '../../contract/host.ts';
import { commandFailed, succeeded } from '../../host/checked.ts';
import { textOf } from '../../host/regular-file.ts';
import type { InstalledPackage, Inventory } from '../manager.ts';
import { holds, readLocks } from './locks.ts';
import {
  awaitingReboot,
  bootTimeOf,
  canonicalRpmName,
  LIST_RPMS,
  NEEDS_RESTARTING_DIR,
  parseRpms,
  type RpmPackage,
} from './rpm-database.ts';

/** Returns the installed packages, or those among `names`. */
export async function installedRpms(host: Host, names?: readonly string[]): Promise<readonly RpmPackage[]> {
  const completed = await host.query(LIST_RPMS);
  // rpm skips damaged entries and still exits with 0.
  if (!succeeded(completed) || /^error: /m.test(completed.stderr))
    throw commandFailed(
      'listing the installed packages failed',
      LIST_RPMS,
      completed,
      'If rpm reports a damaged header or database, copy /var/lib/rpm, and then run "rpm --rebuilddb" on the host.',
    );
  const selected = names && new Set(names.map(canonicalRpmName));
  return parseRpms(completed.stdout).filter(({ name }) => selected?.has(name) ?? true);
}

export async function readInventory(host: Host): Promise<Inventory> {
  const locks = await readLocks(host);
  const packages = (await installedRpms(host)).map(
    (installed): InstalledPackage => ({
      name: installed.name,
      version: installed.version,
      status: installed.isDuplicated ? 'duplicated' : 'installed',
      hold: locks.some((line) => holds(line, installed)),
      damaged: false,
      deselected: false,
    }),
  );
  const byName = Map.groupBy(packages, ({ name }) => name);
  const find = (name: string) => byName.get(canonicalRpmName(name)) ?? [];
  return {
    isRpm: true,
    canonical: canonicalRpmName,
    find,
    providing: async (name) =>
      (await queryRpm(host, '--queryformat', '%{NAME}\\n', '--whatprovides', name)).flatMap(find),
    all: () => packages,
    // rpm has no half-configured state. Simulations report duplicates.
    unfinished: () => [],
  };
}

/** Runs `rpm --query`. Returns no lines if there is no such package. */
export async function queryRpm(host: Host, ...args: readonly string[]): Promise<readonly string[]> {
  const argv = ['rpm', '--query', ...args];
  const completed = await host.query(argv);
  if (succeeded(completed)) return completed.stdout.trimEnd().split('\n');
  if (/is not (installed|owned by any package)|no package provides/.test(completed.stdout)) return [];
  throw commandFailed('querying the package database failed', argv, completed);
}

/** Returns true if a file has the content that its package installed. */
export async function isAsPackaged(host: Host, path: string, bytes: Uint8Array): Promise<boolean> {
  const files = await queryRpm(host, '--queryformat', '[%{FILEDIGESTS} %{FILENAMES}\\n]', '--file', path);
  return files.includes(`${createHash('sha256').update(bytes).digest('hex')} ${path}`);
}

export async function rpmsAwaitingReboot(host: Host): Promise<readonly string[]> {
  const bootTime = bootTimeOf((await textOf(host, '/proc/stat')) ?? '', (await textOf(host, '/proc/1/stat')) ?? '');
  const files = (await host.list(NEEDS_RESTARTING_DIR)).filter((name) => name.endsWith('.conf'));
  const configs = await Promise.all(
    files.map(async (name) => (await textOf(host, `${NEEDS_RESTARTING_DIR}/${name}`)) ?? ''),
  );
  return awaitingReboot(await installedRpms(host), bootTime, Date.now() / 1000, configs);
}
