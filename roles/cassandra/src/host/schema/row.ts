import { ProgramError } from '@rolecall/roles/program';
import { byBytes } from '../cql/format.ts';
import { execute, quoteName, quoteText } from '../cql/queries.ts';
import type { Session } from '../cql/session.ts';

/** Keeps numbers and booleans as Cassandra printed them. */
const keepSource = (_key: string, value: unknown, context?: { readonly source: string }): unknown =>
  typeof value === 'number' || typeof value === 'boolean' ? context?.source : value;

const unexpected = (detail: string) =>
  new ProgramError(`cassandra-describe: unexpected answer from Cassandra: ${detail}`);

/** A row of a table in system_schema. Reading a column without a value throws. */
export class SchemaRow {
  readonly #values: Readonly<Record<string, unknown>>;

  constructor(json: string) {
    try {
      this.#values = JSON.parse(json, keepSource);
    } catch {
      throw unexpected('invalid JSON');
    }
  }

  get keyspace(): string {
    return this.text('keyspace_name');
  }

  has(column: string): boolean {
    return this.#values[column] != null;
  }

  text(column: string): string {
    const value = this.#values[column];
    if (typeof value !== 'string') throw unexpected(`${column} is missing`);
    return value;
  }

  list(column: string): readonly string[] {
    const value = this.#values[column];
    if (!Array.isArray(value)) throw unexpected(`${column} is missing`);
    return value;
  }

  /** Returns the quoted name in a column, with its keyspace. */
  qualifiedName(column: string): string {
    return quoteName(this.keyspace, this.text(column));
  }

  /** Returns a map, a number or a string as a CQL literal. */
  literal(column: string): string {
    const value = this.#values[column];
    if (typeof value === 'object' && value !== null) {
      const entries = Object.entries(value).sort(([a], [b]) => byBytes(a, b));
      return `{${entries.map((entry) => entry.map(quoteText).join(': ')).join(', ')}}`;
    }
    const text = this.text(column);
    return /^[\d.E-]+$/.test(text) ? text : quoteText(text);
  }
}

/** Returns the rows of a table in system_schema, excluding Cassandra's own keyspaces. */
export async function readSchema(session: Session, table: string): Promise<readonly SchemaRow[]> {
  const rows = await execute(session, `SELECT JSON * FROM system_schema.${table}`, 'ONE');
  return rows
    .map(([json = '']) => new SchemaRow(json))
    .filter(({ keyspace }) => !/^system(_(auth|schema|traces|distributed))?$/.test(keyspace));
}
