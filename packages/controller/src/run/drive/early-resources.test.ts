import type { CatalogResource, Change } from '@rolecall/protocol';
import { withTransaction } from '@rolecall/protocol/package-transaction';
import { earlyResources } from './early-resources.ts';

const resource = (kind: string, key: string, params = {}) => ({ kind, key, params }) as CatalogResource;
const [a, b] = [resource('package', 'a'), resource('package', 'b')];
const [conf, check] = [resource('file', '/conf'), resource('command', 'check')];
const planned = ({ kind, key }: CatalogResource, action = 'create') =>
  ({ kind, key, action, differences: [] }) as unknown as Change;
const installs = (target: CatalogResource, action: 'install' | 'upgrade' | 'remove') =>
  withTransaction(planned(target), {
    steps: [{ action, name: 'lib', from: action === 'install' ? null : '1', to: action === 'remove' ? null : '2' }],
  });
const keysOf = ({ resources }: { resources: readonly CatalogResource[] }) => resources.map(({ key }) => key).join(' ');

test.each([
  ['ends at the last package', [a, conf], planned(conf), 'a'],
  ['includes a new file between packages', [a, conf, b], planned(conf), 'a /conf b'],
  ['stops at a file that exists', [a, conf, b], planned(conf, 'update'), 'a'],
  ['stops at a command that has to run', [a, check, b], planned(check, 'run'), 'a'],
  ['stops at a condition', [a, { ...conf, onlyIf: ['true'] }, b], planned(conf), 'a'],
  ['allows the upgrade of a library', [a, b], installs(b, 'upgrade'), 'a b'],
  ['stops at a package that replaces another', [a, b], installs(b, 'remove'), 'a'],
  ['stops at the upgrade of a declared package', [a, b], planned(b, 'update'), 'a'],
])('%s', (_, catalog, change, keys) => {
  expect(keysOf(earlyResources(catalog, [], [planned(a), planned(b), change]))).toBe(keys);
});

test('keeps a command that needs no change, but does not allow it to run', () => {
  const early = earlyResources([a, check, b], [], [planned(a), planned(b)]);
  expect([keysOf(early), early.writable]).toEqual(['a check b', [0, 2]]);
});

test("starts with the role's stage, and stops at a resource that only the stage has", () => {
  const changes = [a, b, conf].map((target) => planned(target));
  expect(keysOf(earlyResources([conf, a], [a, conf], changes))).toBe('a /conf');
  expect(keysOf(earlyResources([a, b], [a, conf], changes))).toBe('a');
});

test('allows a transaction that is not known yet, unless it may replace a package', () => {
  const changes = [withTransaction(planned(a), { steps: [], unknown: 'a repository is new' })];
  expect(keysOf(earlyResources([a], [], changes))).toBe('a');
  expect(keysOf(earlyResources([resource('package', 'a', { replaces: ['b'] })], [], changes))).toBe('');
});
