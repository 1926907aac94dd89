import type { ClusterBackups } from '@rolecall/roles';
import { decide } from '../decide.ts';
import { params } from '../params.ts';
import { recoveryTargetOf } from '../recipes.ts';

const host = { name: 'db-1', address: '10.0.0.1', labels: {}, facts: {} };
const backups = { cluster: 'shop/db' } as ClusterBackups;

const decideFor = (given: object, ...lines: readonly string[]) =>
  decide(
    { use: 'db', params: params.parse(given), backups, host, appliedOn: [] },
    { is: 'value', value: ['cluster 15 main 5432 /srv/pg', ...lines].map((line) => line.split(' ')) },
  );

test.each([
  ['the parameter as well', { backups: {} }, [], 'two backup repositories'],
  ['an archive command in the site', { settings: { archive_command: 'cp %p /wal' } }, [], 'Remove archive_command'],
  ['a server that archives elsewhere', {}, ['archives 15 main'], 'already archives its WAL'],
])('refuses %s', (_, given, lines, message) => {
  expect(() => decideFor(given, ...lines)).toThrow(message);
});

test("warns about the use's own earlier repository", () => {
  const lines = ['other', 'db'].map((use) => `/etc/pgbackrest/rolecall-${use}.conf:repo1-path=/mnt/${use}`);
  expect(decideFor({}, ...lines).warnings).toEqual([expect.stringContaining('stay in /mnt/db until')]);
  expect(decideFor({}).warnings).toEqual([]);
});

test('--from ends the recovery at that backup, and allows no other target', () => {
  const stored = { id: '20270301-020000-timer' } as never;
  expect(recoveryTargetOf({ given: {}, stored })).toBe('20270301-020000-timer');
  expect(() => recoveryTargetOf({ given: { time: '2027-03-01T14:30:00Z' }, stored })).toThrow('exactly that backup');
});
