import { ResourceError } from '../../contract/error.ts';
import type { Host } from '../../contract/host.ts';
import { parsedFile, textOf } from '../../host/regular-file.ts';
import type { InstalledPackage, Inventory } from '../manager.ts';
import { DPKG_STATUS, type PackageEntry, parseDpkgStatus } from './dpkg-status.ts';

/** dpkg statuses of a package that is not installed, although its configuration files may remain. */
const GONE = new Set(['not-installed', 'config-files']);
const UNFINISHED = new Set(['half-installed', 'unpacked', 'half-configured']);

const providedBy = ({ provides }: PackageEntry): readonly string[] =>
  provides?.split(',').map((item) => item.replace(/\(.*/, '').trim()) ?? [];

export async function readInventory(host: Host): Promise<Inventory> {
  const packages = await parsedFile(host, DPKG_STATUS, parseDpkgStatus);
  if (packages === undefined) {
    const message = `there is no ${DPKG_STATUS} on this host. Packages can only be managed on Debian and its derivatives.`;
    throw new ResourceError('unknown_state', message);
  }
  const native = packages.get('dpkg')?.[0]?.architecture;
  const nameOf = (base: string, architecture: string | undefined): string =>
    architecture === undefined || architecture === 'all' || architecture === native ? base : `${base}:${architecture}`;
  const installedAmong = (entries: readonly PackageEntry[]): readonly InstalledPackage[] =>
    entries
      .filter(({ status }) => !GONE.has(status))
      .map(({ name, architecture, version, status, want, needsReinstall = false, wasConfigured }) => ({
        name: nameOf(name, native && architecture),
        version,
        status,
        hold: want === 'hold',
        damaged: needsReinstall || status === 'half-installed',
        deselected: want === 'deinstall' || want === 'purge',
        ...(UNFINISHED.has(status) && !wasConfigured && { isFirstInstall: true }),
      }));
  const entries = (): readonly PackageEntry[] => [...packages.values()].flat();
  return {
    canonical(name) {
      const [base = name, architecture] = name.split(':');
      return nameOf(base, architecture);
    },
    find(name) {
      const [base = name, wanted] = name.split(':');
      const matches = ({ architecture }: PackageEntry) =>
        wanted === undefined || architecture === wanted || architecture === 'all';
      return installedAmong((packages.get(base) ?? []).filter(matches));
    },
    providing: async (name) => installedAmong(entries().filter((entry) => providedBy(entry).includes(name))),
    all: () => installedAmong(entries()),
    unfinished: () => installedAmong(entries().filter(({ status }) => UNFINISHED.has(status))),
  };
}

/** Directory that holds dpkg's file list for each package. */
const FILE_LISTS = '/var/lib/dpkg/info';

export async function filesOf(host: Host, name: string): Promise<readonly string[]> {
  const [base = name] = name.split(':');
  const list = (await host.list(FILE_LISTS)).find(
    (file) => file === `${base}.list` || (file.startsWith(`${base}:`) && file.endsWith('.list')),
  );
  return list === undefined ? [] : ((await textOf(host, `${FILE_LISTS}/${list}`)) ?? '').split('\n');
}
