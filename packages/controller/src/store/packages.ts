import { createHash } from 'node:crypto';
import type { HostName, PackageList, Sha256 } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';
import { recordFactChanges } from './fact-history.ts';
import type { FactChange } from './fact-values/difference.ts';

/** Returns the hash that the host reported for its package list. */
export const packagesHashOf = (database: Database, host: string): Sha256 | undefined =>
  database.get<{ hash: Sha256 }>('SELECT hash FROM host_packages WHERE host = ?', host)?.hash;

/** Replaces a host's installed packages and records the changes. */
export const putPackages = defineWrite(
  (database: Database, host: HostName, hash: Sha256, packages: PackageList): void => {
    // Compute the digest ourselves. A host that lies about its hash must not affect hosts that share its package set.
    const digest = createHash('sha256')
      .update(JSON.stringify(Object.entries(packages).sort()))
      .digest('hex');
    database.transaction(() => {
      const before = database.get<{ id: number }>('SELECT package_set AS id FROM host_packages WHERE host = ?', host);
      const { id } = setOf(database, digest) ?? addSet(database, digest, packages);
      database.run(
        `INSERT INTO host_packages (host, hash, package_set) VALUES (?, ?, ?)
         ON CONFLICT (host) DO UPDATE SET hash = excluded.hash, package_set = excluded.package_set`,
        host,
        hash,
        id,
      );
      if (before === undefined) recordFactChanges(database, host, [{ path: 'package' }]);
      else if (before.id !== id) {
        recordFactChanges(database, host, changesBetween(database, before.id, id));
        forgetUnused(database, before.id);
      }
    });
  },
);

/** Returns the difference between two package sets as fact changes. */
function changesBetween(database: Database, before: number, after: number): readonly FactChange[] {
  const [removed, added] = [onlyIn(database, before, after), onlyIn(database, after, before)];
  return [...new Set([...removed.keys(), ...added.keys()])]
    .sort()
    .map((name) => ({ path: `package.${name}`, before: removed.get(name), after: added.get(name) }));
}

const onlyIn = (database: Database, set: number, other: number): ReadonlyMap<string, string> =>
  new Map(
    database
      .all<{ name: string; version: string }>(
        `SELECT name, version FROM package WHERE id IN (
           SELECT package FROM package_in_set WHERE package_set = ?
           EXCEPT SELECT package FROM package_in_set WHERE package_set = ?)`,
        set,
        other,
      )
      .map(({ name, version }) => [name, version]),
  );

const setOf = (database: Database, digest: string) =>
  database.get<{ id: number }>('SELECT id FROM package_set WHERE digest = ?', digest);

function addSet(database: Database, digest: string, packages: PackageList): { readonly id: number } {
  database.run('INSERT INTO package_set (digest) VALUES (?)', digest);
  const set = setOf(database, digest) as { readonly id: number };
  const json = JSON.stringify(packages);
  database.run(
    "INSERT INTO package (name, version) SELECT key, value FROM json_each(?) WHERE type = 'text' ON CONFLICT DO NOTHING",
    json,
  );
  database.run(
    `INSERT INTO package_in_set (package, package_set)
     SELECT package.id, ? FROM json_each(?) AS given JOIN package ON package.name = given.key AND package.version = given.value`,
    set.id,
    json,
  );
  return set;
}

/** Deletes a package set if no host uses it, along with the packages that are in no other set. */
function forgetUnused(database: Database, set: number): void {
  if (database.get('SELECT 1 FROM host_packages WHERE package_set = ?', set) !== undefined) return;
  const ids = database.all<{ package: number }>('SELECT package FROM package_in_set WHERE package_set = ?', set);
  database.run('DELETE FROM package_set WHERE id = ?', set);
  database.run(
    `DELETE FROM package WHERE id IN (SELECT value FROM json_each(?))
     AND NOT EXISTS (SELECT 1 FROM package_in_set WHERE package = package.id)`,
    JSON.stringify(ids.map((row) => row.package)),
  );
}

/** Returns the installed version of a package, by host. */
export const versionsOf = (database: Database, name: string): ReadonlyMap<string, string> =>
  new Map(
    database
      .all<{ host: string; version: string }>(
        `SELECT host, version FROM package JOIN package_in_set ON package = id JOIN host_packages USING (package_set)
         WHERE name = ?`,
        name,
      )
      .map(({ host, version }) => [host, version]),
  );

/** Returns the version of a package on one host, or undefined if it isn't installed. */
export const versionOn = (database: Database, host: string, name: string): string | undefined =>
  database.get<{ version: string }>(
    `SELECT version FROM package JOIN package_in_set ON package = id JOIN host_packages USING (package_set)
     WHERE name = ? AND host = ?`,
    name,
    host,
  )?.version;

/** Returns the hosts that have reported their packages. */
export const hostsWithPackages = (database: Database): ReadonlySet<string> =>
  new Set(database.all<{ host: string }>('SELECT host FROM host_packages').map(({ host }) => host));

/** Returns a host's installed packages, or undefined if it never reported them. */
export function packagesOf(database: Database, host: string): PackageList | undefined {
  if (packagesHashOf(database, host) === undefined) return undefined;
  const rows = database.all<{ name: string; version: string }>(
    `SELECT name, version FROM host_packages JOIN package_in_set USING (package_set) JOIN package ON package = id
     WHERE host = ? ORDER BY name`,
    host,
  );
  return Object.fromEntries(rows.map(({ name, version }) => [name, version]));
}
