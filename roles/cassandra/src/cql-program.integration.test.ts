import { TYPE } from './host/cql/format.ts';
import { ACCEPTED_LOGIN, ADMIN, LOGIN } from './paths.ts';
import { runAdmin, type StartedMember, startMember } from './testing/admin.ts';
import { CONTRACT } from './testing/contract.ts';
import { int, textRow } from './testing/fake-cassandra.ts';

let member: StartedMember;
beforeEach(async () => {
  member = await startMember();
});
afterEach(() => member[Symbol.dispose]());

const cql = (input: string | Buffer, ...args: readonly string[]) => runAdmin(member.host, ['cql', ...args], input);
const failure = (message: string) => ({ status: 1, stdout: '', stderr: expect.stringContaining(message) });
const statement = 'SELECT key FROM system.local';

test('the fake keeps the contract over a socket', async () => {
  for (const { title, input, args = [], succeeds, output } of CONTRACT) {
    const { status, stdout, stderr } = await cql(input, ...args);
    expect([title, status === 0, stdout + stderr]).toEqual([title, succeeds, expect.stringMatching(output)]);
  }
}, 60_000);

test('prints keys in SSTable format, across pages', async () => {
  member.cassandra.tables.set(
    'app.things',
    [...'a'.repeat(4999), 'bc', 'd'].map((key) => textRow({ key })),
  );
  expect((await cql('SELECT key FROM app.things', '--keys')).stdout).toBe(`${'61\n'.repeat(4999)}6263\n64\n`);
  expect(member.cassandra.queries).toMatchObject([
    { consistency: 'LOCAL_QUORUM', pageSize: 5000, pageState: undefined },
    { consistency: 'LOCAL_QUORUM', pageSize: 5000, pageState: int(5000) },
  ]);
});

test.each([
  [[], 'LOCAL_QUORUM'],
  [['--consistency', 'ANY'], 'ANY'],
])('with %j, sends nothing but one unpaged query at %s', async (args, consistency) => {
  await cql(statement, ...args);
  expect(member.cassandra.queries).toEqual([{ statement, consistency }]);
});

test('checks for agreement when the server reports a schema change', async () => {
  expect((await cql('CREATE TABLE a.b')).status).toBe(0);
  expect(member.cassandra.queries.at(-1)?.statement).toBe('SELECT peer, schema_version FROM system.peers');
});

test('formats values', async () => {
  const cases = [
    [{ code: TYPE.bigint }, '7fffffffffffffff', '9223372036854775807'],
    [{ code: TYPE.int }, 'ffffffff', '-1'],
    [{ code: TYPE.int }, null, ''],
    [{ code: TYPE.boolean }, '00', 'false'],
    [{ code: TYPE.varchar }, 'c3a9', 'é'],
    [{ code: TYPE.blob }, 'c3a9', 'c3a9'],
    [{ code: TYPE.inet }, '0a000001', '10.0.0.1'],
    [{ code: TYPE.inet }, '20010db8000000010000000000000001', '2001:db8:0:1::1'],
    [{ code: TYPE.uuid }, '0123456789abcdef0123456789abcdef', '01234567-89ab-cdef-0123-456789abcdef'],
    [{ code: TYPE.list, info: { code: TYPE.varchar } }, '0000000200000001610000000142', 'B a'],
  ] as const;
  const cells = cases.map(([type, hex]) => ({ type, bytes: hex && Buffer.from(hex, 'hex') }));
  member.cassandra.tables.set('app.things', [Object.fromEntries(cells.entries())]);
  expect((await cql('SELECT * FROM app.things')).stdout).toBe(`${cases.map(([, , shown]) => shown).join('\t')}\n`);
});

test('falls back to the previous password, unless it is given a login', async () => {
  member.cassandra.password = 'the old=one';
  expect(await cql(statement)).toEqual(failure('(0100)'));
  member.host.write(ACCEPTED_LOGIN, 'user admin\npassword the old=one\n');
  expect((await cql(statement)).stdout).toBe('local\n');
  expect(await cql(statement, '--login', member.host.inside(LOGIN))).toEqual(failure('(0100)'));
});

test('does not repeat a statement after losing the connection', async () => {
  let attempts = 0;
  member.cassandra.handle = () => {
    throw new Error(`crash ${++attempts}`);
  };
  expect([await cql(statement), attempts]).toEqual([failure('closed the connection'), 1]);
});

test('fails if the server is down', async () => {
  member.server[Symbol.dispose]();
  for (const args of [[], ['--ping']]) expect(await cql('', ...args)).toEqual(failure('cannot connect to 127.0.0.1'));
});

test('fails if only part of the last row fits in the output file', async () => {
  const { host, cassandra } = member;
  cassandra.tables.set('system.local', [textRow({ key: 'x'.repeat(3000) })]);
  host.program(ADMIN, `ulimit -f 1\nexec >${host.inside('output')}\n${host.read(ADMIN)}`);
  expect(await cql(statement)).toEqual(failure('EFBIG'));
});

test('rejects invalid input', async () => {
  expect(await cql(Buffer.from([0xe9]))).toEqual(failure('not valid UTF-8'));
  expect(await cql('', '--host')).toEqual(failure('unknown option or missing value'));
  expect(await cql('', '--consistency', 'MOST')).toEqual(failure('unknown consistency level MOST'));
});
