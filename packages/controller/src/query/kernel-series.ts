import type { AffectedPackage } from '@rolecall/protocol/api/vulnerabilities';
import type { SourcePackage } from '@rolecall/protocol/source-packages';
import { type Match, matchPackage } from './advisory-match.ts';
import { compareVersions } from './debian-version.ts';

// Ubuntu's cloud and HWE kernels have a source package for each series, such as linux-aws-6.5 and linux-aws-6.8.

export const isKernelName = (source: string): boolean => /^(linux|kernel)(-|$)/.test(source);

/** Returns the flavours of a source's kernel images, such as `generic`. Empty if it is not a Debian or Ubuntu kernel. */
export const flavoursOf = ({ binaries }: Pick<SourcePackage, 'binaries'>): string[] =>
  binaries.flatMap((binary) => /^linux-image-(?:unsigned-)?\d[^-]*(?:-\d+)?-?(.*)/.exec(binary)?.[1] ?? []);

const newestOf = ({ versions }: SourcePackage): string => versions.toSorted(compareVersions).at(-1) ?? '';

/** Returns the newest installed kernel that takes the place of `source`, because it has the same flavour or is running. */
export const successorOf = (source: SourcePackage, kernels: readonly SourcePackage[]): SourcePackage | undefined =>
  kernels
    .filter((other) => flavoursOf(source).some((flavour) => other.kernel || flavoursOf(other).includes(flavour)))
    .filter((other) => compareVersions(newestOf(other), newestOf(source)) > 0)
    .sort((a, b) => compareVersions(newestOf(a), newestOf(b)))
    .at(-1);

export const isFallback = (source: SourcePackage, kernels: readonly SourcePackage[]): boolean =>
  source.kernel === undefined && successorOf(source, kernels) !== undefined;

/** Returns the sources in `names` that an upgrade of the source's metapackage can move to. */
export function seriesOfMetapackage({ name, binaries }: SourcePackage, names: readonly string[]): string[] {
  const metapackages = binaries.filter((binary) => /^linux-image-(?!unsigned-|.*-lts-)[a-z]/.test(binary));
  const base = name.replace(/(-hwe)?(-\d+\.\d+)?$/, '');
  const families = metapackages.map((binary) => (binary.includes('-hwe-') ? `${base}-hwe` : base));
  return names.filter((other) =>
    families.some((family) => family !== 'linux' && other !== name && /^(.*)-\d+\.\d+$/.exec(other)?.[1] === family),
  );
}

/** Matches a running kernel that the next boot replaces. If the successor is affected, only its finding is reported. */
export function matchReplacedKernel(
  release: string,
  match: Match,
  successor: SourcePackage,
  entries: readonly AffectedPackage[],
): Match | undefined {
  const installed = newestOf(successor);
  if (matchPackage(release, { ...successor, versions: [installed] }, entries)) return undefined;
  return { ...match, state: 'restart-needed', installed, fixed: installed, needsPro: false };
}

/** Looks for the fix of an unfixed kernel in later series, given the entries of each. */
export const fixInLaterSeries = (
  release: string,
  source: SourcePackage,
  series: readonly (readonly AffectedPackage[])[],
): Match | undefined =>
  series
    .flatMap((entries) => matchPackage(release, source, entries) ?? [])
    .filter(({ state }) => state === 'fix-available')
    .sort((a, b) => compareVersions(a.fixed ?? '', b.fixed ?? ''))[0];
