import { formatAssignments, parseAssignments } from './assignments.ts';

test.each(['', 'a=b', ' padded ', 'two\r\nlines=2', '"quoted"', '["x"]'])(
  'editing a schedule keeps the value %j',
  (value) => {
    expect(parseAssignments(formatAssignments({ value, other: '1' }))).toEqual({ value, other: '1' });
  },
);

test.each([
  ['version', 'Expected NAME=VALUE'],
  ['a=1\na=2', 'set twice'],
  ['a="1', 'not a JSON string'],
])('rejects %j', (text, message) => expect(() => parseAssignments(text)).toThrow(message));
