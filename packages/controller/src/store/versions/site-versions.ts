import type { RunId, Sha256 } from '@rolecall/protocol';
import type { Reader } from '../core/reader.ts';
import { isIn, overwrite } from '../core/sql.ts';
import { defineStatement, pluck } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import type { Tables } from '../tables/tables.ts';

/** A site's code and parameters, under their number. */
export interface SiteVersion {
  readonly site: string;
  readonly version: number;
  /** The hash of its bundle without the hosts that `enrolled()` has selected. */
  readonly code: Sha256;
  /** The apply that introduced it. */
  readonly run: RunId;
  /** The apply whose limits the code keeps. It differs from `run` once an operator without limits has applied it too. */
  readonly trustedRun: RunId;
  readonly succeeded: 0 | 1;
  /** Whether a rollback replaced it. Meaningless while a host has it. */
  readonly rolledBack: 0 | 1;
}

const selectVersions = ({ query }: Reader, site: string) =>
  query
    .selectFrom('site_version')
    .select(['site', 'version', 'code', 'run', 'trusted_run as trustedRun', 'succeeded', 'rolled_back as rolledBack'])
    .where('site', '=', site)
    .orderBy('version', 'desc');

/** Returns a site's versions, newest first. */
export const siteVersions = (reader: Reader, site: string): Promise<readonly SiteVersion[]> =>
  selectVersions(reader, site).execute();

export const findVersion = async (
  reader: Reader,
  site: string,
  version: number | null,
): Promise<SiteVersion | undefined> =>
  version === null ? undefined : selectVersions(reader, site).where('version', '=', version).executeTakeFirst();

export const addVersion = defineStatement(
  ({ query }: Transaction, row: Pick<SiteVersion, 'site' | 'version' | 'code' | 'run'>) =>
    query.insertInto('site_version').values({ ...row, trusted_run: row.run, succeeded: 0, rolled_back: 0 }),
);

export const updateVersions = defineStatement(
  (
    transaction: Transaction,
    site: string,
    versions: readonly number[],
    { trustedRun, succeeded, rolledBack }: Partial<Pick<SiteVersion, 'trustedRun' | 'succeeded' | 'rolledBack'>>,
  ) =>
    transaction.query
      .updateTable('site_version')
      .set({ trusted_run: trustedRun, succeeded, rolled_back: rolledBack })
      .where('site', '=', site)
      .where(isIn(transaction, 'version', versions)),
);

/** A site's desired state, as an operator or a commit last set it. */
export interface Desired {
  /** The version for the whole site. Null if it never had one, or was destroyed. */
  readonly version: number | null;
  /** The last run that set out to change any host's version, its term, and its action. */
  readonly run: RunId | null;
  readonly term: number;
  readonly action: Tables['desired_version']['action'];
  /** The applies from which a new host may get its version, newest first. The first that covers the host counts. */
  readonly baselines: readonly RunId[];
}

const NOTHING: Desired = { version: null, run: null, term: 0, action: 'apply', baselines: [] };

export async function desiredOf({ query }: Reader, site: string): Promise<Desired> {
  const row = await query
    .selectFrom('desired_version')
    .select(['version', 'run', 'term', 'action', 'baselines'])
    .where('site', '=', site)
    .executeTakeFirst();
  return row === undefined ? NOTHING : { ...row, baselines: JSON.parse(row.baselines) };
}

export const setDesired = defineStatement(({ query }: Transaction, site: string, desired: Desired) =>
  query
    .insertInto('desired_version')
    .values({ site, ...desired, baselines: JSON.stringify(desired.baselines) })
    .onConflict(overwrite(['site'], ['version', 'run', 'term', 'action', 'baselines'])),
);

/** Returns the sites that new hosts can join, even if all of their hosts are gone. */
export const sitesWithBaselines = ({ query }: Reader): Promise<readonly string[]> =>
  pluck('site', query.selectFrom('desired_version').select('site').where('baselines', '<>', '[]').orderBy('site'));
