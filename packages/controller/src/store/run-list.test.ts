import type { RunEventOf } from '@rolecall/protocol';
import { Database } from './database.ts';
import { createRun, listRuns, type RunFilter } from './runs.ts';

const database = new Database(':memory:');
const SITES = ['shop', 'search', 'shop'];
for (const [i, site] of SITES.entries()) {
  const created = {
    event: 'created',
    intent: { is: 'converge' },
    run: `r-${i}`,
    mode: i === 2 ? 'plan' : 'apply',
    site,
    operator: 'ann',
  };
  createRun(created as unknown as RunEventOf<'created'>).applyTo(database);
}
const listed = (filter: object, limit = 9) => listRuns(database, limit, filter as RunFilter).map(({ run }) => run);

test('filters and paginates the list of runs', () => {
  expect(listed({})).toEqual(['r-2', 'r-1', 'r-0']);
  expect(listed({ site: 'shop' })).toEqual(['r-2', 'r-0']);
  expect(listed({ site: 'shop', mode: 'apply', outcome: 'running' })).toEqual(['r-0']);
  expect(listed({ outcome: 'failed' })).toEqual([]);
  expect(listed({ before: 'r-2' }, 1)).toEqual(['r-1']);
  expect(listed({ before: 'r-1' })).toEqual(['r-0']);
});
