import { diffLines, pendingActionText, sourceText, summarizeDifference, valueText } from './difference-text.ts';

test('keeps diff markers and escapes control characters', () => {
  expect(diffLines('@@ -1,2 +1,2 @@\n-port = 80\n+port = \u001b[31m90\n name\n')).toEqual([
    { is: 'place', text: '@@ -1,2 +1,2 @@' },
    { is: 'removed', text: '-port = 80' },
    { is: 'added', text: '+port = \\x1b[31m90' },
    { is: 'same', text: ' name' },
  ]);
});

test.each([
  [null, '(none)'],
  ['80', '"80"'],
  [80, '80'],
  [[], 'none'],
  [['a', 1], '"a", 1'],
  [{ a: '\u009b' }, '{"a":"\\x9b"}'],
] as const)('formats %j as %s', (value, text) => {
  expect(valueText(value as never)).toBe(text);
});

test('summarises a difference', () => {
  const text = { how: 'text', property: 'content', diff: '-a\n+b\n+c\n', cut: false } as const;
  expect(summarizeDifference(text)).toBe('content +2 −1');
  expect(summarizeDifference({ ...text, property: 'outdated', cut: true })).toBe('1 or more package');
  expect(summarizeDifference({ how: 'secret', property: 'password' })).toBe('password');
});

test('formats a pending restart with its cause, and shortens source paths', () => {
  expect(pendingActionText('restart: file:/etc/x: y')).toBe('restart, because file:/etc/x: y changed');
  expect(sourceText({ file: '/home/eve/fleet/roles/app/site.ts', line: 7, column: 3 })).toBe('app/site.ts:7:3');
});

test.each(['restart', 'reload'])('names a %s of a service', (action) => {
  expect(summarizeDifference({ how: 'value', property: 'owed', from: [`${action}: file:/x`], to: [] })).toBe(action);
});
