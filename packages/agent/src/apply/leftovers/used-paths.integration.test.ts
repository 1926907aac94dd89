import type { CatalogResource } from '@rolecall/protocol';
import { resource } from '../../testing/memory.ts';
import { pathResource, SharedHost } from '../../testing/shared-host.ts';

let host: SharedHost;
beforeAll(async () => {
  host = await SharedHost.start();
});
afterEach(async () => {
  const { memory, controller } = host.site;
  memory.settings.clear();
  controller.applied.length = 0;
  await host.removeRoles();
});
afterAll(() => host.site.end());

const tree = (path: string) => pathResource('directory', path, { remove: 'always' });
const exists = (path: string): boolean => host.site.memory.settings.has(path);
const other = resource('setting', 'other', { value: 'on' });

type Way = (path: string, user: CatalogResource) => Promise<{ readonly isDeleted: boolean; readonly said: string }>;

const dropping =
  (...remaining: CatalogResource[]): Way =>
  async (path, user) => {
    await host.apply('layout', [...remaining, tree(path)]);
    const { fault, lines } = await host.apply('layout', remaining, { beside: { shop: [user] } });
    return { isDeleted: !exists(path), said: fault?.message ?? lines.join() };
  };

const WAYS: Readonly<Record<string, Way>> = {
  dropping: dropping(other),
  destroy: dropping(),
  async absent(path, user) {
    const { fault } = await host.apply('layout', [pathResource('absent', path)], { beside: { shop: [user] } });
    return { isDeleted: exists(path), said: fault?.message ?? '' };
  },
  async rollback(path, user) {
    const { run } = await host.apply('layout', [tree(path)]);
    // Only the controller knows this site.
    host.site.controller.applied.push(host.put('shop', [user]));
    const { lines } = await host.apply('layout', [], { undo: run });
    return { isDeleted: !exists(path), said: lines.join() };
  },
};

describe.each(Object.entries(WAYS))('%s', (_, deleting) => {
  describe.each([
    ['by name', ''],
    ['through a link', '/alias'],
  ])('%s', (__, prefix) => {
    test("spares a container's volume", async () => {
      const container = resource('container', 'shop', { volumes: ['/srv/shop/data:/data'] });
      expect(await deleting(`${prefix}/srv/shop`, container)).toEqual({
        isDeleted: false,
        said: expect.stringContaining('shop@db-1 declares container shop, which uses /srv/shop/data'),
      });
    });

    test('deletes a path that nothing uses', async () => {
      const { isDeleted } = await deleting(`${prefix}/srv/shop`, pathResource('file', '/srv/shop2'));
      expect(isDeleted).toBe(true);
    });
  });
});

test('one apply can drop a path from one role and delete it from another', async () => {
  await host.apply('shop', [pathResource('file', '/srv/shop/a')]);
  const wipe = [pathResource('absent', '/srv/shop')];
  expect((await host.apply('layout', wipe)).fault).toMatchObject({ code: 'deletes_used_path' });
  expect((await host.apply('layout', wipe, { beside: { shop: [] } })).fault).toBeUndefined();
});

test('a role may create a path and delete it later', async () => {
  const resources = [pathResource('file', '/tmp/build/a'), pathResource('absent', '/tmp/build')];
  expect((await host.apply('shop', resources)).fault).toBeUndefined();
});

test('a dropped file stays if another kind now writes it', async () => {
  await host.apply('shop', [pathResource('file', '/etc/cron.d/shop')]);
  expect((await host.apply('shop', [resource('cron', 'shop', { value: 'on' })])).lines).toEqual([
    'create shop',
    'keep /etc/cron.d/shop (shop@db-1 declares cron shop, which uses /etc/cron.d/shop)',
  ]);
});

test('a directory is removed in the same apply that points its link elsewhere', async () => {
  await host.apply('shop', [tree('/srv/v1')]);
  const declared = [pathResource('link', '/alias', {}, { target: '/opt' }), pathResource('file', '/alias/srv/v1/a')];
  expect((await host.apply('shop', declared)).lines).toContain('remove /srv/v1');
});

describe('a resource that would be kept', () => {
  const child = (more = {}) => pathResource('directory', '/srv/shop/db', more);

  test('is listed as removed if its directory is deleted', async () => {
    await host.apply('shop', [tree('/srv/shop'), child(), pathResource('directory', '/srv/shop2')]);
    const expected = ['keep /srv/shop2 (it may contain data)', 'remove /srv/shop/db', 'remove /srv/shop'];
    expect((await host.plan('shop', [])).lines).toEqual(expected);
    expect(await host.apply('shop', [])).toMatchObject({ lines: expected, fault: undefined });
  });

  test('is listed as removed if an absent deletes it', async () => {
    await host.apply('shop', [child()]);
    const wipe = [pathResource('absent', '/srv/shop')];
    expect((await host.plan('shop', wipe)).lines).toContain('remove /srv/shop/db');
    expect((await host.plan('shop', [], { beside: { layout: wipe } })).lines).toEqual(['remove /srv/shop/db']);
  });

  test("stays listed as kept with remove: 'keep', so that the controller refuses the plan", async () => {
    await host.apply('shop', [tree('/srv/shop'), child({ remove: 'keep' })]);
    expect((await host.plan('shop', [])).lines).toEqual([expect.stringMatching(/^keep /), 'remove /srv/shop']);
  });

  test('keeps a directory that it is in through a link', async () => {
    await host.apply('shop', [tree('/alias/srv/shop'), child({ remove: 'keep' })]);
    await host.apply('shop', []);
    expect(exists('/alias/srv/shop')).toBe(true);
  });
});

test('a rollback keeps a resource of a site that only the controller knows', async () => {
  const { run } = await host.apply('early', [other]);
  host.site.controller.applied.push(host.put('late', [other]));
  expect((await host.apply('early', [], { undo: run })).lines).toEqual(['keep other (late@db-1 also declares it)']);
});
