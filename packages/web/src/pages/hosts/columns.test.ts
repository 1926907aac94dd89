import type { HostWithValues, Json } from '@rolecall/protocol';
import { columnsWith, sorted, stateOf } from './columns.ts';

const host = (name: string, overrides: Partial<HostWithValues> & { readonly at?: Json } = {}) =>
  ({
    name,
    labels: {},
    values: { at: overrides.at ?? null },
    lastSeen: null,
    ...overrides,
  }) as unknown as HostWithValues;
const order = (hosts: readonly HostWithValues[], sort: string) =>
  sorted(hosts, columnsWith(['at']), sort).map(({ name }) => name);

test('sorts names in natural order', () => {
  const hosts = ['db-10', 'db-2', 'a'].map((name) => host(name));
  expect([order(hosts, 'name'), order(hosts, '-name'), order(hosts, 'nonsense')]).toEqual([
    ['a', 'db-2', 'db-10'],
    ['db-10', 'db-2', 'a'],
    ['a', 'db-2', 'db-10'],
  ]);
});

test('sorts hosts without a value last in both directions', () => {
  const hosts = [host('none'), host('two', { at: 2 }), host('ten', { at: 10 })];
  expect([order(hosts, 'at'), order(hosts, '-at')]).toEqual([
    ['two', 'ten', 'none'],
    ['ten', 'two', 'none'],
  ]);
});

test.each([
  [{ revoked: true, linked: false, lastSeen: 1 }, 'revoked'],
  [{ revoked: false, linked: true, lastSeen: 1 }, 'connected'],
  [{ revoked: false, linked: true, lastSeen: 1, health: 'failed' as const }, 'failed'],
  [{ revoked: false, linked: false, lastSeen: 1 }, 'offline'],
  [{ revoked: false, linked: false, lastSeen: null }, 'never connected'],
])('%j is %s', (known, expected) => {
  expect(stateOf(known)).toBe(expected);
});

test('sorts lists of sizes as numbers, and unknown values last', () => {
  const hosts = [host('a', { incomplete: ['at'] }), host('b', { at: [1, 900] }), host('c', { at: [80] })];
  expect([order(hosts, 'at'), order(hosts, '-at')]).toEqual([
    ['c', 'b', 'a'],
    ['b', 'c', 'a'],
  ]);
});

test('does not count a RAID array on top of its disks', () => {
  const values = { 'disks.name': ['md0', 'sda', 'sdb'], 'disks.size': [10, 10, 10] };
  expect(
    columnsWith([])
      .find(({ key }) => key === 'disk')
      ?.valueOf(host('a', { values })),
  ).toBe(20);
});

test('shows each fact once, even if its standard column is hidden', () => {
  const columns = columnsWith(['mem.total', 'disks.size', 'disks.size', 'agent'], ['memory', 'cpus', 'seen']);
  expect(columns.map(({ key }) => key).join()).toBe(
    'name,disks.size,facts.agent,state,memory,disk,system,labels,agent,certificate',
  );
});
