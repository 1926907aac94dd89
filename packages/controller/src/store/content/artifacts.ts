import type { ArtifactRow, Sha256 } from '@rolecall/protocol';
import { type RawBuilder, type SqlBool, sql } from 'kysely';
import { roundDown } from '../core/column-values.ts';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { inChunks, isIn, overwrite } from '../core/sql.ts';
import { defineStatement, hasRows, numberFrom } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineBulkWrite, defineWrite } from '../core/write.ts';
import { lastDrillOf } from './drills.ts';

/** A file stored for hosts to download. */
export interface Artifact {
  readonly sha256: Sha256;
  readonly name: string;
  readonly version: string | null;
  /** In bytes. */
  readonly size: number;
  readonly added: number;
  readonly operator: string;
}

/** An upload in progress. `at` is when its last chunk arrived. */
export interface Upload extends Omit<Artifact, 'added'> {
  readonly at: number;
}

/** Maximum number of using instances listed by name. */
const MAX_LISTED_USES = 100;

export const addArtifact = defineStatement(
  ({ query }: Transaction, { sha256, name, version, size, added, operator }: Artifact) =>
    query
      .insertInto('artifact')
      .values({ sha256, name, version, size, added, operator })
      .onConflict(overwrite(['sha256'], ['name', 'version', 'added'])),
);

const artifactRows = defineLookup(
  (reader, hashes) =>
    reader.query
      .selectFrom('artifact')
      .selectAll()
      .where(isIn(reader, 'sha256', hashes)),
  ({ sha256 }) => sha256,
);

export const artifactOf = async (reader: Reader, sha256: Sha256): Promise<Artifact | undefined> =>
  (await artifactRows(reader, sha256))[0];

const versionRows = defineLookup(
  (reader, versions, name) =>
    reader.query
      .selectFrom('artifact')
      .select(['version', 'sha256'])
      .where('name', '=', name)
      .where(isIn(reader, 'version', versions)),
  ({ version }) => version ?? '',
);

/** Returns the hash of the artifact with this name and version. */
export const versionStored = async (reader: Reader, name: string, version: string): Promise<Sha256 | undefined> =>
  (await versionRows(reader, version, name))[0]?.sha256;

/** Clears this version from any other artifact with the same name. */
export const renounceVersion = defineStatement(
  ({ query }: Transaction, { sha256, name, version }: Pick<Artifact, 'sha256' | 'name' | 'version'>) =>
    query
      .updateTable('artifact')
      .set({ version: null })
      .where('name', '=', name)
      .where('version', '=', version)
      .where('sha256', '<>', sha256),
);

export const removeArtifact = defineWrite(async ({ query }: Transaction, sha256: Sha256): Promise<void> => {
  await query.deleteFrom('artifact').where('sha256', '=', sha256).execute();
  await query.deleteFrom('blob_grant').where('hash', '=', sha256).execute();
});

const selectArtifacts = ({ query }: Reader) =>
  query
    .selectFrom('artifact')
    .selectAll()
    .orderBy('name')
    .orderBy('version', (order) => order.asc().nullsFirst())
    .orderBy('sha256');

const isFromHost = (table: string): RawBuilder<SqlBool> => sql`lower(${sql.id(table, 'operator')}) LIKE 'host %'`;

/** A host's upload has its recipe's ticket as its version, and loses that when a repeated step replaces it. */
function isIncomplete(table: string): RawBuilder<SqlBool> {
  const version = sql.id(table, 'version');
  return sql`(${isFromHost(table)} AND (${version} IS NULL OR ${version} IN (SELECT ticket FROM unfinished_recipe)))`;
}

const importedHashes = ({ query }: Reader) =>
  query.selectFrom('site_packages').select('sha256').union(query.selectFrom('imported_agent').select('sha256'));

export const isIncompleteBackup = (reader: Reader, sha256: Sha256): Promise<boolean> =>
  hasRows(selectArtifacts(reader).where('sha256', '=', sha256).where(isIncomplete('artifact')));

/** Returns the files that were stored under one version: the parts of a backup. */
export const artifactsOfVersion = ({ query }: Reader, version: string): Promise<readonly Artifact[]> =>
  query.selectFrom('artifact').selectAll().where('version', '=', version).orderBy('name').execute();

export async function listArtifacts(reader: Reader): Promise<readonly ArtifactRow[]> {
  const rows = await selectArtifacts(reader).select(isIncomplete('artifact').as('incomplete')).execute();
  return Promise.all(
    rows.map(async ({ incomplete, ...artifact }) => ({
      ...artifact,
      ...(incomplete ? { incomplete: true as const } : {}),
      ...(await usesOf(reader, artifact.sha256)),
      drilled: await lastDrillOf(reader, artifact.sha256),
    })),
  );
}

const IS_NEWEST_BACKUP = sql<SqlBool>`(${isFromHost('artifact')} AND EXISTS (
  SELECT 1 FROM artifact AS newest
  WHERE (newest.sha256 = artifact.sha256 OR newest.version = artifact.version) AND ${isFromHost('newest')}
    AND NOT EXISTS (SELECT 1 FROM artifact AS newer WHERE newer.name = newest.name AND newer.added > newest.added
      AND (${isIncomplete('newest')} OR NOT ${isIncomplete('newer')}))))`;

