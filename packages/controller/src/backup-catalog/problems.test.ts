import { findProblems } from './problems.ts';

test.each([
  ['new', ['warnings']],
  ['old', []],
])('warnings of the %s backup are reported as %j', (id, kinds) => {
  const rows = ['new', 'old'].map((name) => ({
    id: name,
    state: 'complete',
    storage: 'repository',
    started: 0,
    held: null,
  }));
  const listing = { listed: { at: 0 }, checked: 0, parts: [{ id, host: 'db', warnings: 1 }] };
  expect(findProblems({ use: {}, rows, listing, now: 0 } as never).map(({ kind }) => kind)).toEqual(kinds);
});
