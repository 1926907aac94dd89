import { ProgramError } from '@rolecall/roles/program';
import { MEASURED } from '../../paths.ts';
import type { Context } from '../context.ts';
import { execute, quoteName, selectKeys } from '../cql/queries.ts';
import { records } from '../records.ts';
import { type Partition, parsePartition, partitionsFile } from './partition.ts';

const CLUSTER_KEYS = `${MEASURED}/answered`;

/** Sorts on disk, because the keys of a table may not fit in memory. */
const sorted = ({ streams }: Context, ...args: readonly string[]) =>
  records(streams.outputOf(['sort', '-T', MEASURED, ...args], 'cassandra-prove: sorting failed'));

/** Yields each partition of a backup once, ordered by table and key. */
async function* backedUpPartitions(context: Context, archives: readonly string[]): AsyncIterable<Partition> {
  let current: Partition | undefined;
  for await (const line of sorted(context, '-t', '\t', '-k', '1,1', '-k', '2,2', ...archives.map(partitionsFile))) {
    const next = parsePartition(line);
    if (current?.table === next.table && current.key === next.key) {
      current.flags |= next.flags;
      current.rows = Math.max(current.rows, next.rows);
    } else {
      if (current !== undefined) yield current;
      current = next;
    }
  }
  if (current !== undefined) yield current;
}

/** Returns the quoted partition key columns of each table, in order. */
async function keyColumns(context: Context): Promise<ReadonlyMap<string, readonly string[]>> {
  using session = await context.connect();
  // A compact table has a column whose name is empty, so `select` would reject it.
  const rows = await execute(
    session,
    'SELECT keyspace_name, table_name, kind, position, column_name FROM system_schema.columns',
  );
  const tables = new Map<string, string[]>();
  for (const [keyspace, table, kind, position, name] of rows) {
    if (kind !== 'partition_key') continue;
    if (!position || !name) throw new ProgramError(`Cassandra returned an incomplete key for ${keyspace}.${table}`);
    const columns = tables.get(`${keyspace}.${table}`) ?? [];
    columns[Number(position)] = quoteName(name);
    tables.set(`${keyspace}.${table}`, columns);
  }
  return tables;
}

/** Reads the key of every row from all replicas. `count` must be called with ascending keys. */
async function readTable(context: Context, table: string, columns: readonly string[] | undefined) {
  if (columns === undefined) throw new ProgramError(`${table} is in the backup but not in the cluster`);
  using session = await context.connect();
  const statement = `SELECT ${columns.join(', ')} FROM ${quoteName(...table.split('.'))}`;
  await context.streams.write(CLUSTER_KEYS, selectKeys(session, statement, 'ALL'));
  const keys = sorted(context, CLUSTER_KEYS);
  let next = await keys.next();
  async function count(key: string): Promise<number> {
    let rows = 0;
    for (; !next.done && next.value <= key; next = await keys.next()) if (next.value === key) rows++;
    return rows;
  }
  return { table, count, close: () => keys.return(undefined) };
}

/** Yields each partition of a backup, with the number of rows that the cluster has for it. */
export async function* compare(context: Context, archives: readonly string[]): AsyncIterable<[Partition, number]> {
  const columns = await keyColumns(context);
  let restored: Awaited<ReturnType<typeof readTable>> | undefined;
  try {
    for await (const partition of backedUpPartitions(context, archives)) {
      if (restored?.table !== partition.table) {
        await restored?.close();
        restored = await readTable(context, partition.table, columns.get(partition.table));
      }
      yield [partition, await restored.count(partition.key)];
    }
  } finally {
    await restored?.close();
  }
}
