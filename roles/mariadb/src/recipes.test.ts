import { params } from './params.ts';
import { restore } from './recipes.ts';

test('a restore reports that it omits hand-made settings', () => {
  const members = [{ name: 'db-1', address: '10.0.0.1', labels: {}, facts: {} }];
  const context = {
    use: 'db',
    params: params.parse({ backups: {} }),
    members,
    peers: members,
    given: { from: 'a'.repeat(64) },
  };
  const { notes } = restore({ ...context, decided: { data: '/srv/db' } } as never);
  expect(notes).toContainEqual(expect.stringContaining('backups exclude /etc/mysql'));
});
