import { ProgramError } from '@rolecall/roles/program';
import type { Context } from '../context.ts';
import { quoteName } from '../cql/queries.ts';
import { createAggregate, createFunction, createKeyspace, createType, createView } from './create.ts';
import { readSchema, type SchemaRow } from './row.ts';

/** A nested type is always frozen, so its name is inside angle brackets. */
function contains(outer: SchemaRow, inner: SchemaRow): boolean {
  if (outer === inner || outer.keyspace !== inner.keyspace) return false;
  const names = outer.list('field_types').flatMap((type) => type.match(/(?<=[<,] ?)("(?:[^"]|"")*"|\w+)/g) ?? []);
  const name = inner.text('type_name');
  return names.includes(name) || names.includes(quoteName(name));
}

/** A type must follow the types that it contains. */
function* inDependencyOrder(types: readonly SchemaRow[]): Iterable<SchemaRow> {
  const remaining = [...types];
  while (remaining.length > 0) {
    const ready = remaining.findIndex((type) => !remaining.some((other) => contains(type, other)));
    yield* remaining.splice(Math.max(0, ready), 1);
  }
}

/** Reads a table's schema.cql, which declares dropped columns and then drops them with their original timestamps. */
async function snapshotStatements({ settings, files }: Context, table: SchemaRow, tag: string): Promise<string[]> {
  const title = `${table.keyspace}.${table.text('table_name')}`;
  const directory = `${table.keyspace}/${table.text('table_name')}-${table.text('id').replaceAll('-', '')}`;
  let text: string | undefined;
  for (const root of settings.dataDirectories)
    text ??= await files.read(`${root}/${directory}/snapshots/${tag}/schema.cql`);
  if (!text) throw new ProgramError(`the snapshot ${tag} has no schema for ${title}.`);
  if (/(^|\n)\/\*/.test(text))
    throw new ProgramError(
      `${title} was created through Thrift and cannot be described in CQL, so it could not be restored.`,
    );
  return text
    .split(/(?<=;)\n(?=CREATE |ALTER )/)
    .map((statement) => statement.replace(/;\s*$/, '').replace(' IF NOT EXISTS ', ' '))
    .filter((statement) => !statement.startsWith('CREATE TYPE '));
}

const isIndex = (statement: string): boolean => /^CREATE (CUSTOM )?INDEX /.test(statement);

/**
 * `cassandra-describe`: prints the schema of Cassandra 3.11 in the format of DESCRIBE SCHEMA WITH INTERNALS, which it lacks.
 * Each object has four tab-separated columns and a NUL byte. Tables and indexes come from a snapshot, and everything else
 * from system_schema.
 */
export async function describeSchema(context: Context): Promise<void> {
  const [tag] = context.args;
  if (tag === undefined) throw new ProgramError('usage: cassandra-describe TAG');
  using session = await context.connect();
  const rows = (table: string) => readSchema(session, table);
  const print = (row: SchemaRow, kind: string, statement: string) =>
    context.streams.stdout(`${row.keyspace}\t${kind}\t-\t${statement};\0`);

  for (const row of await rows('keyspaces')) await print(row, 'keyspace', createKeyspace(row));
  for (const row of inDependencyOrder(await rows('types'))) await print(row, 'type', createType(row));
  for (const row of await rows('functions')) await print(row, 'function', createFunction(row));
  for (const row of await rows('aggregates')) await print(row, 'aggregate', createAggregate(row));
  for (const row of await rows('tables')) {
    const statements = await snapshotStatements(context, row, tag);
    await print(row, 'table', statements.filter((statement) => !isIndex(statement)).join(';\n'));
    for (const statement of statements.filter(isIndex)) await print(row, 'index', statement);
  }
  const columns = await rows('columns');
  for (const row of await rows('views')) await print(row, 'materialized_view', createView(row, columns));
}
