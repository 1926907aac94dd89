import { ProgramError } from '@rolecall/roles/program';
import { MEASURED, RUN, SETTINGS, TOOL_LOGBACK, TOOL_OPTIONS } from '../../paths.ts';
import type { Context } from '../context.ts';
import { select } from '../cql/queries.ts';
import { WHOLE_DATA_MS } from '../streams.ts';
import { type DroppedColumns, dumpedPartitions } from './dump.ts';
import { formatPartition, partitionsFile } from './partition.ts';
import { indexKeys } from './partition-index.ts';

const UNPACKED = `${MEASURED}/coming`;

const linesOf = (text: string): string[] => text.split('\n').filter((line) => line !== '');

async function sstabledump({ settings, files }: Context, path: string): Promise<readonly string[]> {
  const options = await files.read(TOOL_OPTIONS);
  if (options === undefined) throw new ProgramError(`cassandra-prove: ${TOOL_OPTIONS} is missing`);
  return [
    `${settings.javaHome}/bin/java`,
    ...linesOf(options),
    // Only the generated configuration has the storage mode that a restore has set. Without it, 5.0 rejects its own format.
    `-Dcassandra.config=file://${RUN}/cassandra.yaml`,
    `-Dlogback.configurationFile=${TOOL_LOGBACK}`,
    '-cp',
    `${SETTINGS}:${settings.releaseDirectory}/lib/*`,
    'org.apache.cassandra.tools.SSTableExport',
    path,
    ...(settings.lacks.includes('json-lines') ? [] : ['-l']),
  ];
}

type DroppedByTable = ReadonlyMap<string, DroppedColumns>;

/** The restore has already created the backup's schema, with the original time of each drop. */
async function readDroppedColumns(context: Context): Promise<DroppedByTable> {
  using session = await context.connect();
  const columns = ['keyspace_name', 'table_name', 'column_name', 'dropped_time'] as const;
  const tables = new Map<string, DroppedColumns>();
  for (const row of await select(session, columns, 'system_schema.dropped_columns')) {
    const table = `${row.keyspace_name}.${row.table_name}`;
    tables.set(table, new Map(tables.get(table)).set(row.column_name, Number(row.dropped_time)));
  }
  return tables;
}

/** sstabledump lists the partitions in the same order as the index, which has their exact keys. */
async function* measureSstable(context: Context, path: string, dropped: DroppedByTable): AsyncIterable<string> {
  const { streams } = context;
  const table = /([^/]+\/[^/]+)-[0-9a-f]{32}\/[^/]+$/.exec(path)?.[1]?.replace('/', '.');
  if (table === undefined) throw new ProgramError(`${path} does not belong to a table`);
  const index = path.replace(/-Data\.db$/, '-Index.db');
  if (!streams.exists(index))
    throw new ProgramError(`${path} has no partition index: a drill only supports Cassandra's big format`);
  const dump = streams.outputOf(await sstabledump(context, path), `cassandra-prove: sstabledump ${path} failed`);
  const keys = indexKeys(streams.read(index), index);
  for await (const contents of dumpedPartitions(dump, path, dropped.get(table))) {
    const { value: key } = await keys.next();
    if (key === undefined) throw new ProgramError(`${index} has fewer partitions than its data file`);
    yield formatPartition({ table, key, ...contents });
  }
  if (!(await keys.next()).done) throw new ProgramError(`${index} has more partitions than its data file`);
}

async function* measureAll(context: Context, paths: readonly string[]): AsyncIterable<string> {
  const dropped = await readDroppedColumns(context);
  for (const path of paths) yield* measureSstable(context, path, dropped);
}

/** Lists the partitions in `directory/KEYSPACE/TABLE-ID`, for a later comparison under `name`. */
export async function measureDirectory(context: Context, directory: string, name: string): Promise<void> {
  const run = (...argv: string[]) => context.run(argv, { timeout: WHOLE_DATA_MS });
  await run('mkdir', '-p', MEASURED);
  const found = await run('find', directory, '-mindepth', '3', '-maxdepth', '3', '-name', '*-Data.db');
  await context.streams.write(partitionsFile(name), measureAll(context, linesOf(found.stdout).sort()));
}

/** Lists the partitions in one archive of a backup. File integrity is left to the import, which verifies checksums. */
export async function measure(context: Context, archive: string): Promise<void> {
  const run = (...argv: string[]) => context.run(argv, { timeout: WHOLE_DATA_MS });
  await run('rm', '-rf', UNPACKED);
  await run('mkdir', '-p', '-m', '700', UNPACKED);
  await run('tar', '-C', UNPACKED, '-xf', archive);
  await measureDirectory(context, UNPACKED, archive);
  await run('rm', '-rf', UNPACKED);
}
