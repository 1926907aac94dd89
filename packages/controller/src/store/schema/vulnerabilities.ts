import type { Migration } from '../migration.ts';

const statements = (text: string, integer: string, options: string): string => `
  CREATE TABLE advisory (id ${text} PRIMARY KEY, modified ${integer} NOT NULL, cves ${text} NOT NULL) ${options};
  CREATE TABLE advisory_name (name ${text}, advisory ${text}, PRIMARY KEY (name, advisory)) ${options};
  CREATE INDEX advisory_name_by_advisory ON advisory_name (advisory);
  CREATE TABLE advisory_package (
    advisory ${text}, distribution ${text}, source ${text}, affected ${text} NOT NULL,
    PRIMARY KEY (advisory, distribution, source)) ${options};
  CREATE INDEX advisory_package_by_source ON advisory_package (source, distribution);
  CREATE TABLE advisory_feed (distribution ${text} PRIMARY KEY, modified ${integer} NOT NULL) ${options};
  CREATE TABLE host_sources (host ${text} PRIMARY KEY, hash ${text} NOT NULL, digest ${text} NOT NULL, problem ${text}) ${options};
  CREATE INDEX host_sources_by_digest ON host_sources (digest);
  CREATE TABLE source_package (digest ${text}, source ${text}, entry ${text} NOT NULL, PRIMARY KEY (digest, source)) ${options};`;

/** Advisories, and the source packages of hosts. Hosts with equal packages share the rows of one digest. */
export const vulnerabilitySchema: Migration = {
  id: 'vulnerabilities-1',
  sql: statements('TEXT', 'INTEGER', 'STRICT, WITHOUT ROWID'),
  postgres: statements('text COLLATE "C"', 'bigint', ''),
};
