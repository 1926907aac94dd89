import { createHash } from 'node:crypto';
import type { HostName, PackageList, Sha256 } from '@rolecall/protocol';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { excluded, inChunks, isIn, lastOfEach } from '../core/sql.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite } from '../core/write.ts';
import type { FactChange } from '../fact-values/difference.ts';
import { recordFactChanges } from './fact-history.ts';

const hostRows = defineLookup(
  (reader, hosts) =>
    reader.query
      .selectFrom('host_packages')
      .select(['host', 'hash', 'package_set'])
      .where(isIn(reader, 'host', hosts)),
  ({ host }) => host,
);

/** Limits memory use, because each package list can have thousands of entries. */
const HOSTS_PER_STEP = 100;

/** Returns the hash that the host reported for its package list. */
export const packagesHashOf = async (reader: Reader, host: string): Promise<Sha256 | undefined> =>
  (await hostRows(reader, host))[0]?.hash as Sha256 | undefined;

interface Report {
  readonly host: HostName;
  readonly hash: Sha256;
  readonly packages: PackageList;
  readonly digest: string;
}

/** A host that lies about its hash must not affect the hosts that share its package set, so we compute our own. */
const digestOf = (packages: PackageList): string =>
  createHash('sha256')
    .update(JSON.stringify(Object.entries(packages).sort()))
    .digest('hex');

/** Replaces a host's installed packages and records the changes. */
export const putPackages = defineBulkWrite<[host: HostName, hash: Sha256, packages: PackageList]>(
  { key: (host) => `host ${host}`, weight: 40 },
  async (transaction, calls) => {
    const reports = calls.map(([host, hash, packages]) => ({ host, hash, packages, digest: digestOf(packages) }));
    while (reports.length > 0) await storeReports(transaction, reports.splice(0, HOSTS_PER_STEP));
  },
);

async function storeReports(transaction: Transaction, reports: readonly Report[]): Promise<void> {
  const sets = await ensureSets(
    transaction,
    lastOfEach(reports, ({ digest }) => digest),
  );
  const updates = await Promise.all(
    reports.map(async (report) => ({
      ...report,
      before: (await hostRows(transaction, report.host))[0]?.package_set,
      after: sets.get(report.digest) as number,
    })),
  );
  const rows = updates.map(({ host, hash, after }) => ({ host, hash, package_set: after }));
  await inChunks(rows, (chunk) =>
    transaction.query
      .insertInto('host_packages')
      .values(chunk)
      .onConflict((conflict) => conflict.column('host').doUpdateSet(excluded('hash', 'package_set'))),
  );
  const changed = updates.filter(({ before, after }) => before !== after);
  const replaced = [...new Set(changed.flatMap(({ before }) => before ?? []))];
  const contents =
    replaced.length === 0
      ? []
      : await transaction.query
          .selectFrom('package_in_set')
          .innerJoin('package', 'package.id', 'package_in_set.package')
          .select(['package_set', 'id', 'name', 'version'])
          .where(isIn(transaction, 'package_set', replaced))
          .execute();
  const bySet = Map.groupBy(contents, (row) => row.package_set);
  await recordFactChanges(
    transaction,
    changed.map(({ host, before, packages }) => ({
      host,
      changes: before === undefined ? [{ path: 'package' }] : changesBetween(bySet.get(before) ?? [], packages),
    })),
  );
  if (replaced.length > 0) await forgetUnused(transaction, replaced, [...new Set(contents.map(({ id }) => id))]);
}

interface Package {
  readonly name: string;
  readonly version: string;
}

function changesBetween(previous: readonly Package[], current: PackageList): readonly FactChange[] {
  const before = new Map(previous.map(({ name, version }) => [name, version]));
  const after = new Map(Object.entries(current));
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((name) => before.get(name) !== after.get(name))
    .sort()
    .map((name) => ({ path: `package.${name}`, before: before.get(name), after: after.get(name) }));
}

