import { OfflineAgent, type Sha256 } from '@rolecall/protocol';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { isIn, overwrite } from '../core/sql.ts';
import { defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineWrite } from '../core/write.ts';

const packageRows = defineLookup(
  (reader, sites) =>
    reader.query
      .selectFrom('site_packages')
      .selectAll()
      .where(isIn(reader, 'site', sites)),
  ({ site }) => site,
);

/** Returns the artifact containing the packages that the controller serves to a site's hosts. */
export const packagesOf = async (reader: Reader, site: string): Promise<Sha256 | undefined> =>
  (await packageRows(reader, site))[0]?.sha256;

export const setPackages = defineStatement(({ query }: Transaction, site: string, sha256: Sha256) =>
  query
    .insertInto('site_packages')
    .values({ site, sha256 })
    .onConflict(overwrite(['site'], ['sha256'])),
);

/** Records the imported agent, replacing any earlier import. */
export const setImportedAgent = defineWrite(async ({ query }: Transaction, agent: OfflineAgent): Promise<void> => {
  await query.deleteFrom('imported_agent').execute();
  await query
    .insertInto('imported_agent')
    .values([
      { sha256: agent.bundle.sha256, role: 'bundle', detail: JSON.stringify(agent) },
      ...agent.runtimes.map(({ sha256 }) => ({ sha256, role: 'runtime', detail: '' })),
    ])
    .execute();
});

const importedRows = defineLookup(
  (reader, roles) =>
    reader.query
      .selectFrom('imported_agent')
      .selectAll()
      .where(isIn(reader, 'role', roles)),
  ({ role }) => role,
);

export async function importedAgent(reader: Reader): Promise<OfflineAgent | undefined> {
  const [row] = await importedRows(reader, 'bundle');
  return row && OfflineAgent.parse(JSON.parse(row.detail));
}
