import { printedWarnings } from './warnings.ts';

test.each([
  ['copying\nmain.c:1: warning: unused\n', undefined],
  ['warning: no counts\ndone\nwarning: no counts\n', 'no counts'],
  [[1, 2, 3, 4, 5].map((number) => `warning: ${number}\n`).join(''), '5 warnings: 1 | 2 | 3 | 4 | …'],
])('finds the warnings in %j', (output, expected) => {
  expect(printedWarnings(output)).toBe(expected);
});
