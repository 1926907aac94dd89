import { type Attempt, type Simulation, simulate, sweepFaults } from '@rolecall/roles/sweep';
import { FakeCassandra, textRow } from '../../testing/fake-cassandra.ts';
import { type SimulatedMember, simulatedContext } from '../../testing/simulated-member.ts';
import { describeSchema } from './describe.ts';
import { statementsOf } from './statements.ts';

const SCHEMA = {
  keyspaces: [{ replication: { dc1: '3', class: 'N' }, durable_writes: true }, { keyspace_name: 'system_auth' }],
  types: [
    { type_name: 'a', field_names: ['x'], field_types: ['map<text, frozen<"Z">>'] },
    { type_name: 'Z', field_names: ['y'], field_types: ['int'] },
  ],
  functions: [{ function_name: 'f', called_on_null_input: false, return_type: 'int', language: 'java', body: "'é'" }],
  aggregates: [{ aggregate_name: 'g', argument_types: ['int'], state_func: 'f', state_type: 'int', initcond: '0' }],
  tables: [{ table_name: 't', id: '1-2' }],
  columns: [
    { table_name: 'v', column_name: 'b', kind: 'partition_key', position: 0 },
    { table_name: 'v', column_name: 'a', kind: 'clustering', position: 0, clustering_order: 'desc' },
  ],
  views: [
    {
      view_name: 'v',
      base_table_name: 't',
      include_all_columns: false,
      where_clause: 'b IS NOT NULL',
      bloom_filter_fp_chance: 0.01,
      caching: { keys: 'ALL' },
      compaction: {},
      compression: {},
      crc_check_chance: 1,
      gc_grace_seconds: 2,
      max_index_interval: 4,
      min_index_interval: 3,
      speculative_retry: 'NONE',
      comment: '7',
    },
  ],
};
const SNAPSHOT =
  'CREATE TYPE k.a(x int);\nCREATE TABLE IF NOT EXISTS k.t (\n\ta int);\nALTER TABLE k.t DROP c;\nCREATE INDEX i ON k.t (b);\n';
const EXPECTED = [
  ['keyspace', `CREATE KEYSPACE "k" WITH replication = {'class': 'N', 'dc1': '3'} AND durable_writes = true`],
  ['type', 'CREATE TYPE "k"."Z" ("y" int)'],
  ['type', 'CREATE TYPE "k"."a" ("x" map<text, frozen<"Z">>)'],
  ['function', `CREATE FUNCTION "k"."f" () RETURNS NULL ON NULL INPUT RETURNS int LANGUAGE java AS '''é'''`],
  ['aggregate', 'CREATE AGGREGATE "k"."g" (int) SFUNC "f" STYPE int INITCOND 0'],
  ['table', 'CREATE TABLE k.t (\n\ta int);\nALTER TABLE k.t DROP c'],
  ['index', 'CREATE INDEX i ON k.t (b)'],
  [
    'materialized_view',
    'CREATE MATERIALIZED VIEW "k"."v" AS SELECT "b", "a" FROM "k"."t" WHERE b IS NOT NULL PRIMARY KEY (("b"), "a") ' +
      `WITH CLUSTERING ORDER BY ("a" desc) AND bloom_filter_fp_chance = 0.01 AND caching = {'keys': 'ALL'} ` +
      'AND compaction = {} AND compression = {} AND crc_check_chance = 1 AND gc_grace_seconds = 2 ' +
      "AND max_index_interval = 4 AND min_index_interval = 3 AND speculative_retry = 'NONE' AND comment = '7'",
  ],
].map(([kind, statement]) => `k\t${kind}\t-\t${statement};\0`);

const describing = (snapshot: string, changes: Record<string, object[]> = {}) => ({
  setup({ files }: Simulation): SimulatedMember {
    const cassandra = new FakeCassandra();
    const asJson = (row: object) => textRow({ json: JSON.stringify({ keyspace_name: 'k', ...row }) });
    for (const [table, rows] of Object.entries({ ...SCHEMA, ...changes }))
      cassandra.tables.set(`system_schema.${table}`, rows.map(asJson));
    return { cassandra, files: files.set('/second/k/t-12/snapshots/tag/schema.cql', snapshot) };
  },
  run: (member: SimulatedMember, attempt: Attempt) => describeSchema(simulatedContext(member, attempt, 'tag')),
});

test('no fault lets it succeed with an incomplete schema', async () => {
  await sweepFaults({
    ...describing(SNAPSHOT),
    stall: '90s',
    check: (_, { status, output }) =>
      expect(output).toEqual(status === 'succeeded' ? EXPECTED : EXPECTED.slice(0, output.length)),
  });
});

test.each([
  ['k.t was created through Thrift', describing('/*\nWarning')],
  ['has no schema for k.new', describing(SNAPSHOT, { tables: [{ table_name: 'new', id: '3' }] })],
  ['durable_writes is missing', describing(SNAPSHOT, { keyspaces: [{ replication: {} }] })],
])('fails with "%s"', async (message, procedure) => {
  expect((await simulate(procedure)).error?.message).toContain(message);
});

test.each([
  [['describe', 'alter-if'], '\n\tAND read_repair_chance = 0.1;\0ALTER TABLE t DROP c;'],
  [['alter-if'], ';\0ALTER TABLE t DROP c;'],
  [[], ';\0ALTER TABLE t DROP IF EXISTS c;'],
])('restores a table of 3.11 on a release that lacks %j', (lacks, ending) => {
  const row = 'k\ttable\t-\tCREATE TABLE t\n\tAND read_repair_chance = 0.1;\nALTER TABLE t DROP c;';
  expect(statementsOf(row, 3, lacks)).toBe(`CREATE TABLE IF NOT EXISTS t${ending}`);
});
