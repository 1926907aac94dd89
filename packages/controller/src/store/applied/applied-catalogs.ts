import type { Sha256 } from '@rolecall/protocol';
import type { Database } from '../core/database.ts';
import type { Reader } from '../core/reader.ts';
import { appliedRowsOn } from './applied.ts';

/** Returns the catalogs applied on a host, across all sites. */
export const appliedCatalogsOn = async (reader: Reader, host: string): Promise<readonly Sha256[]> =>
  (await appliedRowsOn(reader, host)).map(({ catalog }) => catalog);

/** Whether the last apply of a site gave the host a role. */
export const isAppliedOn = ({ hosts }: Database, site: string, host: string): boolean =>
  (hosts.sites.get(site)?.get(host)?.roles.length ?? 0) > 0;
