import { type Expression, type OnConflictBuilder, type RawBuilder, type SqlBool, sql } from 'kysely';
import type { Tables } from '../tables/tables.ts';
import { roundDown } from './column-values.ts';
import type { Reader } from './reader.ts';

// SQL fragments that behave the same in SQLite and PostgreSQL.

/** A column name, or any expression. */
type Operand = string | Expression<unknown>;
type OfDialect = Pick<Reader, 'dialect'>;

const ref = (operand: Operand): Expression<unknown> => (typeof operand === 'string' ? sql.ref(operand) : operand);

/** Like `IN`, but with a single parameter, so the list may be empty or very long. */
export const isIn = (
  { dialect }: OfDialect,
  operand: Operand,
  values: readonly string[] | readonly number[],
): RawBuilder<SqlBool> =>
  dialect === 'sqlite'
    ? sql`${ref(operand)} IN (SELECT value FROM json_each(${values}))`
    : sql`${ref(operand)} = ANY(${values})`;

/** Selects the values as rows with the column `value`, for an index lookup per value. */
export function selectList({ dialect, query }: Reader, values: readonly string[]) {
  const rows: RawBuilder<{ value: string }> =
    dialect === 'sqlite'
      ? sql`(SELECT value FROM json_each(${values}))`
      : sql`(SELECT unnest(${values}::text[]) AS value)`;
  return query.selectFrom(rows.as('list')).select('value');
}

export const allOf = (conditions: readonly Expression<unknown>[]): RawBuilder<SqlBool> =>
  conditions.length === 0 ? sql`TRUE` : sql`(${sql.join(conditions, sql` AND `)})`;

/** Compares each column with its value. An undefined value matches everything. */
export const matchesGiven = (filter: Readonly<Record<string, string | undefined>>): RawBuilder<SqlBool> =>
  allOf(
    Object.entries(filter).flatMap(([column, value]) => (value === undefined ? [] : sql`${ref(column)} = ${value}`)),
  );

/** Matches the rows that follow `row` when sorted by its columns, in the order of its properties. */
export const isAfterRow = (row: object): RawBuilder<SqlBool> =>
  sql`(${sql.join(Object.keys(row).map(ref))}) > (${sql.join(Object.values(row))})`;

/** Keeps SQLite from choosing an index for this column. PostgreSQL has statistics to decide by. */
export const unindexed = ({ dialect }: OfDialect, column: string): Expression<unknown> =>
  dialect === 'sqlite' ? sql`+${ref(column)}` : ref(column);

export const orZero = (operand: Operand): RawBuilder<number> => sql`coalesce(${ref(operand)}, 0)`;

/** A parameter whose type the database cannot infer. */
export const asInteger = (value: number): RawBuilder<number> => sql`CAST(${roundDown(value)} AS bigint)`;

/** The position of `part` in a text, counted from 1, or 0 if it does not occur. */
const positionOf = ({ dialect }: OfDialect, text: Operand, part: Expression<unknown>): RawBuilder<number> =>
  sql`${sql.raw(dialect === 'sqlite' ? 'instr' : 'strpos')}(${ref(text)}, ${part})`;

/** The text before the first `character`, or all of it if there is none. */
export function textBefore(reader: OfDialect, text: Operand, character: string): RawBuilder<string> {
  const end = positionOf(reader, sql`${ref(text)} || ${sql.lit(character)}`, sql.lit(character));
  return sql`substr(${ref(text)}, 1, ${end} - 1)`;
}

/** The text after the first `character`, or all of it if there is none. */
export const textAfter = (reader: OfDialect, text: Operand, character: string): RawBuilder<string> =>
  sql`substr(${ref(text)}, ${positionOf(reader, text, sql.lit(character))} + 1)`;

export const startsWith = (text: Operand, prefix: string): RawBuilder<SqlBool> =>
  sql`substr(${ref(text)}, 1, length(${prefix})) = ${prefix}`;

/** Ignores only the case of ASCII letters, as SQLite and PostgreSQL's "C" collation do. */
export function containsIgnoringCase(reader: OfDialect, column: string, part: string): RawBuilder<SqlBool> {
  const lowercase = part.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
  return sql`${positionOf(reader, sql`lower(${ref(column)})`, sql.val(lowercase))} > 0`;
}

