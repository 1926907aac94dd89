import type { Overview } from '@rolecall/protocol';
import { allClearText, isAllClear } from './all-clear.ts';

const none = { count: 0, first: [] };
const calm = {
  ...{ hosts: 1200, away: none, runs: none, approvals: [], locks: none, sites: 3, drifted: none },
  ...{ unchecked: none, failed: none, ending: none },
} as Overview;

test('the all-clear message claims only what is known', () => {
  expect(allClearText(calm)).toBe(
    'No runs are in progress, and nothing needs your attention. All 1,200 hosts are connected, and 3 sites have no drift.',
  );
  expect(allClearText({ ...calm, hosts: 1, runs: { ...none, count: 1 }, unchecked: { ...none, count: 3 } })).toBe(
    'Nothing needs your attention. Your host is connected.',
  );
});

test('gives no all-clear with a problem, a warning, a failing run or a hidden site', () => {
  const listOf = (entry: unknown) => ({ count: 1, first: [entry] });
  const isCalm = (overrides: object): boolean =>
    isAllClear({ ...calm, ...overrides }, { findings: [], warnings: [], notes: [], ...overrides });
  expect([isCalm({}), isCalm({ runs: listOf({ failed: 0 }) })]).toEqual([true, true]);
  for (const problem of [
    { findings: [{}] },
    { warnings: [{}] },
    { approvals: [{}] },
    { away: listOf({}) },
    { hiddenSites: 1 },
    { runs: listOf({ failed: 1 }) },
    { runs: { count: 2, first: [{ failed: 0 }] } },
  ]) {
    expect([problem, isCalm(problem)]).toEqual([problem, false]);
  }
});
