import { expressionOf, pathsIn, searchIn } from './search.ts';

test.each([
  ['db-1', { name: 'db-1', where: '' }],
  [' web ', { name: 'web', where: '' }],
  ['', { name: '', where: '' }],
  ['db-*', { name: '', where: 'db-*' }],
  ['tier=app', { name: '', where: 'tier=app' }],
  ['package.openssl < 3.0.50', { name: '', where: 'package.openssl < 3.0.50' }],
])('classifies "%s" as a name or an expression', (typed, search) => {
  expect(searchIn(typed)).toEqual(search);
});

test('converts a search to an expression', () => {
  expect([expressionOf(searchIn('')), expressionOf(searchIn('DB')), expressionOf(searchIn('role = x'))]).toEqual([
    '*',
    'host ~ "*db*"',
    'role = x',
  ]);
});

test('splits paths on commas', () => {
  expect(pathsIn(' os.name,, mem.total,os.name')).toEqual(['os.name', 'mem.total']);
});
