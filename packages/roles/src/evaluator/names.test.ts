import { z } from 'zod';
import { type AnyKindInput, defineKind } from '../custom-kind.ts';
import type { Declared } from '../declared.ts';
import { artifact } from '../downloads.ts';
import { RoleError } from '../error.ts';
import { kindFunction } from '../kind-function.ts';
import { file, service } from '../kinds.ts';
import { defineRole } from '../role.ts';
import { defineSite } from '../site.ts';
import { evaluate } from './testing.ts';

/** Evaluates the resources of a role that has these names in `togetherOn`. */
function resources(first: string, ...more: readonly string[]): unknown {
  const role = defineRole({
    name: 'store',
    params: z.object({}),
    cluster: { change: { togetherOn: [first, ...more] } },
    resources: ({ host }) => {
      const program = artifact('/opt/store', { version: '1', sha256: 'a'.repeat(64), format: 'tar.gz' });
      const pools = file('/etc/store/pools', { content: `${host.name}\n` });
      return [program, pools, service('store', { running: true, restartOn: [program, pools] })];
    },
  });
  const site = defineSite({ name: 's', hosts: { a: {} }, use: () => void role.on(['a'], {}, { as: 'objects' }) });
  const peers = [{ name: 'a', address: '10.0.0.1', labels: {}, facts: {} }];
  const call = { call: 'resources', use: 'objects', params: {}, peers, record: null, decided: {}, host: 'a' } as const;
  return evaluate(site)(call as never);
}

const errorFor = (first: string, ...more: readonly string[]): RoleError => thrownBy(() => resources(first, ...more));

function thrownBy(act: () => unknown): RoleError {
  try {
    act();
  } catch (error) {
    if (error instanceof RoleError) return error;
    throw error;
  }
  throw new Error('it was not refused');
}

describe('togetherOn', () => {
  test('accepts any resource of the members', () => {
    expect(resources('artifact:/opt/store', 'file:/etc/store/pools')).toHaveLength(3);
  });

  test('rejects an unknown resource and lists the closest matches first', () => {
    expect(errorFor('artifact:/opt/store', 'file:/etc/store/pool').message).toBe(
      'the role store refers to file:/etc/store/pool in `togetherOn`, but objects@a has no such resource. ' +
        'Available: file:/etc/store/pools, service:store, artifact:/opt/store',
    );
  });

  test('reports the source location of the error', () => {
    const { code, at } = errorFor('/etc/store/pools');
    expect([code, at?.file]).toEqual(['bad_role', expect.stringMatching(/names\.test\.ts$/)]);
  });
});

/** Returns a function that evaluates these resources in a minimal site. */
function listed(
  part: 'resources' | 'stage',
  resources: () => readonly Declared[],
  kinds: readonly AnyKindInput[] = [],
) {
  const role = defineRole({ name: 'store', params: z.object({}), kinds, stage: resources, resources });
  const site = defineSite({ name: 's', hosts: { a: {} }, use: () => void role.on(['a'], {}, { as: 'objects' }) });
  const peers = [{ name: 'a', address: '10.0.0.1', labels: {}, facts: {} }];
  return () =>
    evaluate(site)({ call: part, use: 'objects', params: {}, peers, record: null, decided: {}, host: 'a' } as never);
}

describe('restartOn and reloadOn', () => {
  const conf = () => file('/etc/store.conf', { content: 'x' });
  const pools = () => file('/etc/store/pools', { content: 'x' });

  test('accept any earlier resource in the same list', () => {
    const all = () => [conf(), pools(), service('store', { restartOn: ['file:/etc/store.conf'], reloadOn: [pools()] })];
    expect(listed('resources', all)()).toHaveLength(3);
  });

  test('reject a resource that is listed later', () => {
    const all = () => [service('store', { restartOn: [pools()] }), pools()];
    expect(listed('resources', all)).toThrow(
      'service:store of objects@a refers to file:/etc/store/pools in `restartOn`, which is listed after it. ' +
        'Move that resource earlier, or its changes will not be noticed until the next apply',
    );
  });

  test.each(['restartOn', 'reloadOn'] as const)(
    'reject an unknown resource in %s and list the closest matches first',
    (as) => {
      const all = () => [pools(), conf(), service('store', { running: true, [as]: ['file:/etc/stor.conf'] })];
      expect(listed('resources', all)).toThrow(
        `service:store refers to file:/etc/stor.conf in \`${as}\`, but objects@a has no such resource. ` +
          'Available: file:/etc/store.conf, file:/etc/store/pools, service:store',
      );
    },
  );

  test('report the source location for a resource that is declared but not listed', () => {
    const line = (error: RoleError) => [error.code, error.at?.file];
    const all = () => [service('store', { restartOn: [conf()] })];
    expect(line(thrownBy(listed('resources', all)))).toEqual(['bad_role', expect.stringMatching(/names\.test\.ts$/)]);
  });

  test('reject a reference from a staged resource to an unstaged one', () => {
    const all = () => [service('store', { restartOn: ['file:/etc/store.conf'] })];
    expect(thrownBy(listed('stage', all)).message).toMatch(/^service:store refers to file:\/etc\/store\.conf in/);
  });

  test('are matched by the same check for custom kinds', () => {
    const kind = defineKind({
      kind: 'store.pool',
      summary: 'A pool.',
      params: z.strictObject({ name: z.string(), follows: z.array(z.string()) }),
      key: ({ name }) => name,
      actsOn: ['follows'],
      holdsData: false,
      example: '',
      provider: new URL('file:///kinds/hash/provider.json'),
    });
    const pool = kindFunction(kind, 'name');
    expect(thrownBy(listed('resources', () => [pool('a', { follows: ['file:/x'] })], [kind])).message).toBe(
      'store.pool:a refers to file:/x in `follows`, but objects@a has no such resource. Available: store.pool:a',
    );
  });
});
