import type { ArtifactRow, ArtifactUse, Sha256 } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';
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

export const addArtifact = defineWrite(
  (database: Database, { sha256, name, version, size, added, operator }: Artifact): void => {
    database.run(
      `INSERT INTO artifact (sha256, name, version, size, added, operator) VALUES (?, ?, ?, ?, ?, ?)
       ON CONFLICT (sha256) DO UPDATE SET name = excluded.name, version = excluded.version, added = excluded.added`,
      sha256,
      name,
      version,
      size,
      added,
      operator,
    );
  },
);

export const artifactOf = (database: Database, sha256: Sha256): Artifact | undefined =>
  database.get<Artifact>('SELECT * FROM artifact WHERE sha256 = ?', sha256);

/** Returns the hash of the artifact with this name and version. */
export const versionStored = (database: Database, name: string, version: string): Sha256 | undefined =>
  database.get<{ sha256: Sha256 }>('SELECT sha256 FROM artifact WHERE name = ? AND version = ?', name, version)?.sha256;

/** Clears this version from any other artifact with the same name. */
export const renounceVersion = defineWrite(
  (database: Database, { sha256, name, version }: Pick<Artifact, 'sha256' | 'name' | 'version'>): void => {
    const others = 'name = ? AND version = ? AND sha256 <> ?';
    database.run(`UPDATE artifact SET version = NULL WHERE ${others}`, name, version, sha256);
  },
);

export const removeArtifact = defineWrite((database: Database, sha256: Sha256): void => {
  database.run('DELETE FROM artifact WHERE sha256 = ?', sha256);
  database.run('DELETE FROM blob_grant WHERE hash = ?', sha256);
});

/** The tickets of recipes that have not succeeded. Files that hosts upload during a recipe have its ticket as their version. */
const UNFINISHED = `unfinished AS MATERIALIZED (
  SELECT body ->> '$.intent.ticket' AS ticket FROM run JOIN run_event ON run = id AND seq = 1
  WHERE mode = 'apply' AND body ->> '$.intent.is' = 'recipe' AND ticket IS NOT NULL
  GROUP BY ticket HAVING NOT max(coalesce(outcome, '') IN ('ok', 'changed')))`;

/** A host's upload loses its version when a repeated step replaces it. */
const isIncomplete = (table: string): string =>
  `(${table}.operator LIKE 'host %' AND (${table}.version IS NULL OR ${table}.version IN unfinished))`;

export const isIncompleteBackup = (database: Database, sha256: Sha256): boolean =>
  database.get(`WITH ${UNFINISHED} SELECT 1 FROM artifact WHERE sha256 = ? AND ${isIncomplete('artifact')}`, sha256) !==
  undefined;

/** Returns the files that were stored under one version: the parts of a backup. */
export const artifactsOfVersion = (database: Database, version: string): readonly Artifact[] =>
  database.all<Artifact>('SELECT * FROM artifact WHERE version = ? ORDER BY name', version);

export const listArtifacts = (database: Database): readonly ArtifactRow[] =>
  database
    .all<Artifact & { incomplete: number }>(
      `WITH ${UNFINISHED} SELECT *, ${isIncomplete('artifact')} AS incomplete FROM artifact ORDER BY name, version, sha256`,
    )
    .map(({ incomplete, ...artifact }) => ({
      ...artifact,
      ...(incomplete === 1 ? { incomplete: true } : {}),
      ...usesOf(database, artifact.sha256),
      drilled: lastDrillOf(database, artifact.sha256),
    }));

/**
 * Returns the artifacts that can be pruned: those that no applied instance uses, that no open run may still need, and
 * that were not added or planned with since `before`. Grants do not record their run, so any grant made after the
 * oldest open run started is assumed to belong to it.
 *
 * The newest backup of each name is always kept, along with the files uploaded with it. An incomplete backup does not
 * displace a complete one.
 */