/** The host in an instance id. */
export const hostOfInstance = (reader: OfDialect, instance: Operand = 'instance'): RawBuilder<string> =>
  textAfter(reader, instance, '@');

/** The larger of two numbers, neither of which may be null. */
export const greatest = ({ dialect }: OfDialect, a: Operand, b: Operand): RawBuilder<number> =>
  sql`${sql.raw(dialect === 'sqlite' ? 'max' : 'greatest')}(${ref(a)}, ${ref(b)})`;

/** The smaller of two numbers, neither of which may be null. */
export const least = ({ dialect }: OfDialect, a: Operand, b: Operand): RawBuilder<number> =>
  sql`${sql.raw(dialect === 'sqlite' ? 'min' : 'least')}(${ref(a)}, ${ref(b)})`;

/** PostgreSQL refuses a whole JSON document if any string in it has a NUL or a lone surrogate, as command output may. */
const UNSUPPORTED_ESCAPES = sql.raw(String.raw`E'\\\\u(0000|d[89a-f][0-9a-f]{2})', E'\\\\ufffd', 'g'`);

/** A string in a JSON column. Use it only for names and ids, because free text is not extracted exactly. */
export const jsonText = <T extends string | null = string | null>(
  { dialect }: OfDialect,
  column: Operand,
  ...path: readonly string[]
): RawBuilder<T> =>
  dialect === 'sqlite'
    ? sql`(${ref(column)} ->> ${sql.lit(`$.${path.join('.')}`)})`
    : sql`(regexp_replace(${ref(column)}, ${UNSUPPORTED_ESCAPES})::json #>> ${sql.lit(`{${path.join()}}`)})`;

/** An integer in a JSON column. */
export const jsonInteger = (reader: OfDialect, column: Operand, ...path: readonly string[]): RawBuilder<number> =>
  sql`CAST(${jsonText(reader, column, ...path)} AS bigint)`;

/** For an upsert: sets these columns to the values that could not be inserted. */
export const excluded = <Column extends string>(...columns: readonly Column[]): Record<Column, RawBuilder<never>> =>
  Object.fromEntries(columns.map((column) => [column, sql.ref(`excluded.${column}`)])) as never;

type ColumnsOf<Table extends keyof Tables> = readonly NoInfer<keyof Tables[Table] & string>[];

/** For `onConflict`: if a row with the same `key` exists, overwrites its `columns`. */
export const overwrite =
  <Table extends keyof Tables>(key: ColumnsOf<Table>, columns: ColumnsOf<Table>) =>
  (conflict: OnConflictBuilder<Tables, Table>) =>
    conflict.columns(key as never).doUpdateSet(excluded(...columns) as never);

/** Executes an insert, update or delete, and returns the number of rows that it changed. */
export async function countChanges(
  { execute }: Reader,
  statement: { compile(): { readonly sql: string; readonly parameters: readonly unknown[] } },
): Promise<number> {
  const compiled = statement.compile();
  return (await execute(compiled.sql, compiled.parameters)).changes;
}

/** With up to 16 columns, this stays below SQLite's limit of 32,766 parameters. */
const MAX_ROWS_PER_STATEMENT = 2_000;

/** Executes a statement for any number of rows, including none, and returns what it returns. */
export async function inChunks<Row, Result>(
  rows: readonly Row[],
  statement: (chunk: readonly Row[]) => { execute(): Promise<Result[]> },
): Promise<Result[]> {
  const results: Result[][] = [];
  for (let start = 0; start < rows.length; start += MAX_ROWS_PER_STATEMENT)
    results.push(await statement(rows.slice(start, start + MAX_ROWS_PER_STATEMENT)).execute());
  return results.flat();
}

/** Keeps the last row for each key, because PostgreSQL rejects an upsert that affects a row twice. */
export const lastOfEach = <Row>(rows: readonly Row[], keyOf: (row: Row) => unknown): Row[] => [
  ...new Map(rows.map((row) => [keyOf(row), row])).values(),
];
