import { z } from 'zod';
import type { Declared } from './declared.ts';
import { artifact } from './downloads.ts';
import { evaluate } from './evaluator/testing.ts';
import { aptRepository, command, directory, file, pkg, service, sysctl } from './kinds.ts';
import { Groups, parallel } from './parallel.ts';
import { defineRole } from './role.ts';
import { defineSite } from './site.ts';

const fetched = (name: string) =>
  artifact(`/opt/${name}`, { url: `https://example.org/${name}.tar.gz`, sha256: 'a'.repeat(64), version: '1' });
const run = (name: string) => command(name, { argv: ['/bin/true'] });
const placesOf = (...list: Parameters<Groups['placeOf']>[0][]) => {
  const groups = new Groups();
  return list.map((resource) => groups.placeOf(resource));
};

test('marks the members of each group and requires them to be adjacent', () => {
  const [a, b, c, d] = [run('a'), run('b'), run('c'), run('d')];
  const list = [run('x'), ...parallel([a, b]), ...parallel([c, d]), run('y')];
  expect(placesOf(...list)).toEqual([undefined, 'first', 'next', 'first', 'next', undefined]);
  expect(placesOf(b, run('z'))).toEqual(['first', undefined]);
  expect(() => placesOf(a, run('between'), b)).toThrow(
    'must be listed next to the other members of its parallel group',
  );
});

test('accepts independent resources', () => {
  const conf = file('/etc/a.conf', { content: '' });
  expect(parallel([fetched('a'), fetched('b'), pkg('curl'), run('c'), conf])).toHaveLength(5);
  expect(parallel([])).toEqual([]);
});

test.each<readonly [string, () => readonly Declared[], string]>([
  ['two packages', () => [pkg('one'), pkg('two')], 'both need dpkg'],
  [
    'a package and a repository',
    () => [
      pkg('one'),
      aptRepository('x', {
        uris: ['https://example.org'],
        suites: ['stable'],
        components: ['main'],
        keyFile: '/usr/x.asc',
      }),
    ],
    'both need dpkg',
  ],
  ['a path twice', () => [file('/etc/a', { content: '' }), directory('/etc/a')], 'both affect /etc/a'],
  ['a file in a folder', () => [directory('/srv/a'), file('/srv/a/b', { content: '' })], 'both affect /srv/a'],
  ['the same twice', () => [run('a'), run('a')], 'they are the same resource'],
  [
    'a kind that must run alone',
    () => [run('a'), sysctl('vm.swappiness', { value: '1' })],
    'sysctl resources cannot be applied in parallel',
  ],
])('%s cannot be parallel', (_, make, reason) => {
  expect(() => parallel(make())).toThrow(reason);
});

test('rejects a service with its restart trigger, and a resource in two groups', () => {
  const conf = file('/etc/a.conf', { content: '' });
  expect(() => parallel([conf, service('a', { running: true, restartOn: [conf] })])).toThrow('is triggered by changes');
  const [a, b] = parallel([run('a'), run('b')]);
  expect(() => parallel([a, b] as never)).toThrow('command:a is already in another parallel group');
  expect(() => parallel([{} as never])).toThrow('parallel only accepts resources');
});

test('evaluated resources keep their group and removal policy', () => {
  const role = defineRole({
    name: 'x',
    params: z.object({}),
    resources: () => [...parallel([run('a'), run('b')]), directory('/srv/x', { remove: 'always' })],
  });
  const site = defineSite({ name: 's', hosts: { a: {} }, use: () => void role.on(['a']) });
  const peers = [{ name: 'a', address: '10.0.0.1', labels: {}, facts: {} }];
  const call = { call: 'resources', use: 'x', params: {}, peers, record: null, decided: {}, host: 'a' } as const;
  expect(evaluate(site)(call as never)).toMatchObject([
    { key: 'a', parallel: 'first' },
    { key: 'b', parallel: 'next' },
    { key: '/srv/x', remove: 'always' },
  ]);
});
