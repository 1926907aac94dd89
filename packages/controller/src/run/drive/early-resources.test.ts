import type { CatalogResource, Change } from '@rolecall/protocol';
import { withTransaction } from '@rolecall/protocol/package-transaction';
import { earlyResources } from './early-resources.ts';

const resource = (kind: string, key: string, params = {}) => ({ kind, key, params }) as CatalogResource;
const [a, b] = [resource('package', 'a'), resource('package', 'b')];
const planned = (key: string, action: 'install' | 'upgrade' = 'install') =>
  withTransaction({ kind: 'package', key, action: 'create', differences: [] } as unknown as Change, {
    steps: [{ action, name: key, from: null, to: '1' }],
  });

test.each([
  ['packages and the assertions before them', [resource('assert', 'x'), a, b, resource('assert', 'y')], 'x a b'],
  ['no package that follows another kind', [a, resource('file', '/x'), b], 'a'],
  ['no package that triggers a restart', [a, b, resource('service', 'x', { restartOn: ['package:b'] })], 'a'],
  ['no package whose assertion depends on another', [a, resource('assert', 'x'), b], 'a'],
  ['no conditional package', [{ ...a, onlyIf: ['true'] }, b], ''],
  ['no package with recommendations', [a, resource('package', 'b', { recommends: true })], 'a'],
])('selects %s', (_, catalog, keys) => {
  const { resources, isComplete } = earlyResources(catalog, [catalog], [planned('a'), planned('b')]);
  expect([resources.map(({ key }) => key).join(' '), isComplete]).toEqual([keys, keys.endsWith('b')]);
});

test('stops at a transaction that upgrades anything', () => {
  expect(earlyResources([a, b], [[a, b]], [planned('a', 'upgrade'), planned('b')]).resources).toEqual([]);
});
