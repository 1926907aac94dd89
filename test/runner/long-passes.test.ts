import { sharedInputs } from './dependencies.ts';
import { shardFilter, stalestFirst } from './long-passes.ts';

test('jobs that never passed run first, and then the oldest passes', () => {
  const on = (at: string) => ({ fingerprint: '', commit: 'c', at, seconds: 1 });
  const jobs = ['recent', 'old', 'never'].map((name) => ({ name }));
  expect(stalestFirst(jobs, { recent: on('2026-02-01'), old: on('2026-01-01') })).toEqual(jobs.toReversed());
});

test('every job is in exactly one shard', () => {
  const names = Array.from({ length: 50 }, (_, index) => `suite-${index}`);
  expect(['1/3', '2/3', '3/3'].flatMap((shard) => names.filter(shardFilter(shard))).sort()).toEqual(names.toSorted());
});

test.each(['0/3', '4/3', '2'])('the shard %s is refused', (shard) => {
  expect(() => shardFilter(shard)).toThrow('is not a shard');
});

test('only suites that open a browser or build the packages depend on the console', () => {
  const files = ['packages/agent/src/main.ts', 'packages/web/src/main.tsx'];
  expect(sharedInputs(files, new Set(['test/fleet/cassandra.long.test.ts']))).toEqual([files[0]]);
  for (const file of ['test/browser/chromium.ts', 'publish/installed.publish.test.ts'])
    expect(sharedInputs(files, new Set([file]))).toEqual(files);
});
