import { planSummary } from './plan-summary.ts';

const first = (found: object): string => planSummary({ deployment: null, deployments: {}, ...found }, 4, false).first;

test('calls a cluster new only if its drives are blank', () => {
  expect(first({})).toBe('new cluster of 4');
  expect(first({ deployment: 'one' })).toMatch(/^takes over/);
  expect(first({ adopts: ['m-1'] })).toMatch(/^takes over/);
  expect(first({ deployments: { 'm-1': { is: 'value', value: ['unreadable'] } } })).toContain('may have data');
});

test('says that a take-over stops all servers together', () => {
  expect(first({ deployment: 'one', retires: { 'm-1': ['minio-server1.service'] } })).toContain('stop together');
});
