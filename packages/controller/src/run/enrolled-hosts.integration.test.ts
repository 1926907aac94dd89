import { commit } from '../store/core/commit.ts';
import { revokeHost } from '../store/hosts/hosts.ts';
import { eventsOf } from '../store/runs/runs.ts';
import { bedForEach } from '../testing/bed.ts';
import { all } from '../testing/controller.ts';
import { Elastic, WEB } from '../testing/elastic.ts';

const bed = bedForEach();
const site = new Elastic(bed);
const backends = () => site.read('a', '/etc/balancer');

test('a site gets the hosts that match, and their addresses', async () => {
  await site.enroll('b', WEB, false);
  await site.enroll('c', { env: 'manual', tier: 'web' }, false);
  expect((await site.apply(1)).outcome).toBe('changed');
  expect([backends(), site.read('c', '/etc/web')]).toEqual(['b c 10.0.0.2 10.0.0.3', '1']);
  await commit(bed.controller.database, revokeHost('c' as never));
  await site.apply(1);
  expect(backends()).toBe('b 10.0.0.2');
});

test('a revoked member with state stays in the site', async () => {
  await site.enroll('b');
  await site.enroll('c', { env: 'production', stores: 'yes' });
  await site.apply(1);
  await commit(bed.controller.database, revokeHost('c' as never));
  expect((await site.apply(1)).outcome).toBe('unreachable');
});

test('an apply keeps the hosts of its plan, and accepts the bundle that the client uploaded', async () => {
  await site.enroll('b');
  const { bundle } = await site.of(1);
  const plan = await site.versions.plan({ bundle });
  await site.enroll('c');
  await bed.controller.finished(await bed.controller.apply(plan, { bundle }));
  expect([backends(), site.read('c', '/etc/web')]).toEqual(['b 10.0.0.2', undefined]);
  const other = await site.of(2);
  await expect(bed.controller.apply(plan, { bundle: other.bundle })).rejects.toThrow('different version of the site');
});

test('a rollback and a drift check ignore hosts that have enrolled since', async () => {
  await site.enroll('b');
  await site.apply(1);
  const { run } = await site.apply(2);
  await site.enroll('c');
  expect(await site.versions.drift()).toMatchObject({ drifted: [], unknown: [] });
  await site.versions.rollback(run);
  expect([site.read('b', '/etc/web'), site.read('c', '/etc/web')]).toEqual(['1', undefined]);
});

test('a plan mentions hosts that have the labels of a use, but are not in the site', async () => {
  await site.enroll('b');
  await site.enroll('d', { tier: 'web' });
  const plan = await site.versions.plan(await site.of(1));
  const notes = all(
    (await eventsOf(bed.controller.database, plan)).map(({ body }) => body),
    'noted',
  );
  expect(notes).toEqual([
    { event: 'noted', about: 'web', note: "enrolled with its labels, but not in the site's hosts: d" },
  ]);
});

test("an operator's plan keeps the site's hosts that it cannot see, and does not gain others", async () => {
  await site.enroll('b');
  await site.enroll('c');
  await site.apply(1);
  await site.enroll('d');
  const grants = [{ access: 'operate' as const, where: 'host = a or host = b' }];
  const actor = { ...site.versions.limitedTo('host = a or host = b'), scopes: [{ operator: 'staging', grants }] };
  const plan = await site.versions.plan({ ...(await site.of(1)), limit: 'b' }, actor);
  const { bundle } =
    all(
      (await eventsOf(bed.controller.database, plan)).map(({ body }) => body),
      'created',
    )[0] ?? bed.world;
  const { hosts } = await bed.controller.runs.planning.evaluatorOf(bundle).ask({ call: 'site' });
  expect(Object.keys(hosts).sort()).toEqual(['a', 'b', 'c']);
});
