import type { Change } from './change.ts';
import { foldChanges, isFold } from './change-folds.ts';
import { type PackageStep, withTransaction } from './package-transaction.ts';

const change = (name: string, action = 'create', more = {}) => {
  const [kind, ...key] = name.split(' ');
  return {
    index: 0,
    kind,
    key: key.join(' '),
    action,
    differences: [],
    source: { file: 's', line: 1, column: 1 },
    ...more,
  } as unknown as Change;
};
const owed = (action: string) => ({
  differences: [{ how: 'value', property: 'owed', from: [`${action}: file:/x`], to: [] }],
});
const installs = (name: string, ...others: PackageStep[]) =>
  withTransaction(change(`package ${name}`), { steps: [{ action: 'install', name, from: null, to: '1' }, ...others] });
const rowsOf = (changes: Change[], isInstalled = true) =>
  foldChanges(changes, isInstalled).map((row) => (isFold(row) ? `${row.action} ${row.title}` : row.key));

const ROUTINE = [
  change('file /usr/local/sbin/rolecall-guard-db'),
  change('command record db in its start guard', 'run'),
  change('file /usr/local/lib/rolecall/db-member'),
  change('command install Node for host programs', 'run'),
  change('file /usr/local/sbin/rolecall-copies-db'),
  change('file /etc/db.conf'),
  change('unit db.service'),
  installs('db'),
  installs('db-tools', { action: 'install', name: 'libdb', from: null, to: '1' }),
];

test("each part of the machinery takes one line, and so do an installed role's new files and packages", () => {
  expect(rowsOf(ROUTINE)).toEqual([
    'create start guard',
    'create host programs',
    'create backups',
    'create 2 new files and directories',
    'create package db, db-tools, with dependencies',
  ]);
});

test("the resources of the site's own role keep their lines", () => {
  expect(rowsOf(ROUTINE, false).slice(3)).toEqual(['/etc/db.conf', 'db.service', 'db', 'db-tools']);
});

test("a new version of Rolecall's own programs is folded", () => {
  const paths = ['artifact /usr/local/lib/rolecall/programs/db', 'file /usr/local/sbin/rolecall-data-db'];
  expect(rowsOf(paths.map((name) => change(name, 'update')))).toEqual(['update host programs', 'update start guard']);
});

test("a removed role's commands share a line, because dropping them does nothing", () => {
  const dropped = ['command record db in its start guard', 'command make db the owner of its data'];
  expect(rowsOf(dropped.map((name) => change(name, 'keep', { reason: 'no longer managed' })))).toEqual([
    'keep 2 commands that are no longer declared',
  ]);
});

test.each([
  ['a removal', change('file /etc/old', 'remove')],
  ['the removal of machinery', change('file /usr/local/sbin/rolecall-guard-old', 'remove')],
  ['a rollback of machinery', change('file /usr/local/sbin/rolecall-guard-old', 'restore')],
  ['a restart', change('service db', 'update', owed('restart'))],
  ['the restart of machinery', change('service rolecall-guard-db', 'update', owed('restart'))],
  ['a reload', change('service db', 'update', owed('reload'))],
  ['a file that existed before', change('file /etc/existing', 'update')],
  ['a package that upgrades another', installs('x', { action: 'upgrade', name: 'libc6', from: '1', to: '2' })],
  ['a package that removes another', installs('x', { action: 'remove', name: 'old', from: '1', to: null })],
  ['the retention of local copies', change('file /usr/local/sbin/rolecall-copies-old', 'update')],
  ['the retention in a repository', change('file /usr/local/lib/rolecall/programs/backups-db.json', 'update')],
  ["a program's settings", change('file /usr/local/lib/rolecall/db-member.conf', 'update')],
  ['the reset of a start guard', change('command reset the start guard of db', 'run')],
  ["a role's command", change('command empty the cache', 'run')],
  ['a change with a warning', change('file /etc/warned', 'create', { reason: 'careful' })],
  ['a change that was not checked', change('file /etc/unchecked', 'create', { unknown: true })],
  ['a new file system', change('filesystem /dev/vdb')],
  ["a drop-in that overrides the host's settings", change('file /etc/apt/apt.conf.d/90rolecall-upgrades')],
])('never folds %s', (_, shown) => {
  expect(foldChanges([...ROUTINE, shown], true)).toContain(shown);
});
