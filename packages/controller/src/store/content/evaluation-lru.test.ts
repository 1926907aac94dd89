import { EvaluationLru } from './evaluation-lru.ts';

const MIB = 1024 * 1024;

test('evicts the least recently used entry', () => {
  const recent = new EvaluationLru();
  recent.keep('a', 'A', 2 * MIB);
  recent.keep('b', 'B', 2 * MIB);
  recent.find('a');
  recent.keep('c', 'C', MIB);
  expect(['a', 'b', 'c'].map((key) => recent.find(key))).toEqual(['A', undefined, 'C']);
});

test('ignores very small and very large entries without evicting anything', () => {
  const recent = new EvaluationLru();
  recent.keep('a', 'A', 4 * MIB);
  recent.keep('small', 'S', 100);
  recent.keep('huge', 'H', 5 * MIB);
  expect(['a', 'small', 'huge'].map((key) => recent.find(key))).toEqual(['A', undefined, undefined]);
});
