import type { HostName } from '@rolecall/protocol';
import type { Reader } from '../core/reader.ts';
import { inChunks } from '../core/sql.ts';
import { pluck } from '../core/statements.ts';
import { defineBulkWrite } from '../core/write.ts';

export const recordDelivery = defineBulkWrite(
  { key: (host: HostName, _name: string) => `deliveries ${host}`, repeats: true },
  async ({ query }, calls) => {
    const rows = calls.map(([host, name]) => ({ host, name }));
    await inChunks(rows, (chunk) =>
      query
        .insertInto('secret_delivery')
        .values(chunk)
        .onConflict((conflict) => conflict.doNothing()),
    );
  },
);

/** Returns the secrets of which a host has received any version, even if only for a plan or a query. */
export const secretsDeliveredTo = ({ query }: Reader, host: HostName): Promise<readonly string[]> =>
  pluck('name', query.selectFrom('secret_delivery').select('name').where('host', '=', host));
