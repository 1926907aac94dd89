import { type RecipeRequest, recipe, stepSummaries } from './testing/recipe.ts';
import { params } from './testing/site.ts';

const { password } = params();
const repository = { type: 'directory', path: '/mnt/backups' };
const $backups = { cluster: 'test/cassandra', repository, key: password, clusterId: password };
const given = { from: '20270101-020000-timer', 'part-1': 'old-1', 'part-2': 'old-2' };
const stepsOf = (request: RecipeRequest, decided: object = {}): string =>
  stepSummaries(recipe(['db-1', 'db-2'], request, decided, { $backups })).join();

test('a restore repairs before it enables compaction', () => {
  expect(stepsOf({ recipe: 'restore', given })).toMatch(/check-2.*apply.*import-2.*compare-2.*repair-2.*settle-1/);
});

test('a drill reads the rows without a repair', () => {
  expect(stepsOf({ recipe: 'drill', given })).toMatch(/compare-2,run drill-settle-1.*prove/);
});

test('a major upgrade backs up to the repository', () => {
  const steps = stepsOf({ recipe: 'upgrade' }, { upgrade: { from: '4.1.10', mixed: false } });
  expect(steps).toMatch(/repository-2.*rewrite-old-1.*to-repository-2.*confirm.*apply/);
  expect(steps).not.toContain('seal');
});
