import { posix } from 'node:path';
import type { CatalogResource } from '@rolecall/protocol';
import { PATH_USERS } from '@rolecall/resources/path-users';
import { MemoryHost } from '../../testing/memory.ts';
import { fakeRealpath, pathResource } from '../../testing/shared-host.ts';
import type { BoundResource, UndeclaredAction } from '../engine/bound.ts';
import { type Surroundings, withAbsentChecks, withoutUsedPaths, withoutUsedPathsInRollback } from './used-paths.ts';

const memory = new MemoryHost();
const host = { ...memory.host, query: fakeRealpath };

function bind(kind: string, path: string, instead?: UndeclaredAction): readonly BoundResource[] {
  const resource = pathResource(kind, path, { remove: 'always' });
  return [
    { index: 0, resource, params: resource.params, marked: false, hide: [], provider: memory.setting, host, instead },
  ];
}

function around(user: CatalogResource): Surroundings {
  const ledger = { catalogs: ['shop' as never], others: {} };
  return {
    instance: 'layout@h',
    declared: [],
    neighbours: [{ instance: 'shop@h', now: ledger, next: ledger, sibling: undefined }],
    select: async (_, choose) => [choose(user, 0)].filter((chosen) => chosen !== undefined),
    knowsRun: true,
  };
}

/** Returns why the path was not deleted. */
async function outcomeOf([bound]: readonly BoundResource[]): Promise<string> {
  if (bound?.instead?.do === 'keep') return bound.instead.reason;
  const written = bound?.provider.write(host, []).then(() => 'deleted');
  return (await written?.catch((error: Error) => error.message)) ?? 'not bound';
}

type Way = (path: string, user: CatalogResource) => Promise<readonly BoundResource[]>;

describe.each<[string, Way]>([
  // A destroy drops everything, so it leaves the same leftovers.
  ['dropping or destroy', (path, user) => withoutUsedPaths(bind('directory', path, { do: 'remove' }), around(user))],
  ['absent', async (path, user) => withAbsentChecks(bind('absent', path), around(user))],
  [
    'rollback',
    (path, user) =>
      withoutUsedPathsInRollback(bind('directory', path, { do: 'restore', there: false, made: true }), around(user)),
  ],
])('%s', (_, deleting) => {
  describe.each([
    ['by name', ''],
    ['through a link', '/alias'],
  ])('%s', (__, prefix) => {
    test.each(PATH_USERS)('spares $title', async ({ resource, path }) => {
      const outcome = await outcomeOf(await deleting(prefix + posix.dirname(path), resource));
      expect(outcome).toContain(`shop@h declares ${resource.kind} ${resource.key}`);
    });

    test('deletes a path that nothing uses', async () => {
      expect(await outcomeOf(await deleting(`${prefix}/srv/shop`, pathResource('file', '/srv/shop2')))).toBe('deleted');
    });
  });
});
