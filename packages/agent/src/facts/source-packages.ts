import { existsSync, readFileSync, statSync } from 'node:fs';
import { version as kernelBuild, release } from 'node:os';
import { MAX_FRAME_BYTES } from '@rolecall/protocol/limits';
import { FOREIGN_SOURCES, UNPACKAGED_KERNEL, UNSCANNED_PROCESSES } from '@rolecall/protocol/source-markers';
import type { SourcePackage, SourcePackages } from '@rolecall/protocol/source-packages';
import { messageOf } from '../error.ts';
import { isRhel } from '../host/family.ts';
import { query } from '../host/query.ts';
import type { Log } from '../log.ts';
import { LISTS } from './lists-date.ts';
import { debOrigins, ownRpms, releaseIndexes, sourceAliases, withSeveralMaintainers } from './package-origins.ts';
import { replacedPackages } from './replaced-packages.ts';

const DPKG_FORMAT = ['db:Status-Status', 'Package', 'Version', 'source:Package', 'source:Version', 'binary:Package']
  .map((field) => `\${${field}}`)
  .join(' ');

async function output(...argv: readonly string[]): Promise<string> {
  const { exitCode, stdout, stderr } = await query(argv);
  if (exitCode !== 0) throw new Error(`${argv[0]} failed: ${stderr}`);
  return stdout;
}

const isInstalled = (status?: string): boolean => status !== 'not-installed' && status !== 'config-files';

const marker = (name: string): SourcePackage => ({ name, versions: ['0'], binaries: [] });

/**
 * Returns the version of each source RPM. A subpackage can have its own version and epoch, and rpm does not record the
 * source's epoch, so it is taken from the binaries, preferring binaries with the source's version.
 */
function sourceRpmVersions(lines: readonly string[]): ReadonlyMap<string, string> {
  const versions = new Map<string, string>();
  const rows = lines.map((line) => line.split(' '));
  for (const [source, binaries] of Map.groupBy(rows, (row) => row[3] ?? '')) {
    const version = /-([^-]+-[^-]+)\.(no)?src\.rpm$/.exec(source)?.[1];
    if (!version) continue;
    const all = binaries.map((row) => row[2] ?? '');
    const same = all.filter((own) => own.replace(/^\d+:/, '') === version);
    const epoch = Math.max(...(same.length > 0 ? same : all).map((own) => Number(/^(\d+):/.exec(own)?.[1] ?? 0)));
    versions.set(source, epoch === 0 ? version : `${epoch}:${version}`);
  }
  return versions;
}

/** Groups the output of dpkg-query or rpm by the names that advisories use. `kernel` is the output of `uname -r`. */
export function groupBySource(
  lines: readonly string[],
  kernel: string,
  replaced: ReadonlySet<string>,
): SourcePackage[] {
  const sources = new Map<string, SourcePackage>();
  const rpmVersions = sourceRpmVersions(lines);
  for (const line of lines) {
    const [status, binary = '', version = '', source = '', sourceVersion] = line.split(' ');
    if (!isInstalled(status) || binary === 'gpg-pubkey') continue;
    // Red Hat and AlmaLinux name binary packages. Signed kernels have their own source, which no advisory names.
    const names =
      sourceVersion === undefined
        ? [binary, source.replace(/(-[^-]+){2}$/, '')]
        : [source.replace(/^linux-(signed|meta)(-(amd64|arm64|i386))?/, 'linux')];
    const isRunning =
      binary.replace('-unsigned', '') === `linux-image-${kernel}` ||
      (binary.startsWith('kernel') && kernel.startsWith(`${version}.`));
    const reported = source.startsWith('linux-signed') ? version : (sourceVersion ?? version);
    for (const name of names) {
      const own = name === binary ? reported : (rpmVersions.get(source) ?? reported);
      const entry = sources.get(name) ?? { name, versions: [], binaries: [] };
      sources.set(name, entry);
      if (!entry.binaries.includes(binary)) entry.binaries.push(binary);
      // Metapackages and headers say nothing about the kernels that the host can boot.
      const isAuxiliary =
        source.startsWith('linux-meta') ||
        /^linux-(.*-)?(headers|tools|modules)-/.test(binary) ||
        (name === 'linux' && !binary.startsWith('linux-image')) ||
        (name === 'kernel' && !/^kernel(-\w+)?-core$/.test(binary));
      if (!isAuxiliary && !entry.versions.includes(own)) entry.versions.push(own);
      if (isRunning) entry.kernel = own;
      if (replaced.has(binary)) entry.replaced = true;
    }
  }
  return [...sources.values()].filter(({ versions }) => versions.length > 0);
}

