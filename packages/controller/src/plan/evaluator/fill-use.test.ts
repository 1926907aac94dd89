import { fillUse } from './fill-use.ts';

test.each([
  ['run controller restore USE', 'run controller restore db'],
  ['run controller replace USE@HOST', 'run controller replace db@a'],
  ['run controller decommission USE@b', 'run controller decommission db@b'],
  ['expected USE@HOST', 'expected USE@HOST'],
])('"%s" becomes "%s"', (message, expected) => {
  expect(fillUse(message, 'db', 'a')).toBe(expected);
});
