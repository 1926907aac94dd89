import { messageOf } from '@rolecall/roles/program';
import { type Attempt, type Simulation, sweepFaults } from '@rolecall/roles/sweep';
import { TOOL_OPTIONS } from '../../paths.ts';
import { FakeCassandra, textRow } from '../../testing/fake-cassandra.ts';
import { byteByByte, type SimulatedMember, simulatedContext } from '../../testing/simulated-member.ts';
import { dumpedPartitions } from './dump.ts';
import { partitionsFile } from './partition.ts';
import { indexKeys } from './partition-index.ts';
import { prove } from './prove.ts';

const ROW = { type: 'row', liveness_info: { tstamp: 't' }, cells: [] };
const PARTITION = { partition: { key: ['k'] }, rows: [ROW] };
const sstable = (table: string): string => `/app/${table}-${'1'.repeat(32)}/nb-1-big`;

/** The backup has the keys a and b in each table. `restored` has the keys that the cluster returns. */
const memberWith =
  (restored: Readonly<Record<string, string>>) =>
  ({ files }: Simulation): SimulatedMember => {
    const cassandra = new FakeCassandra();
    const tables = Object.keys(restored);
    const column = { keyspace_name: 'app', kind: 'partition_key', position: '0', column_name: 'key' };
    cassandra.tables.set(
      'system_schema.columns',
      tables.map((table_name) => textRow({ ...column, table_name })),
    );
    for (const [table, keys] of Object.entries(restored)) {
      cassandra.tables.set(
        `app.${table}`,
        [...keys].map((key) => textRow({ key })),
      );
      files.set(`${sstable(table)}-Index.db`, '\0\x01b\0\0\0\x01a\0\0');
    }
    files.set(TOOL_OPTIONS, '');
    function outputOf([program, ...args]: readonly string[]): string {
      if (program === 'find') return tables.map((table) => `${sstable(table)}-Data.db\n`).join('');
      if (program === 'sort')
        return args
          .flatMap((path) => files.get(path)?.match(/.*\n/g) ?? [])
          .sort()
          .join('');
      return program?.endsWith('java') ? JSON.stringify([PARTITION, PARTITION], null, 2) : '';
    }
    return { cassandra, files, commands: (argv) => ({ stdout: outputOf(argv) }) };
  };

async function drill(member: SimulatedMember, attempt: Attempt): Promise<void> {
  for (const task of ['measure', 'all']) await prove(simulatedContext(member, attempt, task, 'm.tar'));
}

test('no fault leaves a partial measurement, or changes the counts', async () => {
  await sweepFaults({
    stall: '90s',
    setup: memberWith({ one: 'bac', two: 'ab' }),
    run: drill,
    check({ files }, { status, output }) {
      expect([undefined, 4]).toContain(files.get(partitionsFile('m.tar'))?.match(/\n/g)?.length);
      const summary = '4 partitions with 4 rows in 2 tables, of 1 former members, from all copies';
      expect(output).toEqual(status === 'succeeded' ? [summary] : []);
    },
  });
});

test('no fault hides a missing partition', async () => {
  await sweepFaults({
    stall: '90s',
    setup: memberWith({ one: 'ab', two: 'a' }),
    run: (member, attempt) =>
      drill(member, attempt).catch((error) => messageOf(error).includes('1 partitions of the backup')),
    check: (_, { output }) => expect(output).toEqual([]),
  });
});

async function collect<T>(items: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const item of items) all.push(item);
  return all;
}

test('values that look like metadata do not count', async () => {
  const value = { type: 'row', ttl: 1, deletion_info: '"}\\' };
  const dump = JSON.stringify({
    ...PARTITION,
    rows: [{ ...ROW, clustering: [value], cells: [{ name: 'ttl', value }] }],
  });
  expect(await collect(dumpedPartitions(byteByByte(dump), 'file'))).toEqual([{ flags: 0, rows: 1 }]);
  await expect(collect(dumpedPartitions(byteByByte(dump.slice(0, -1)), 'file'))).rejects.toThrow('invalid JSON');
});

test('reads an index with 64-bit positions and long row indexes, unless it is truncated', async () => {
  const index = Buffer.from(`000161${'ff'.repeat(9)}8102${'ff'.repeat(0x102)}0001620001ff`, 'hex');
  expect(await collect(indexKeys(byteByByte(index), 'file'))).toEqual(['61', '62']);
  await expect(collect(indexKeys(byteByByte(index.subarray(0, -1)), 'file'))).rejects.toThrow('truncated');
});
