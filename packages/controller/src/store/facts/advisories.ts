import type { Advisory, AffectedPackage } from '@rolecall/protocol/api/vulnerabilities';
import type { Reader } from '../core/reader.ts';
import { inChunks, isIn, lastOfEach, overwrite } from '../core/sql.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineWrite } from '../core/write.ts';

const packageRowsOf = ({ id, affected }: Advisory) =>
  [...Map.groupBy(affected, ({ release, name }) => `${release} ${name}`)].map(([key, entries]) => {
    const [distribution = '', source = ''] = key.split(' ');
    return { advisory: id, distribution, source, affected: JSON.stringify(entries) };
  });

const storedPackages = (reader: Reader, ids: readonly string[]) =>
  reader.query
    .selectFrom('advisory_package')
    .select(['advisory', 'affected'])
    .where(isIn(reader, 'advisory', ids))
    .execute();

/** Omits the advisories that are already stored. Times alone do not tell, because a newer CLI may read more of a record. */
export async function changedAdvisories(reader: Reader, given: readonly Advisory[]): Promise<readonly Advisory[]> {
  const ids = given.map(({ id }) => id);
  const rows = await reader.query
    .selectFrom('advisory')
    .selectAll()
    .where(isIn(reader, 'id', ids))
    .execute();
  const stored = new Map(rows.map((row) => [row.id, row]));
  const packages = Map.groupBy(await storedPackages(reader, ids), ({ advisory }) => advisory);
  const contentOf = (own: readonly { affected: string }[] = []): string => `${own.map((row) => row.affected).sort()}`;
  return given.filter((advisory) => {
    const row = stored.get(advisory.id);
    return (
      row?.modified !== advisory.modified ||
      row.cves !== JSON.stringify(advisory.cves) ||
      contentOf(packages.get(advisory.id)) !== contentOf(packageRowsOf(advisory))
    );
  });
}

/** Adds or replaces advisories, unless a newer version of one is already stored. */
export const putAdvisories = defineWrite(async (transaction: Transaction, given: readonly Advisory[]) => {
  const { query } = transaction;
  const stored = await query
    .selectFrom('advisory')
    .select(['id', 'modified'])
    .where(
      isIn(
        transaction,
        'id',
        given.map(({ id }) => id),
      ),
    )
    .execute();
  const times = new Map(stored.map(({ id, modified }) => [id, modified]));
  const advisories = lastOfEach(
    given.toSorted((a, b) => a.modified - b.modified),
    ({ id }) => id,
  ).filter(({ id, modified }) => modified >= (times.get(id) ?? 0));
  for (const table of ['advisory_name', 'advisory_package'] as const)
    await query
      .deleteFrom(table)
      .where(
        isIn(
          transaction,
          'advisory',
          advisories.map(({ id }) => id),
        ),
      )
      .execute();
  const rows = advisories.map(({ id, modified, cves }) => ({ id, modified, cves: JSON.stringify(cves) }));
  await inChunks(rows, (chunk) =>
    query
      .insertInto('advisory')
      .values(chunk)
      .onConflict(overwrite(['id'], ['modified', 'cves'])),
  );
  const names = advisories.flatMap(({ id, cves }) =>
    [...new Set([id, ...cves])].map((name) => ({ name, advisory: id })),
  );
  await inChunks(names, (chunk) => query.insertInto('advisory_name').values(chunk));
  const packages = advisories.flatMap(packageRowsOf);
  await inChunks(packages, (chunk) => query.insertInto('advisory_package').values(chunk));
});

/** Records that the advisories of a release are complete up to a time. */
export const recordFeed = defineWrite((transaction: Transaction, distribution: string, modified: number) =>
  transaction.query
    .insertInto('advisory_feed')
    .values({ distribution, modified })
    .onConflict((conflict) =>
      conflict.column('distribution').doUpdateSet({ modified }).where('advisory_feed.modified', '<', modified),
    )
    .execute(),
);

/** Returns the time of the newest advisory, by release. */
export const feedTimes = async ({ query }: Reader): Promise<ReadonlyMap<string, number>> =>
  new Map(
    (await query.selectFrom('advisory_feed').selectAll().execute()).map((row) => [row.distribution, row.modified]),
  );

/** Returns the ids of the advisories that have this id or CVE. */
export const advisoriesNamed = async ({ query }: Reader, name: string): Promise<readonly string[]> =>
  (await query.selectFrom('advisory_name').select('advisory').where('name', '=', name).execute()).map(
    (row) => row.advisory,
  );

/** Returns what these advisories say about all packages and releases. */
export const entriesOf = async (reader: Reader, advisories: readonly string[]): Promise<readonly AffectedPackage[]> =>
  (await storedPackages(reader, advisories)).flatMap(({ affected }) => JSON.parse(affected));

/** Returns the number of advisories, by release. */
export async function advisoryCounts({ query }: Reader): Promise<ReadonlyMap<string, number>> {
  const rows = await query
    .selectFrom('advisory_package')
    .select(({ fn }) => ['distribution', fn.count('advisory').distinct().as('count')])
    .groupBy('distribution')
    .execute();
  return new Map(rows.map(({ distribution, count }) => [distribution, Number(count)]));
}

function packagesIn(reader: Reader, release: string, only: readonly string[] | undefined) {
  const rows = reader.query.selectFrom('advisory_package').where('distribution', '=', release);
  return only === undefined ? rows : rows.where(isIn(reader, 'advisory', only));
}

/** Returns the names of the packages that advisories mention for a release. */
export const affectedSources = async (
  reader: Reader,
  release: string,
  only?: readonly string[],
): Promise<readonly string[]> =>
  (await packagesIn(reader, release, only).select('source').distinct().execute()).map(({ source }) => source);

export const isSourceCovered = async (reader: Reader, release: string, source: string): Promise<boolean> =>
  (await packagesIn(reader, release, undefined).select('source').where('source', '=', source).limit(1).execute())
    .length > 0;

/** Returns the `linux` and `linux-*` packages of a release's advisories. Seeks each name, as they have most of the rows. */
export async function linuxSourcesOf(reader: Reader, release: string): Promise<readonly string[]> {
  const rows = reader.query
    .selectFrom('advisory_package')
    .select('source')
    .where('source', '<', 'linux.')
    .orderBy('source')
    .limit(1);
  const names: string[] = [];
  let row = await rows.where('source', '>=', 'linux').executeTakeFirst();
  while (row !== undefined) {
    if (await isSourceCovered(reader, release, row.source)) names.push(row.source);
    row = await rows.where('source', '>', row.source).executeTakeFirst();
  }
  return names;
}

/** Returns what advisories say about a package. `ids` has an advisory's CVEs, or else its own id. */
export async function advisoriesFor(
  reader: Reader,
  release: string,
  source: string,
  only?: readonly string[],
): Promise<
  readonly {
    readonly advisory: string;
    readonly ids: readonly string[];
    readonly affected: readonly AffectedPackage[];
  }[]
> {
  const rows = await packagesIn(reader, release, only)
    .innerJoin('advisory', 'advisory.id', 'advisory_package.advisory')
    .select(['id', 'cves', 'affected'])
    .where('source', '=', source)
    .execute();
  return rows.map(({ id, cves, affected }) => ({
    advisory: id,
    ids: cves === '[]' ? [id] : JSON.parse(cves),
    affected: JSON.parse(affected),
  }));
}