export const unusedArtifacts = (database: Database, before: number): readonly ArtifactRow[] =>
  database
    .all<Artifact>(
      `WITH ${UNFINISHED} SELECT * FROM artifact WHERE added <= ?1
         AND NOT (operator LIKE 'host %' AND EXISTS (SELECT 1 FROM artifact newest
           WHERE (newest.sha256 = artifact.sha256 OR newest.version = artifact.version) AND newest.operator LIKE 'host %'
           AND NOT EXISTS (SELECT 1 FROM artifact newer WHERE newer.name = newest.name AND newer.added > newest.added
             AND (${isIncomplete('newest')} OR NOT ${isIncomplete('newer')}))))
         AND NOT EXISTS (SELECT 1 FROM site_packages WHERE sha256 = artifact.sha256)
         AND NOT EXISTS (SELECT 1 FROM imported_agent WHERE sha256 = artifact.sha256)
         AND NOT EXISTS (SELECT 1 FROM blob_grant WHERE hash = artifact.sha256
           AND (at > ?1 OR at >= (SELECT min(started) FROM run WHERE finished IS NULL)))
         AND NOT EXISTS (SELECT 1 FROM catalog_artifact JOIN applied USING (catalog) WHERE sha256 = artifact.sha256)
       ORDER BY name, version, sha256`,
      before,
    )
    .map((artifact) => ({ ...artifact, usedBy: [], uses: 0, drilled: null }));

function usesOf(database: Database, sha256: Sha256): Pick<ArtifactRow, 'usedBy' | 'uses'> {
  const from = 'FROM catalog_artifact JOIN applied USING (catalog) WHERE sha256 = ?';
  const { uses } = database.get<{ uses: number }>(`SELECT count(*) AS uses ${from}`, sha256) ?? { uses: 0 };
  const usedBy = database.all<ArtifactUse>(
    `SELECT site, instance ${from} ORDER BY site, instance LIMIT ${MAX_LISTED_USES}`,
    sha256,
  );
  return { usedBy: usedBy.map(({ site, instance }) => ({ site, instance })), uses };
}

/** Records the artifacts that a catalog references. Idempotent. */
export const recordCatalogArtifacts = defineWrite(
  (database: Database, catalog: Sha256, hashes: readonly Sha256[]): void => {
    for (const sha256 of hashes) {
      database.run('INSERT OR IGNORE INTO catalog_artifact (catalog, sha256) VALUES (?, ?)', catalog, sha256);
    }
  },
);

export const noteUpload = defineWrite((database: Database, upload: Upload): void => {
  database.run(
    `INSERT INTO artifact_upload (sha256, name, version, size, at, operator) VALUES (?, ?, ?, ?, ?, ?)
     ON CONFLICT (sha256) DO UPDATE SET name = excluded.name, version = excluded.version, at = excluded.at, operator = excluded.operator`,
    upload.sha256,
    upload.name,
    upload.version,
    upload.size,
    upload.at,
    upload.operator,
  );
});

export const uploadOf = (database: Database, sha256: Sha256): Upload | undefined =>
  database.get<Upload>('SELECT * FROM artifact_upload WHERE sha256 = ?', sha256);

export const listUploads = (database: Database): readonly Upload[] =>
  database.all<Upload>('SELECT * FROM artifact_upload ORDER BY name, sha256');

export const removeUpload = defineWrite((database: Database, sha256: Sha256): void => {
  database.run('DELETE FROM artifact_upload WHERE sha256 = ?', sha256);
});

/** Returns the total size of all artifacts, plus the final size of uploads in progress. */
export const bytesTaken = (database: Database): number =>
  database.get<{ bytes: number }>(
    `SELECT (SELECT coalesce(sum(size), 0) FROM artifact) + (SELECT coalesce(sum(size), 0) FROM artifact_upload) AS bytes`,
  )?.bytes ?? 0;

/**
 * Returns the sizes of the artifacts that operators added, which can be added again if lost. Excludes cluster backups
 * from hosts and offline imports, which the controller cannot fetch again.
 */
export const operatorArtifactSizes = (database: Database): ReadonlyMap<Sha256, number> =>
  new Map(
    database
      .all<{ sha256: Sha256; size: number }>(
        `SELECT sha256, size FROM artifact WHERE operator NOT LIKE 'host %'
           AND sha256 NOT IN (SELECT sha256 FROM imported_agent) AND sha256 NOT IN (SELECT sha256 FROM site_packages)`,
      )
      .map(({ sha256, size }) => [sha256, size]),
  );

/** Whether a blob is an artifact, as opposed to a file built by this release. */
export const isArtifact = (database: Database, sha256: Sha256): boolean =>
  database.get('SELECT 1 FROM artifact WHERE sha256 = ?', sha256) !== undefined;
