import { quoteName, quoteText } from '../cql/queries.ts';
import type { SchemaRow } from './row.ts';

const VIEW_OPTIONS = [
  'bloom_filter_fp_chance',
  'caching',
  'compaction',
  'compression',
  'crc_check_chance',
  'gc_grace_seconds',
  'max_index_interval',
  'min_index_interval',
  'speculative_retry',
];

const declarations = (row: SchemaRow, names: string, types: string): string =>
  row
    .list(names)
    .map((name, index) => `${quoteName(name)} ${row.list(types)[index]}`)
    .join(', ');

export const createKeyspace = (row: SchemaRow): string =>
  `CREATE KEYSPACE ${quoteName(row.keyspace)} WITH replication = ${row.literal('replication')} AND durable_writes = ${row.text('durable_writes')}`;

export const createType = (row: SchemaRow): string =>
  `CREATE TYPE ${row.qualifiedName('type_name')} (${declarations(row, 'field_names', 'field_types')})`;

export const createFunction = (row: SchemaRow): string =>
  [
    `CREATE FUNCTION ${row.qualifiedName('function_name')}`,
    `(${row.has('argument_names') ? declarations(row, 'argument_names', 'argument_types') : ''})`,
    `${row.text('called_on_null_input') === 'true' ? 'CALLED' : 'RETURNS NULL'} ON NULL INPUT`,
    `RETURNS ${row.text('return_type')} LANGUAGE ${row.text('language')} AS ${quoteText(row.text('body'))}`,
  ].join(' ');

export const createAggregate = (row: SchemaRow): string =>
  [
    `CREATE AGGREGATE ${row.qualifiedName('aggregate_name')} (${row.list('argument_types').join(', ')})`,
    `SFUNC ${quoteName(row.text('state_func'))} STYPE ${row.text('state_type')}`,
    ...(row.has('final_func') ? [`FINALFUNC ${quoteName(row.text('final_func'))}`] : []),
    ...(row.has('initcond') ? [`INITCOND ${row.text('initcond')}`] : []),
  ].join(' ');

export function createView(view: SchemaRow, allColumns: readonly SchemaRow[]): string {
  const nameOf = (column: SchemaRow): string => quoteName(column.text('column_name'));
  const columns = allColumns
    .filter((column) => column.qualifiedName('table_name') === view.qualifiedName('view_name'))
    .sort((a, b) => Number(a.text('position')) - Number(b.text('position')));
  const partitionKey = columns.filter((column) => column.text('kind') === 'partition_key');
  const clustering = columns.filter((column) => column.text('kind') === 'clustering');
  const key = [`(${partitionKey.map(nameOf).join(', ')})`, ...clustering.map(nameOf)];
  const order = clustering.map((column) => `${nameOf(column)} ${column.text('clustering_order')}`);
  const options = [
    ...(order.length > 0 ? [`CLUSTERING ORDER BY (${order.join(', ')})`] : []),
    ...VIEW_OPTIONS.map((option) => `${option} = ${view.literal(option)}`),
    `comment = ${quoteText(view.has('comment') ? view.text('comment') : '')}`,
  ];
  return [
    `CREATE MATERIALIZED VIEW ${view.qualifiedName('view_name')}`,
    `AS SELECT ${view.text('include_all_columns') === 'true' ? '*' : columns.map(nameOf).join(', ')}`,
    `FROM ${view.qualifiedName('base_table_name')} WHERE ${view.text('where_clause')}`,
    `PRIMARY KEY (${key.join(', ')}) WITH ${options.join(' AND ')}`,
  ].join(' ');
}
