import { historyWarning } from './history-warning.ts';

test.each([
  ['role = redis and memory < 4 GB', '', true],
  ['web-*:&tier=web', '', true],
  ['*', 'os.id,label.zone', true],
  ['os.id=debian', 'memory=mem.total', false],
  ['local.role = "role" or role-1', '', false],
])('%s with the columns "%s" gets a warning: %s', (where, select, isWarned) => {
  expect(historyWarning(where, select) !== '').toBe(isWarned);
});
