import { groupParts } from './group-parts.ts';
import { type BackupPart, isBackupPart } from './record.ts';

const NOW = 3_600_000;
const part = (host: string, changes: Partial<BackupPart> = {}): BackupPart => ({
  ...{ format: 1, id: '20270101-020000-timer', host, members: ['a', 'b'], state: 'complete' },
  ...{ started: 0, updated: 0, store: `restic-${host}`, snapshot: '0123abcd' },
  ...changes,
});

test.each([
  ['all parts', [part('a'), part('b')], { state: 'complete' }],
  ['parts that disagree', [part('a', { agreement: '1' }), part('b', { agreement: '2' })], { state: 'failed' }],
  ['a missing part', [part('a')], { state: 'failed', error: 'it has no part from b' }],
  ['a part that is about to start', [part('a', { started: NOW })], { state: 'running' }],
  ['a running part', [part('a'), part('b', { state: 'running', updated: NOW })], { state: 'running' }],
  ['a silent part', [part('a'), part('b', { state: 'running' })], { state: 'failed', error: 'b: it was interrupted' }],
  ['a half-deleted part', [part('a'), part('b', { state: 'deleting' })], { state: 'deleting' }],
  [
    'a member that others do not know',
    [part('a'), part('b'), part('c', { members: ['a', 'b', 'c'] })],
    { state: 'failed' },
  ],
  [
    'a member that took over',
    [part('a', { members: ['a'], state: 'failed' }), part('b', { members: ['b'] })],
    { state: 'complete', parts: [{ host: 'b' }] },
  ],
])('a backup with %s', (_, parts, expected) => {
  expect(groupParts(parts, NOW)).toMatchObject([expected]);
});

test.each([{ format: 2 }, { store: '../other' }, { snapshot: undefined }, { members: [] }, { extra: 1 }])(
  'an entry with %j is not understood',
  (changes) => {
    expect([isBackupPart(part('a')), isBackupPart({ ...part('a'), ...changes })]).toEqual([true, false]);
  },
);
