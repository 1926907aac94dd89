import type { AffectedPackage } from '@rolecall/protocol/api/vulnerabilities';
import type { SourcePackage } from '@rolecall/protocol/source-packages';
import type { Reader } from '../store/core/reader.ts';
import { advisoriesNamed, entriesOf } from '../store/facts/advisories.ts';
import { linuxSourcesIn, sourceIn } from '../store/facts/source-packages.ts';
import { flavoursOf } from './kernel-series.ts';

/** One vulnerability, the advisories that describe it, and their entries for all releases. */
export interface Filter {
  readonly id: string;
  readonly advisories: readonly string[];
  readonly entries: readonly AffectedPackage[];
}

type SourcesByDigest = ReadonlyMap<string, readonly SourcePackage[]>;

/** The sets of installed packages to match with the advisories of one release. */
export interface Scope {
  readonly reader: Reader;
  readonly release: string;
  readonly digests: readonly string[];
  readonly filter: Filter | undefined;
  /** Empty in the RHEL family, where a kernel keeps its name. */
  readonly kernels: SourcesByDigest;
}

export async function filterFor(reader: Reader, id: string): Promise<Filter> {
  const advisories = await advisoriesNamed(reader, id);
  return { id, advisories, entries: await entriesOf(reader, advisories) };
}

const byDigest = (rows: readonly { digest: string; entry: string }[]): SourcesByDigest =>
  new Map(
    [...Map.groupBy(rows, (row) => row.digest)].map(([digest, own]) => [
      digest,
      own.map(({ entry }) => JSON.parse(entry)),
    ]),
  );

export const kernelsIn = async (reader: Reader, digests: readonly string[]): Promise<SourcesByDigest> =>
  byDigest((await linuxSourcesIn(reader, digests)).filter(({ entry }) => flavoursOf(JSON.parse(entry)).length > 0));

export const installedIn = async ({ reader, digests }: Scope, names: readonly string[]): Promise<SourcesByDigest> =>
  byDigest(await sourceIn(reader, digests, ...names));
