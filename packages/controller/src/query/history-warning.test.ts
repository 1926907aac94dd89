import { historyWarning } from './history-warning.ts';

test.each<[string, string[], boolean]>([
  ['role = redis and memory < 4 GB', [], true],
  ['web-*:&tier=web', [], true],
  ['*', ['os.id', 'label.zone'], true],
  ['os.id=debian', ['mem.total'], false],
  ['local.role = "role" or host = role-1', [], false],
])('%s with the columns %j gets a warning: %s', (where, select, isWarned) => {
  expect(historyWarning({ where, select }) !== undefined).toBe(isWarned);
});
