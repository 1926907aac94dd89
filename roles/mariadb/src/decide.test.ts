import { decide } from './decide.ts';
import { params } from './params.ts';

const facts = { net: { interfaces: [{ addresses: ['10.0.0.1/24'] }] } };
const decision = (given: object, wasApplied: boolean, ...lines: readonly string[]) =>
  decide(params.parse(given), { name: 'db-1', address: '10.0.0.1', facts } as never, wasApplied, {
    is: 'value',
    value: lines.map((line) => line.split(' ')),
  });
const HAND_MADE = ['server /srv/mysql 3307', 'address 127.0.0.1'];

test('a hand-made server keeps its data directory and port, and is not tuned', () => {
  expect(decision({}, false, ...HAND_MADE, 'has-data')).toMatchObject({
    data: '/srv/mysql',
    port: 3307,
    isOurs: false,
    isTuned: false,
    isLost: false,
  });
  expect(() => decision({ data: '/var/lib/mysql' }, false, ...HAND_MADE)).toThrow('has the data directory /srv/mysql');
});

test('an empty data directory is only initialized for a new server, or with `replace`', () => {
  expect(decision({}, false).isLost).toBe(false);
  expect(decision({}, true).isLost).toBe(true);
  expect(decision({}, false, ...HAND_MADE).isLost).toBe(true);
  expect(decision({ replace: ['db-1'] }, true).isLost).toBe(false);
});

test("the package's empty server on a reinstalled system does not pass for the data", () => {
  const packaged = [...HAND_MADE, 'has-data', 'unused'];
  expect(decision({}, true, ...packaged).isLost).toBe(true);
  expect(decision({}, false, ...packaged).isLost).toBe(false);
  expect(decision({ replace: ['db-1'] }, true, ...packaged).isLost).toBe(false);
});

test('refuses an empty server that a package upgrade created next to the old data', () => {
  expect(() => decision({}, true, 'server /var/lib/mariadb 3306', 'has-data', 'left-behind')).toThrow(
    '/var/lib/mysql has databases',
  );
});

describe('settings of a server with data', () => {
  const change = (settings: object, ...lines: readonly string[]) =>
    decision({ settings }, true, ...HAND_MADE, 'has-data', 'has-databases', ...lines).warnings;
  const LOWER_CASE = ['configured lower_case_table_names 1', 'own lower_case_table_names'];
  const MOVED_LOG = ['configured innodb_log_group_home_dir /redo', 'own innodb_log_group_home_dir'];

  test.each([
    [{ lower_case_table_names: 1 }, ['capitals shop.Orders'], 'would hide shop.Orders'],
    [{ loose_lower_case_table_names: true }, ['capitals Shop'], 'would hide Shop'],
    [{}, LOWER_CASE, 'set it to 0 to accept that'],
    [{ innodb_page_size: '8k' }, ['running'], 'was created with innodb_page_size = 16k'],
    [{ innodb_data_home_dir: '/new' }, ['running'], 'move them to /new first'],
    [{}, ['running', ...MOVED_LOG], 'has files in /redo'],
  ])('refuses %j with %j', (settings, lines, message) => {
    expect(() => change(settings, ...lines)).toThrow(message);
  });

  test.each([
    [{ lower_case_table_names: 1 }, []],
    [{ lower_case_table_names: 0 }, LOWER_CASE],
    [{}, ['configured lower_case_table_names 1']],
    [{ innodb_page_size: 16_384, innodb_undo_directory: './' }, ['running']],
    [{}, MOVED_LOG],
  ])('accepts %j with %j', (settings, lines) => {
    expect(change(settings, ...lines)).toEqual([]);
  });

  test('warns about tables that are hidden already, and about accounts that will stop matching', () => {
    expect(change({ lower_case_table_names: 1, skip_name_resolve: true }, ...LOWER_CASE, 'capitals a.B')).toEqual([
      expect.stringContaining('hides a.B'),
      expect.stringContaining('add 127.0.0.1'),
    ]);
  });

  test('remote clients can replace skip_networking, but not join it', () => {
    const databases = { shop: { clients: ['10.0.0.2'] } };
    expect(decision({ databases }, true, ...HAND_MADE, 'no-network', 'own skip_networking').port).toBe(3307);
    expect(() => decision({ databases, settings: { skip_networking: true } }, false)).toThrow('cannot reach it');
  });
});

test('warns about a bind_address that the host does not have', () => {
  expect(decision({ settings: { bind_address: '127.0.0.1,10.0.0.1,10.0.0.9' } }, false).warnings).toEqual([
    expect.stringContaining('does not have the bind_address 10.0.0.9'),
  ]);
});

test.each([
  ['the site', { settings: { file_key_management_filename: '/etc/keys' } }, []],
  ['the host', {}, [...HAND_MADE, 'has-data', 'configured file_key_management_filename /etc/keys']],
])('plans warn that backups lack a key file that %s names', (_, given, lines) => {
  expect(decision(given, false, ...lines).warnings).toEqual([expect.stringMatching(/\/etc\/keys.*backup_lacks_key/)]);
});

test('a plan calls the server new only if the host has neither a server nor data', () => {
  expect(decision({}, false).planSummary).toEqual({ first: 'new server on db-1' });
  for (const found of [HAND_MADE, ['has-data']])
    expect(decision({}, false, ...found).planSummary).toEqual({ first: 'takes over the existing server on db-1' });
});

test("another port goes into the role's file, and stays there", () => {
  const server = [...HAND_MADE, 'has-data'];
  expect(decision({ port: 3307 }, true, ...server).setsPort).toBe(false);
  expect(decision({ port: 3308 }, true, ...server)).toMatchObject({ port: 3308, setsPort: true, previousPort: 3307 });
  expect(decision({}, true, ...server, 'own port')).toMatchObject({ port: 3307, setsPort: true });
});

test('accepts another data directory once the data has moved, and never suggests moving onto other files', () => {
  const move = (...lines: readonly string[]) => decision({ data: '/new' }, true, ...HAND_MADE, 'has-data', ...lines);
  expect(move('moved')).toMatchObject({ data: '/new', isOurs: true, isLost: false });
  expect(() => move()).toThrow('cp -at /new');
  expect(() => move('occupied')).toThrow('/new already has files');
});