/** Corrects or adds the running kernel, whose package may have been upgraded or removed. `build` is from `uname -v`. */
export function withRunningKernel(sources: readonly SourcePackage[], build: string): SourcePackage[] {
  const kernel = / Debian (\d\S+)/.exec(build)?.[1];
  const corrected = sources.map((source) => (kernel && source.name === 'linux' ? { ...source, kernel } : source));
  if (corrected.some((source) => source.kernel)) return corrected;
  return [...corrected, marker(UNPACKAGED_KERNEL)];
}

const withoutArchitecture = (name: string): string => name.replace(/:.*/, '');

interface Origins {
  /** The installed binary packages that are known to come from the host's release. */
  readonly own: readonly string[];
  /** Further source names under which advisories may list the other packages. */
  readonly aliases: readonly string[];
}

/** Returns the installed packages in dpkg-query's output, with the architecture where apt needs it. */
export const installedNames = (list: string): string[] =>
  list.split('\n').flatMap((line) => {
    const [status, , , , , name] = line.split(' ');
    return name !== undefined && isInstalled(status) ? name : [];
  });

async function readDebOrigins(list: string): Promise<Origins> {
  const indexes = releaseIndexes(await output('apt-cache', 'policy'), readFileSync('/etc/os-release', 'utf8'));
  if (indexes.length === 0) return { own: [], aliases: [] };
  // The pattern ?installed gives the same answer, but apt first computes the state of every available package.
  const packages = debOrigins(indexes, await output('apt-cache', 'policy', ...installedNames(list)), release());
  const doubtful = packages.filter(({ origin }) => origin !== 'release');
  const records = doubtful.length > 0 ? await output('apt-cache', 'show', ...doubtful.map(({ name }) => name)) : '';
  const others = doubtful.filter(({ origin }) => origin === 'other').map(({ name }) => withoutArchitecture(name));
  const foreign = new Set([...others, ...withSeveralMaintainers(records)]);
  return {
    own: packages.map(({ name }) => withoutArchitecture(name)).filter((name) => !foreign.has(name)),
    aliases: sourceAliases(records, foreign),
  };
}

/** apt can take a second to load its lists, so it is queried again only after they or the packages have changed. */
let cached: { readonly key: string; readonly origins: Origins } | undefined;

async function readOrigins(list: string): Promise<Origins> {
  if (isRhel()) return { own: ownRpms(await output('rpm', '-qa', '--qf', '%{NAME} %{VENDOR}\n')), aliases: [] };
  const key = list + statSync(LISTS).mtimeMs;
  if (cached?.key !== key) cached = { key, origins: await readDebOrigins(list) };
  return cached.origins;
}

/** Never rejects, so that the controller does not keep an outdated list. */
export async function readSourcePackages(log: Log): Promise<SourcePackages> {
  try {
    const hasDpkg = !isRhel();
    const list = await (hasDpkg
      ? output('dpkg-query', '-Wf', `${DPKG_FORMAT}\n`)
      : output('rpm', '-qa', '--qf', 'installed %{NAME} %{EVR} %{SOURCERPM}\n'));
    const replaced = await replacedPackages(hasDpkg).catch(
      (error: unknown) => void log('warning', `cannot check for processes that need a restart: ${messageOf(error)}`),
    );
    const installed = groupBySource(list.match(/.+/g)?.sort() ?? [], release(), replaced ?? new Set());
    // Without the marker, the controller reports that the origins are unknown.
    const { own, aliases } = await readOrigins(list).catch((error: unknown): Origins => {
      log('warning', `cannot determine the origin of the installed packages: ${messageOf(error)}`);
      return { own: [], aliases: [] };
    });
    const foreign = installed.filter((source) => !source.binaries.every((name) => own.includes(name)));
    const binaries = [...new Set([...foreign.map(({ name }) => name), ...aliases])];
    if (binaries.length < Math.min(installed.length, 1_000)) installed.push({ ...marker(FOREIGN_SOURCES), binaries });
    if (!replaced) installed.push(marker(UNSCANNED_PROCESSES));
    const sources = existsSync('/run/systemd/container') ? installed : withRunningKernel(installed, kernelBuild());
    // The controller would close the connection.
    const invalid = sources.find(
      ({ name, versions, binaries }) =>
        versions.length > 100 ||
        binaries.length > 1_000 ||
        [name, ...versions, ...binaries].some((text) => !/^[!-~]{1,200}$/.test(text)),
    );
    if (invalid) throw new Error(`cannot report the package ${invalid.name}`);
    if (JSON.stringify(sources).length > MAX_FRAME_BYTES - 200) throw new Error('too many packages are installed');
    return sources;
  } catch (error) {
    return { unknown: messageOf(error).slice(0, 1_000) };
  }
}
