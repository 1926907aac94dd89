export interface ContractCase {
  readonly title: string;
  readonly args?: readonly string[];
  readonly input: string;
  readonly succeeds: boolean;
  /** Matches standard output, followed by standard error. */
  readonly output: RegExp;
}

const keyspace = (verb: string, factor: number): string =>
  `${verb} KEYSPACE contract WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': '${factor}'}\n`;
const LOCAL = 'SELECT key, data_center FROM system.local';
const DROP_COLUMN = 'ALTER TABLE contract.things DROP absent\n';

/** Calls of `cassandra-cql` that the fake and a real cluster in `dc1` must answer alike. They run in order. */
export const CONTRACT: readonly ContractCase[] = [
  { title: 'pings without a login', args: ['--ping', '--login', '/dev/null'], input: '', succeeds: true, output: /^$/ },
  { title: 'prints rows', input: `\n${LOCAL}\n\n${LOCAL}`, succeeds: true, output: /^(local\tdc1\n){2}$/ },
  { title: 'ends rows with NUL', args: ['--zero'], input: `${LOCAL}\n\0`, succeeds: true, output: /^local\tdc1\0$/ },
  { title: 'encodes keys', args: ['--keys'], input: LOCAL, succeeds: true, output: /^00056c6f63616c00000364633100\n$/ },
  {
    title: 'stops at the first error',
    input: `nonsense\n${LOCAL}`,
    succeeds: false,
    output: /^cassandra-cql: .*\(2000\)\n$/,
  },
  { title: 'rejects an unknown table', input: 'SELECT * FROM system.absent', succeeds: false, output: /\(2200\)\n$/ },
  {
    title: 'creates a keyspace only once',
    input: keyspace('CREATE', 1).repeat(2),
    succeeds: false,
    output: /\(2400\)\n$/,
  },
  {
    title: 'lists the replication of an altered keyspace',
    input: `${keyspace('ALTER', 2)}SELECT keyspace_name, replication FROM system_schema.keyspaces`,
    succeeds: true,
    output: /^contract\tclass=org\.apache\.cassandra\.locator\.NetworkTopologyStrategy dc1=2$/m,
  },
  {
    title: 'cannot drop a missing column',
    input: `CREATE TABLE contract.things (key text PRIMARY KEY)\n${DROP_COLUMN}`,
    succeeds: false,
    output: /was not found in table/,
  },
  {
    title: 'ignores only that error with --repeated',
    args: ['--repeated'],
    input: `${DROP_COLUMN}${LOCAL}\nALTER TABLE nonsense`,
    succeeds: false,
    output: /^local\tdc1\n.*\(2000\)\n$/,
  },
];
