import { selectorsIn } from './selectors.ts';

test.each([
  ['rate(errors_total{host="$host"}[1m]) > 1e-3', ['errors_total{host="$host"}']],
  ['sum by (job) (a) / on(job) group_left sum(job:b:rate5m offset 1h30m) without (x) > bool 0', ['a', 'job:b:rate5m']],
  ['orders > Inf OR info unless orders # a comment', ['orders', 'info']],
  ['label_replace({__name__=~"a{2}|\\"}"}, "to", `b`, \'from\', "")', ['{__name__=~"a{2}|\\"}"}']],
  ['max_over_time(up {job="a"}[5m:10s] @ end())', ['up {job="a"}']],
  ['vector(1)', []],
])('finds the selectors in %s', (query, selectors) => {
  expect(selectorsIn(query)).toEqual(selectors);
});
