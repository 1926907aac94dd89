import type { Change, Json } from '@rolecall/protocol';
import { shownDifferences } from '@rolecall/protocol/shown-differences';
import { describeDifference } from './difference.ts';
import { PLAIN } from './style.ts';

type Values = Readonly<Record<string, readonly [from: Json, to: Json]>>;

function shown(kind: string, values: Values): string {
  const differences = Object.entries(values).map(([property, [from, to]]) => ({ how: 'value', property, from, to }));
  return shownDifferences({ kind, differences } as unknown as Change)
    .flatMap((difference) => describeDifference(difference, PLAIN, false))
    .join('\n');
}

const SHA = '0f3c'.repeat(16);

test.each<[string, Values, string]>([
  ['package', { newer: ['2.0', null] }, 'upgrade: to 2.0'],
  ['package', { installed: ['1.0', null] }, 'remove: version 1.0'],
  ['package', { atLeast: ['1.0', '2.0'] }, 'minimum version: upgrade from 1.0 to at least 2.0'],
  [
    'package',
    { status: ['automatically installed', 'installed'] },
    'status: mark as manually installed, so that autoremove keeps it',
  ],
  [
    'compose',
    { containers: ['remove worker (no longer in the file)', 'up to date'] },
    'containers: remove worker (no longer in the file)',
  ],
  [
    'compose',
    { containers: ['recreate a (image); remove b (gone)', 'up to date'] },
    'containers:\n  recreate a (image)\n  remove b (gone)',
  ],
  ['compose', { containers: ['unknown: no; really', 'up to date'] }, 'containers: unknown: no; really'],
  ['ansible.task', { checkMode: ['failed', 'ok'] }, 'check mode: the task failed, so its effect is unknown'],
  ['absent', { there: ['directory', 'nothing'] }, 'delete: the existing directory'],
  ['artifact', { content: [null, SHA] }, 'content: install (SHA-256 0f3c0f3c0f3c…)'],
  [
    'artifact',
    { content: [`${SHA}, 2 entries are missing`, SHA] },
    'content: install (SHA-256 0f3c0f3c0f3c…) in place of 0f3c0f3c0f3c…, 2 entries are missing',
  ],
  ['artifact', { surplus: [['1.0', '1.1'], []] }, 'old versions: delete 1.0, 1.1'],
  ['postgresGrant', { missing: [2, 0] }, 'privileges: grant 2 that are missing'],
  ['kubernetes.object', { 'not ready': ['0 of 1 pods\u001b', null] }, 'not ready: 0 of 1 pods\\x1b'],
])('says what happens to %s with %j', (kind, values, text) => {
  expect(shown(kind, values)).toBe(text);
});

test.each<[string, Values]>([
  ['wait', { holds: [null, true] }],
  ['reboot', { done: [false, true] }],
  ['service', { owed: [null, []] }],
  ['postgresGrant', { connection: [null, 'ok'], missing: [null, 0] }],
])('hides the bookkeeping of %s', (kind, values) => {
  expect(shown(kind, values)).toBe('');
});

test('does not present a value that could not be read as missing', () => {
  const connection = ['connection to server failed', 'ok'] as const;
  const unknown = 'current state: unknown (connection to server failed)';
  expect(shown('postgresGrant', { connection, missing: [null, 0] })).toBe(unknown);
  expect(shown('postgresDatabase', { connection, owner: [null, 'app'] })).toBe(`${unknown}\nowner: set to "app"`);
});

test.each<[string, Values, string]>([
  ['package', { status: ['half-configured', 'installed'] }, 'status: "half-configured" → "installed"'],
  ['pythonEnv', { packages: [['a==2'], ['a==1']] }, 'packages: "a==2" → "a==1"'],
  ['postgresDatabase', { connection: [null, 'ok'], owner: [null, 'app'] }, 'owner: (none) → "app"'],
  ['service', { owed: [['restart: file:/etc/x'], []] }, 'restart, because file:/etc/x changed'],
  ['shop.cache', { newer: ['2.0', null] }, 'newer: "2.0" → (none)'],
  ['package', { constructor: [1, 2] as const }, 'constructor: 1 → 2'],
])('keeps the values of %s in %j', (kind, values, text) => {
  expect(shown(kind, values)).toBe(text);
});