/** Stores the package sets that are new, and returns the ids of all of them by digest. */
async function ensureSets(transaction: Transaction, reports: readonly Report[]): Promise<ReadonlyMap<string, number>> {
  const { query } = transaction;
  const digests = reports.map(({ digest }) => digest);
  const known = await query
    .selectFrom('package_set')
    .selectAll()
    .where(isIn(transaction, 'digest', digests))
    .execute();
  const sets = new Map(known.map(({ digest, id }) => [digest, id]));
  const missing = reports.filter(({ digest }) => !sets.has(digest));
  if (missing.length === 0) return sets;
  const added = await query
    .insertInto('package_set')
    .values(missing.map(({ digest }) => ({ digest })))
    .returningAll()
    .execute();
  for (const { digest, id } of added) sets.set(digest, id);
  const entries = missing.flatMap(({ digest, packages }) =>
    Object.entries(packages).map(([name, version]) => ({ name, version, set: sets.get(digest) as number })),
  );
  const ids = await ensurePackages(transaction, lastOfEach(entries, keyOf));
  const rows = entries.map((entry) => ({ package: ids.get(keyOf(entry)) as number, package_set: entry.set }));
  await inChunks(rows, (chunk) => query.insertInto('package_in_set').values(chunk));
  return sets;
}

const keyOf = ({ name, version }: Package): string => `${name} ${version}`;

/** Stores the packages that are new, and returns the ids of all of them by `keyOf`. */
async function ensurePackages(
  transaction: Transaction,
  packages: readonly Package[],
): Promise<ReadonlyMap<string, number>> {
  const { query } = transaction;
  const names = packages.map(({ name }) => name);
  const known = await query
    .selectFrom('package')
    .selectAll()
    .where(isIn(transaction, 'name', names))
    .execute();
  const ids = new Map(known.map((row) => [keyOf(row), row.id]));
  const missing = packages.filter((entry) => !ids.has(keyOf(entry))).map(({ name, version }) => ({ name, version }));
  const added = await inChunks(missing, (chunk) => query.insertInto('package').values(chunk).returningAll());
  for (const row of added) ids.set(keyOf(row), row.id);
  return ids;
}

/** Deletes those of the sets that no host uses, and then those of the packages that are in no set. */
async function forgetUnused(
  transaction: Transaction,
  sets: readonly number[],
  packages: readonly number[],
): Promise<void> {
  const { query } = transaction;
  const { numDeletedRows } = await query
    .deleteFrom('package_set')
    .where(isIn(transaction, 'id', sets))
    .where(({ not, exists, selectFrom }) =>
      not(
        exists(selectFrom('host_packages').select('host').whereRef('host_packages.package_set', '=', 'package_set.id')),
      ),
    )
    .executeTakeFirstOrThrow();
  if (numDeletedRows === 0n) return;
  await query
    .deleteFrom('package')
    .where(isIn(transaction, 'id', packages))
    .where(({ not, exists, selectFrom }) =>
      not(
        exists(
          selectFrom('package_in_set').select('package_set').whereRef('package_in_set.package', '=', 'package.id'),
        ),
      ),
    )
    .execute();
}

/** Returns the installed version of a package, by host. */
export async function versionsOf({ query }: Reader, name: string): Promise<ReadonlyMap<string, string>> {
  const rows = await query
    .selectFrom('package')
    .innerJoin('package_in_set', 'package_in_set.package', 'package.id')
    .innerJoin('host_packages', 'host_packages.package_set', 'package_in_set.package_set')
    .select(['host', 'version'])
    .where('name', '=', name)
    .execute();
  return new Map(rows.map(({ host, version }) => [host, version]));
}

/** Returns a package's version by host, or null if it isn't installed. Omits hosts that never reported packages. */
export async function versionsOn(
  reader: Reader,
  hosts: readonly string[],
  name: string,
): Promise<ReadonlyMap<string, string | null>> {
  // The cross join makes SQLite start with the few versions of the package, instead of scanning each host's set.
  const rows = await reader.query
    .selectFrom('host_packages')
    .select(({ selectFrom }) => [
      'host',
      selectFrom('package')
        .crossJoin('package_in_set')
        .select('version')
        .where('name', '=', name)
        .whereRef('package_in_set.package', '=', 'package.id')
        .whereRef('package_in_set.package_set', '=', 'host_packages.package_set')
        .as('version'),
    ])
    .where(isIn(reader, 'host', hosts))
    .execute();
  return new Map(rows.map(({ host, version }) => [host, version]));
}

/** Returns a host's installed packages, or undefined if it never reported them. */
export async function packagesOf({ query }: Reader, host: string): Promise<PackageList | undefined> {
  const rows = await query
    .selectFrom('host_packages')
    .leftJoin('package_in_set', 'package_in_set.package_set', 'host_packages.package_set')
    .leftJoin('package', 'package.id', 'package_in_set.package')
    .select(['name', 'version'])
    .where('host', '=', host)
    .orderBy('name')
    .execute();
  if (rows.length === 0) return undefined;
  return Object.fromEntries(
    rows.flatMap(({ name, version }) => (name === null || version === null ? [] : [[name, version]])),
  );
}
