import { ProgramError } from '@rolecall/roles/program';
import { formatCell, formatKey } from './format.ts';
import type { Consistency, Page, Query, Session } from './session.ts';

const KEYS_PER_PAGE = 5000;

export const quoteName = (...parts: readonly string[]): string =>
  parts.map((part) => `"${part.replaceAll('"', '""')}"`).join('.');
export const quoteText = (text: string): string => `'${text.replaceAll("'", "''")}'`;

async function* pages(session: Session, query: Query): AsyncIterable<Page['rows']> {
  let pageState: Buffer | undefined;
  do {
    const page = await session.send({ ...query, pageState });
    yield page.rows;
    pageState = page.pageState;
  } while (pageState !== undefined);
}

/** Runs a statement, and returns its formatted rows. */
export async function execute(
  session: Session,
  statement: string,
  consistency: Consistency = 'LOCAL_QUORUM',
): Promise<string[][]> {
  const result: string[][] = [];
  for await (const rows of pages(session, { statement, consistency }))
    for (const row of rows) result.push(row.map(formatCell));
  return result;
}

/** Returns columns that must have a value in every row. `from` may include a WHERE clause. */
export async function select<Column extends string>(
  session: Session,
  columns: readonly Column[],
  from: string,
): Promise<Record<Column, string>[]> {
  const rows = await execute(session, `SELECT ${columns.join(', ')} FROM ${from}`);
  return rows.map((row) => {
    const missing = columns.find((_, index) => !row[index]);
    if (missing !== undefined) throw new ProgramError(`Cassandra returned a row without ${missing} from ${from}`);
    return Object.fromEntries(columns.map((column, index) => [column, row[index]])) as Record<Column, string>;
  });
}

/** Runs a statement that selects a partition key, and yields the encoded keys of each page. */
export async function* selectKeys(
  session: Session,
  statement: string,
  consistency: Consistency,
  terminator = '\n',
): AsyncIterable<string> {
  for await (const rows of pages(session, { statement, consistency, pageSize: KEYS_PER_PAGE }))
    yield rows.map((row) => formatKey(row) + terminator).join('');
}
