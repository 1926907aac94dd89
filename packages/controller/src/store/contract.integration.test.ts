import { readFileSync } from 'node:fs';
import { CLUSTER_TABLES, tableNames } from './core/introspection.ts';
import { openPostgres } from './postgres/open.ts';
import { openSqlite } from './sqlite/engine.ts';
import { accessContract } from './testing/contract/access.ts';
import { appliedContract } from './testing/contract/applied.ts';
import { contentContract } from './testing/contract/content.ts';
import { factsContract } from './testing/contract/facts.ts';
import { database, useStore } from './testing/contract/fixture.ts';
import { hostsContract } from './testing/contract/hosts.ts';
import { locksContract } from './testing/contract/locks.ts';
import { mergingContract } from './testing/contract/merging.ts';
import { outputContract } from './testing/contract/output.ts';
import { resultsContract } from './testing/contract/results.ts';
import { runsContract } from './testing/contract/runs.ts';
import { versionsContract } from './testing/contract/versions.ts';
import { vulnerabilitiesContract } from './testing/contract/vulnerabilities.ts';
import { TestPostgres } from './testing/postgres.ts';

let postgres: TestPostgres;
let template: string;
beforeAll(async () => {
  postgres = await TestPostgres.open();
  template = await postgres.createDatabase();
  await (await openPostgres(template)).close();
});
afterAll(() => postgres?.close());

/** Returns `TABLE.COLUMN TYPE` for every column in tables.ts. */
function declaredColumns(): readonly string[] {
  const source = ['tables.ts', 'run-tables.ts', 'version-tables.ts', 'vulnerability-tables.ts']
    .map((name) => readFileSync(new URL(`tables/${name}`, import.meta.url), 'utf8'))
    .join('\n');
  return [...source.matchAll(/(\w+): \{([^{}]*)\}/g)].flatMap(([, table, columns = '']) =>
    [...columns.matchAll(/(\w+): ([^;]*)/g)].map(([, column, type = '']) =>
      describeColumn(`${table}.${column}`, type, type.includes('| null')),
    ),
  );
}

function describeColumn(name: string, type: string, isNullable: boolean): string {
  const scalar = /\b(number|0|INTEGER|REAL|bigint|double)\b/.test(type) ? 'number' : 'text';
  return `${name} ${/Uint8Array|BLOB|bytea/.test(type) ? 'bytes' : scalar}${isNullable ? ' or null' : ''}`;
}

const COLUMNS = {
  sqlite: 'SELECT name, type, NOT "notnull" AND pk = 0 AS nullable FROM pragma_table_info(?)',
  postgres: `SELECT attname AS name, format_type(atttypid, NULL) AS type, NOT attnotnull AS nullable
    FROM pg_attribute WHERE attrelid = quote_ident(?)::regclass AND attnum > 0 AND NOT attisdropped`,
};

describe.each([
  ['SQLite', () => openSqlite(':memory:')],
  ['PostgreSQL', async () => openPostgres(await postgres.createDatabase(template))],
])('%s', (_, open) => {
  useStore(open);
  describe('hosts', hostsContract);
  describe('access', accessContract);
  describe('applied state', appliedContract);
  describe('versions', versionsContract);
  describe('runs', runsContract);
  describe('results', resultsContract);
  describe('locks', locksContract);
  describe('vulnerabilities', vulnerabilitiesContract);
  describe('output', outputContract);
  describe('content', contentContract);
  describe('facts', factsContract);
  describe('merging', () => mergingContract(open));

  test('has the columns that tables.ts declares', async () => {
    const found: string[] = [];
    for (const table of (await tableNames(database)).filter((name) => !CLUSTER_TABLES.includes(name))) {
      const columns = await database.all<{ name: string; type: string; nullable: number }>(
        COLUMNS[database.dialect],
        table,
      );
      found.push(
        ...columns.map(({ name, type, nullable }) => describeColumn(`${table}.${name}`, type, nullable === 1)),
      );
    }
    expect(found.sort()).toEqual(declaredColumns().toSorted());
  });
});
