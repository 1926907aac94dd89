import { type Compilable, type Expression, type SelectQueryBuilder, type SqlBool, sql } from 'kysely';
import type { Tables } from '../tables/tables.ts';
import { countChanges, isIn } from './sql.ts';
import type { Transaction } from './transaction.ts';
import { defineWrite, type StoreWrite } from './write.ts';

// Common ways to execute a statement.

type Build<Data extends readonly unknown[]> = (transaction: Transaction, ...data: Data) => Compilable;

/** Defines a write that is a single statement. Its result is the number of changed rows. */
export const defineStatement = <Data extends readonly unknown[]>(
  build: Build<Data>,
): ((...data: Data) => StoreWrite<number>) =>
  defineWrite((transaction, ...data: Data) => countChanges(transaction, build(transaction, ...data)));

/** Like `defineStatement`, but the result is whether any row matched. */
export const defineConditional = <Data extends readonly unknown[]>(
  build: Build<Data>,
): ((...data: Data) => StoreWrite<boolean>) =>
  defineWrite(async (transaction, ...data: Data) => (await countChanges(transaction, build(transaction, ...data))) > 0);

/** Deletes the rows in which `column` has one of the values. */
export async function deleteIn<Table extends keyof Tables>(
  transaction: Transaction,
  table: Table,
  column: keyof Tables[Table] & string,
  values: readonly string[] | readonly number[],
): Promise<void> {
  if (values.length > 0)
    await sql`DELETE FROM ${sql.id(table)} WHERE ${isIn(transaction, column, values)}`.execute(transaction.query);
}

/** Returns one column of every row. */
export const pluck = async <Row, Column extends keyof Row>(
  column: Column,
  statement: { execute(): Promise<Row[]> },
): Promise<Row[Column][]> => (await statement.execute()).map((row) => row[column]);

/** Returns the `value` of the first row, or 0 if there is none, as for the maximum of an empty table. */
export const numberFrom = async (select: { execute(): Promise<{ value: number | null }[]> }): Promise<number> =>
  (await select.execute())[0]?.value ?? 0;

export const hasRows = async (select: { limit(rows: number): { execute(): Promise<unknown[]> } }): Promise<boolean> =>
  (await select.limit(1).execute()).length > 0;

/**
 * Yields the rows of a sorted query in pages. Each page is a separate read, so commits can happen in between.
 * @param after Returns the condition for the rows that follow a row.
 * @param start The condition for the first page.
 */
export async function* inPages<Schema, Table extends keyof Schema, Row>(
  select: SelectQueryBuilder<Schema, Table, Row>,
  size: number,
  after: (last: Row) => Expression<SqlBool>,
  start?: Expression<SqlBool>,
): AsyncGenerator<readonly Row[]> {
  let next = start === undefined ? select : select.where(start);
  for (;;) {
    const page = (await next.limit(size).execute()) as Row[];
    yield page;
    const last = page[size - 1];
    if (last === undefined) return;
    next = select.where(after(last));
  }
}
