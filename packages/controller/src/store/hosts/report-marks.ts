import type { HostName } from '@rolecall/protocol';
import { defineLookup } from '../core/lookup.ts';
import type { Reader } from '../core/reader.ts';
import { inChunks, isIn, overwrite } from '../core/sql.ts';
import { defineBulkWrite } from '../core/write.ts';

/** High-water mark of a host's stored reports: everything in this journal epoch up to and including `seq`. */
export interface Mark {
  readonly epoch: string;
  readonly seq: number;
}

const markRows = defineLookup(
  (reader, hosts) =>
    reader.query
      .selectFrom('report_mark')
      .selectAll()
      .where(isIn(reader, 'host', hosts)),
  ({ host }) => host,
);

export async function markOf(reader: Reader, host: HostName): Promise<Mark | undefined> {
  const [row] = await markRows(reader, host);
  return row && { epoch: row.epoch, seq: row.seq };
}

export const setMark = defineBulkWrite(
  { key: (host: HostName, _mark: Mark) => `host ${host}`, repeats: true },
  async ({ query }, calls) => {
    const rows = [...new Map(calls)].map(([host, { epoch, seq }]) => ({ host, epoch, seq }));
    await inChunks(rows, (chunk) =>
      query
        .insertInto('report_mark')
        .values(chunk)
        .onConflict(overwrite(['host'], ['epoch', 'seq'])),
    );
  },
);
