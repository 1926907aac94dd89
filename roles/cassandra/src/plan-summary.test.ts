import { planSummary } from './plan-summary.ts';

const blank = { founder: 'c-1', members: [], down: [], alive: false };

test('distinguishes a new cluster from a take-over, whose members are drained', () => {
  expect(planSummary(blank, 3, false)).toEqual({ first: 'new cluster of 3' });
  expect(planSummary({ ...blank, founder: null, takenOver: ['c-1'] }, 3, false)).toEqual({
    first: 'takes over the existing cluster',
    restart: 'each member is drained first',
  });
});
