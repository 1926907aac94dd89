import { createHash } from 'node:crypto';
import type { HostName, Sha256 } from '@rolecall/protocol';
import type { SourcePackages } from '@rolecall/protocol/source-packages';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { inChunks, isIn, lastOfEach, overwrite } from '../core/sql.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite, defineWrite } from '../core/write.ts';
import type { Tables } from '../tables/tables.ts';

const selectHosts = (reader: Reader, hosts: readonly string[]) =>
  reader.query
    .selectFrom('host_sources')
    .selectAll()
    .where(isIn(reader, 'host', hosts));
const hostRows = defineLookup(selectHosts, ({ host }) => host);

export const sourcesHashOf = async (reader: Reader, host: string): Promise<Sha256 | undefined> =>
  (await hostRows(reader, host))[0]?.hash;

/** Returns the digest of each host's source packages. Omits hosts that never reported them. */
export const sourceSetsOf = async (
  reader: Reader,
  hosts: readonly string[],
): Promise<ReadonlyMap<string, Tables['host_sources']>> =>
  new Map((await selectHosts(reader, hosts).execute()).map((row) => [row.host, row]));

/** Returns the names of the source packages in these sets. */
export const sourceNamesIn = async (reader: Reader, digests: readonly string[]): Promise<readonly string[]> =>
  (
    await reader.query
      .selectFrom('source_package')
      .select('source')
      .distinct()
      .where(isIn(reader, 'digest', digests))
      .execute()
  ).map(({ source }) => source);

/** Returns the named `SourcePackage`s of these sets, as JSON. */
export const sourceIn = (
  reader: Reader,
  digests: readonly string[],
  ...sources: readonly string[]
): Promise<readonly Tables['source_package'][]> =>
  reader.query
    .selectFrom('source_package')
    .selectAll()
    .where(isIn(reader, 'source', sources))
    .where(isIn(reader, 'digest', digests))
    .execute();

/** Like `sourceIn`, for `linux` and `linux-*`. */
export const linuxSourcesIn = (
  reader: Reader,
  digests: readonly string[],
): Promise<readonly Tables['source_package'][]> =>
  reader.query
    .selectFrom('source_package')
    .selectAll()
    .where('source', '>=', 'linux')
    .where('source', '<', 'linux.')
    .where(isIn(reader, 'digest', digests))
    .execute();

const digestsInUse = async (reader: Reader, digests: readonly string[]): Promise<ReadonlySet<string>> =>
  new Set(
    (
      await reader.query
        .selectFrom('host_sources')
        .select('digest')
        .distinct()
        .where(isIn(reader, 'digest', digests))
        .execute()
    ).map(({ digest }) => digest),
  );

/** Replaces a host's source packages. The digest is computed here, so that no host can alter another host's set. */
export const putSources = defineBulkWrite<[host: HostName, hash: Sha256, sources: SourcePackages]>(
  { key: (host) => `host ${host}` },
  async (transaction, calls) => {
    const { query } = transaction;
    const reports = calls.map(([host, hash, sources]) => ({
      row: {
        host,
        hash,
        digest: createHash('sha256').update(JSON.stringify(sources)).digest('base64url').slice(0, 22),
        problem: 'unknown' in sources ? sources.unknown.replaceAll('\0', '') : null,
      },
      packages: 'unknown' in sources ? [] : sources,
    }));
    const rows = reports.map(({ row }) => row);
    const before = [
      ...(
        await sourceSetsOf(
          transaction,
          rows.map(({ host }) => host),
        )
      ).values(),
    ].map(({ digest }) => digest);
    const known = await digestsInUse(
      transaction,
      rows.map(({ digest }) => digest),
    );
    for (const { row, packages } of lastOfEach(reports, (report) => report.row.digest)) {
      if (known.has(row.digest)) continue;
      const entries = lastOfEach(packages, ({ name }) => name).map((entry) => ({
        digest: row.digest,
        source: entry.name,
        entry: JSON.stringify(entry),
      }));
      await inChunks(entries, (chunk) => query.insertInto('source_package').values(chunk));
    }
    await inChunks(rows, (chunk) =>
      query
        .insertInto('host_sources')
        .values(chunk)
        .onConflict(overwrite(['host'], ['hash', 'digest', 'problem'])),
    );
    await dropUnusedSets(transaction, before);
  },
);

/** Deletes the source packages of up to `limit` revoked hosts, and returns their number. */
export const dropRevokedSources = defineWrite(async (transaction: Transaction, limit: number): Promise<number> => {
  const { query } = transaction;
  const rows = await query
    .selectFrom('host_sources')
    .innerJoin('host', 'host.name', 'host_sources.host')
    .select(['host_sources.host', 'digest'])
    .where('revoked', 'is not', null)
    .limit(limit)
    .execute();
  const [hosts, digests] = [rows.map(({ host }) => host), rows.map(({ digest }) => digest)];
  await query
    .deleteFrom('host_sources')
    .where(isIn(transaction, 'host', hosts))
    .execute();
  await dropUnusedSets(transaction, digests);
  return rows.length;
});

async function dropUnusedSets(transaction: Transaction, digests: readonly string[]): Promise<void> {
  const used = await digestsInUse(transaction, digests);
  const unused = digests.filter((digest) => !used.has(digest));
  await transaction.query
    .deleteFrom('source_package')
    .where(isIn(transaction, 'digest', unused))
    .execute();
}
