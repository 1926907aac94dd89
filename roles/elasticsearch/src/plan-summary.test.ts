import { planSummary } from './plan-summary.ts';

const blank = { founder: 'es-1', master: null, nodes: [] };

test('distinguishes a new cluster from a take-over', () => {
  expect(planSummary(blank, 3, false)).toEqual({ first: 'new cluster of 3' });
  expect(planSummary({ ...blank, founder: null }, 3, false)).toEqual({ first: 'takes over the existing cluster' });
});

test('describes the drain only if there is one', () => {
  expect(planSummary(blank, 3, true).restart).toContain('shard copies');
  expect(planSummary(blank, 1, true).restart).toBeUndefined();
});
