import { backupParts } from './backup-parts.ts';

const artifact = (name: string, version: string | null, sum: string, added: number) => ({
  name,
  version,
  sha256: sum.repeat(64) as never,
  added,
});
const artifacts = [
  artifact('db.a.tar', 'first', '1', 1),
  artifact('db.b.tar', 'first', '2', 2),
  artifact('db.backup', 'first', '3', 3),
  artifact('db.b.tar', 'second', '4', 4),
  artifact('db.a.tar', 'second', '5', 5),
  artifact('db.backup', 'second', '6', 6),
  // The third backup was never completed.
  artifact('db.a.tar', 'third', '7', 7),
  artifact('other.backup', 'second', '8', 8),
  artifact('etcd.db', null, '9', 9),
  artifact('etcd.more', null, 'a', 9),
];

test('finds the newest backup with a name, and its parts', () => {
  expect(backupParts(artifacts, 'db', 'db.backup')).toEqual({
    from: '6'.repeat(64),
    parts: { 'part-1': `db.a.tar=${'5'.repeat(64)}`, 'part-2': `db.b.tar=${'4'.repeat(64)}` },
  });
});

test.each([
  ['by its checksum', '3'.repeat(64)],
  ['by its name and version', 'db.backup first'],
])('selects an older backup %s', (_, reference) => {
  expect(backupParts(artifacts, 'db', reference)).toEqual({
    from: '3'.repeat(64),
    parts: { 'part-1': `db.a.tar=${'1'.repeat(64)}`, 'part-2': `db.b.tar=${'2'.repeat(64)}` },
  });
});

test('returns no parts for a single-file backup, and throws for an unknown name', () => {
  expect(backupParts(artifacts, 'etcd', 'etcd.db')).toEqual({ from: '9'.repeat(64), parts: {} });
  expect(() => backupParts(artifacts, 'db', 'db.tar')).toThrow('no backup or artifact named db.tar');
});
