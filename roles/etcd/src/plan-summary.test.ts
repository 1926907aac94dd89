import { planSummary } from './plan-summary.ts';

const blank = { founder: 'kv-1', leader: null, members: [] };

test('calls a cluster new only if no host has data', () => {
  expect(planSummary(blank, 3, false, {})).toEqual({ first: 'new cluster of 3' });
  expect(planSummary(blank, 3, false, { 'kv-1': { is: 'value', value: true } }).first).toMatch(/^takes over/);
  expect(planSummary({ ...blank, takesOver: true }, 3, false, {}).first).toMatch(/^takes over/);
  expect(planSummary({ ...blank, founder: null }, 3, false, {}).first).toMatch(/^takes over/);
});

test('promises a hand-over only if there is another member', () => {
  expect(planSummary(blank, 3, true, {}).restart).toContain('hands over');
  expect(planSummary(blank, 1, true, {}).restart).toBeUndefined();
});
