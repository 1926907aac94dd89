import type { HostName } from '@rolecall/protocol';
import type { Reader } from '../core/reader.ts';
import { overwrite } from '../core/sql.ts';
import { defineStatement } from '../core/statements.ts';
import type { Transaction } from '../core/transaction.ts';

export const recordClones = defineStatement(({ query }: Transaction, host: HostName, addresses: readonly string[]) =>
  query
    .insertInto('cloned_host')
    .values({ host, addresses: JSON.stringify(addresses) })
    .onConflict(overwrite(['host'], ['addresses'])),
);

export const forgetClones = defineStatement(({ query }: Transaction, host: HostName) =>
  query.deleteFrom('cloned_host').where('host', '=', host),
);

export async function listClones({
  query,
}: Reader): Promise<readonly { host: HostName; addresses: readonly string[] }[]> {
  const rows = await query.selectFrom('cloned_host').selectAll().orderBy('host').execute();
  return rows.map(({ host, addresses }) => ({ host, addresses: JSON.parse(addresses) as string[] }));
}
