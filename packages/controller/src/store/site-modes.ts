import { SiteMode } from '@rolecall/protocol';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

/** Returns the mode that a site was first applied with, or null if it has none. */
export const modeOf = (database: Database, site: string): SiteMode | null => {
  const row = database.get<{ mode: string }>('SELECT mode FROM site_mode WHERE site = ?', site);
  return row === undefined ? null : SiteMode.parse(row.mode);
};

/** Records a site's mode unless it already has one. */
export const recordSiteMode = defineWrite((database: Database, site: string, mode: SiteMode): number =>
  database.run('INSERT INTO site_mode (site, mode) VALUES (?, ?) ON CONFLICT DO NOTHING', site, mode),
);

/** Deletes the mode of a site that has been removed completely. */
export const forgetMode = (database: Database, site: string): number =>
  database.run('DELETE FROM site_mode WHERE site = ?', site);