/**
 * Returns the artifacts that can be pruned: those that no applied instance uses, that no open run may still need, and
 * that were not added or planned with since `before`. Grants do not record their run, so any grant made after the
 * oldest open run started is assumed to belong to it.
 *
 * The newest backup of each name is always kept, along with the files uploaded with it. An incomplete backup does not
 * displace a complete one.
 */
export async function unusedArtifacts(reader: Reader, before: number): Promise<readonly ArtifactRow[]> {
  const cutoff = roundDown(before);
  const oldestOpenRun = reader.query
    .selectFrom('run')
    .select(({ fn }) => fn.min('started').as('started'))
    .where('finished', 'is', null);
  const rows = await selectArtifacts(reader)
    .where('added', '<=', cutoff)
    .where('sha256', 'not in', importedHashes(reader))
    .where(({ not, or, exists, selectFrom }) => {
      const grants = selectFrom('blob_grant')
        .select('hash')
        .whereRef('hash', '=', 'artifact.sha256')
        .where((eb) => eb('at', '>', cutoff).or('at', '>=', oldestOpenRun));
      const uses = selectFrom('catalog_artifact')
        .innerJoin('applied', 'applied.catalog', 'catalog_artifact.catalog')
        .select('instance')
        .whereRef('catalog_artifact.sha256', '=', 'artifact.sha256');
      return not(or([IS_NEWEST_BACKUP, exists(grants), exists(uses)]));
    })
    .execute();
  return rows.map((artifact) => ({ ...artifact, usedBy: [], uses: 0, drilled: null }));
}

const useRows = defineLookup(
  (reader, hashes) => {
    const ranked = reader.query
      .selectFrom('catalog_artifact')
      .innerJoin('applied', 'applied.catalog', 'catalog_artifact.catalog')
      .select([
        'sha256',
        'site',
        'instance',
        sql<number>`count(*) OVER (PARTITION BY sha256)`.as('uses'),
        sql<number>`row_number() OVER (PARTITION BY sha256 ORDER BY site, instance)`.as('rank'),
      ])
      .where(isIn(reader, 'sha256', hashes));
    return reader.query
      .selectFrom(ranked.as('ranked'))
      .selectAll()
      .where('rank', '<=', MAX_LISTED_USES)
      .orderBy('rank');
  },
  ({ sha256 }) => sha256,
);

async function usesOf(reader: Reader, sha256: Sha256): Promise<Pick<ArtifactRow, 'usedBy' | 'uses'>> {
  const rows = await useRows(reader, sha256);
  return { usedBy: rows.map(({ site, instance }) => ({ site, instance })), uses: rows[0]?.uses ?? 0 };
}

/** Records the artifacts that a catalog references. Idempotent. */
export const recordCatalogArtifacts = defineBulkWrite(
  { key: (catalog: Sha256, _hashes: readonly Sha256[]) => `blob ${catalog}`, repeats: true },
  async ({ query }, calls) => {
    const rows = calls.flatMap(([catalog, hashes]) => hashes.map((sha256) => ({ catalog, sha256 })));
    await inChunks(rows, (chunk) =>
      query
        .insertInto('catalog_artifact')
        .values(chunk)
        .onConflict((conflict) => conflict.doNothing()),
    );
  },
);

export const noteUpload = defineStatement(
  ({ query }: Transaction, { sha256, name, version, size, at, operator }: Upload) =>
    query
      .insertInto('artifact_upload')
      .values({ sha256, name, version, size, at, operator })
      .onConflict(overwrite(['sha256'], ['name', 'version', 'at', 'operator'])),
);

export const uploadOf = ({ query }: Reader, sha256: Sha256): Promise<Upload | undefined> =>
  query.selectFrom('artifact_upload').selectAll().where('sha256', '=', sha256).executeTakeFirst();

export const listUploads = ({ query }: Reader): Promise<readonly Upload[]> =>
  query.selectFrom('artifact_upload').selectAll().orderBy('name').orderBy('sha256').execute();

export const removeUpload = defineStatement(({ query }: Transaction, sha256: Sha256) =>
  query.deleteFrom('artifact_upload').where('sha256', '=', sha256),
);

/** Returns the total size of all artifacts, plus the final size of uploads in progress. */
export function bytesTaken({ query }: Reader): Promise<number> {
  const sizes = query
    .selectFrom('artifact')
    .select('size')
    .unionAll(query.selectFrom('artifact_upload').select('size'));
  return numberFrom(query.selectFrom(sizes.as('sizes')).select(({ fn }) => fn.sum<number>('size').as('value')));
}

/**
 * Returns the sizes of the artifacts that operators added, which can be added again if lost. Excludes cluster backups
 * from hosts and offline imports, which the controller cannot fetch again.
 */
export async function operatorArtifactSizes(reader: Reader): Promise<ReadonlyMap<Sha256, number>> {
  const rows = await reader.query
    .selectFrom('artifact')
    .select(['sha256', 'size'])
    .where(({ not }) => not(isFromHost('artifact')))
    .where('sha256', 'not in', importedHashes(reader))
    .execute();
  return new Map(rows.map(({ sha256, size }) => [sha256, size]));
}

/** Whether a blob is an artifact, as opposed to a file built by this release. */
export const isArtifact = async (reader: Reader, sha256: Sha256): Promise<boolean> =>
  (await artifactOf(reader, sha256)) !== undefined;
