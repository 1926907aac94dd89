import type { Migration } from '../migration.ts';

/** Set until the versions of an upgraded store have been derived from its runs. That needs the bundles, so SQL cannot do it. */
export const VERSION_BACKFILL = 'version-backfill';

const statements = (text: string, integer: string, options: string): string => `
  CREATE TABLE site_version (
    site ${text} NOT NULL,
    version ${integer} NOT NULL,
    code ${text} NOT NULL,
    run ${text} NOT NULL REFERENCES run (id) ON DELETE CASCADE,
    trusted_run ${text} NOT NULL,
    succeeded ${integer} NOT NULL,
    rolled_back ${integer} NOT NULL,
    PRIMARY KEY (site, version)
  ) ${options};
  CREATE INDEX site_version_run ON site_version (run);

  CREATE TABLE desired_version (
    site ${text} PRIMARY KEY,
    version ${integer},
    run ${text},
    term ${integer} NOT NULL,
    action ${text} NOT NULL,
    baselines ${text} NOT NULL
  ) ${options};

  CREATE TABLE deployment (
    run ${text} PRIMARY KEY REFERENCES run (id) ON DELETE CASCADE,
    site ${text} NOT NULL,
    term ${integer} NOT NULL,
    version ${integer},
    bundle ${text} NOT NULL,
    source_run ${text} NOT NULL,
    desired_before ${text} NOT NULL,
    undoes ${text}
  ) ${options};
  CREATE INDEX deployment_site ON deployment (site, term);

  CREATE TABLE instance_version (
    site ${text} NOT NULL,
    instance ${text} NOT NULL,
    deployment ${text} NOT NULL,
    version ${integer} NOT NULL,
    previous ${integer},
    PRIMARY KEY (site, instance)
  ) ${options};

  CREATE TABLE instance_change (
    run ${text} NOT NULL REFERENCES run (id) ON DELETE CASCADE,
    instance ${text} NOT NULL,
    deployment_before ${text},
    catalog_before ${text},
    previous_before ${integer},
    state ${text} NOT NULL,
    PRIMARY KEY (run, instance)
  ) ${options};

  DROP TABLE automatic_version;
  ALTER TABLE applied DROP COLUMN source_run;
  ALTER TABLE applied DROP COLUMN bundle;
  INSERT INTO workflow_record (kind, name, body)
    SELECT 'position', '${VERSION_BACKFILL}', '{"name":"${VERSION_BACKFILL}","at":0}' WHERE EXISTS (SELECT 1 FROM run);`;

/** The record of deployed versions. The modules that read these tables explain their columns. */
export const siteVersionSchema: Migration = {
  id: 'site-versions-1',
  sql: statements('TEXT', 'INTEGER', 'STRICT, WITHOUT ROWID'),
  postgres: statements('text COLLATE "C"', 'bigint', ''),
};
