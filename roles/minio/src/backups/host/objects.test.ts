import { type Attempt, simulate, sweepFaults } from '@rolecall/roles/sweep';
import { type Contents, DAMAGED, FakeSite } from './testing/fake-site.ts';

const DAYS = {
  mon: { stays: 'aaa', deleted: 'bbb', changes: 'ccc' },
  tue: { stays: 'aaa', changes: 'ddd', added: 'eee' },
  wed: { stays: 'aaa', changes: 'fff', added: 'eee' },
};

async function backUpAll(site: FakeSite, attempt: Attempt): Promise<void> {
  for (const [id, objects] of Object.entries(DAYS))
    if (site.states.get(id) !== 'complete') await site.backUp(attempt, id, objects);
}

function expectIntact(site: FakeSite): void {
  for (const [id, objects] of Object.entries(DAYS))
    if (site.states.get(id) === 'complete') expect(site.contentsOf(id)).toEqual(objects);
}

/** Defines a test that starts with the backups of all days. */
const scenario = (title: string, run: (site: FakeSite, attempt: Attempt) => Promise<void>): void =>
  test(title, async () => {
    const { error } = await simulate({
      setup: () => new FakeSite(),
      run: (site, attempt) => backUpAll(site, attempt).then(() => run(site, attempt)),
    });
    expect(error).toBeUndefined();
  });

test('no fault in a backup, an expiry or a restore harms a complete backup', async () => {
  const outcomes = await sweepFaults({
    setup: () => ({ site: new FakeSite(), restored: {} as Contents, isBackedUp: false }),
    async run(world, attempt) {
      if (!world.isBackedUp) await backUpAll(world.site, attempt);
      world.isBackedUp = true;
      await world.site.expire(attempt, 'tue');
      await world.site.restore(attempt, 'mon', world.restored);
    },
    check({ site, restored }, { status }) {
      expectIntact(site);
      expect(DAYS.mon).toMatchObject(restored);
      if (status === 'succeeded') expect([restored, site.fileWith('ddd')]).toEqual([DAYS.mon, '']);
    },
  });
  expect(outcomes.length).toBeGreaterThan(200);
}, 60_000);

for (const order of ['mon tue', 'mon wed', 'tue mon', 'tue wed', 'wed mon', 'wed tue'])
  scenario(`expiring ${order} leaves exactly the files of the third backup`, async (site, attempt) => {
    for (const id of order.split(' ')) await site.expire(attempt, id);
    expectIntact(site);
    expect(site.files.size).toBe(4);
  });

scenario('sends only objects that are new, or missing in the repository', async (site, attempt) => {
  expect(await site.backUp(attempt, 'thu', { ...DAYS.wed, more: 'g' })).toBe(1);
  site.files.delete(site.fileWith('aaa'));
  expect(await site.backUp(attempt, 'fri', DAYS.wed)).toBe(3);
  expect(await site.restore(attempt, 'fri')).toEqual(DAYS.wed);
});

scenario('reuses the files of a failed backup, and keeps them when it expires', async (site, attempt) => {
  site.states.set('wed', 'failed');
  expect(await site.backUp(attempt, 'thu', DAYS.wed)).toBe(0);
  await site.expire(attempt, 'wed');
  expect(site.contentsOf('thu')).toEqual(DAYS.wed);
});

scenario('follows objects that change after they were listed', async (site, attempt) => {
  const objects: Contents = { one: 'old', two: 'old' };
  site.onRequest = (request) => {
    if (request === 'read one') objects.one = 'longer';
    if (request === 'read two') delete objects.two;
  };
  await site.backUp(attempt, 'thu', objects);
  expect(await site.restore(attempt, 'thu')).toEqual({ one: 'longer' });
  expect(attempt.output).toEqual([expect.stringContaining('not backed up: "assets/two"')]);
});

scenario('fails if no listed object can be read', async (site, attempt) => {
  const objects: Contents = { one: 'old' };
  site.onRequest = (request) => request === 'read one' && delete objects.one;
  await expect(site.backUp(attempt, 'thu', objects)).rejects.toThrow('no object could be read');
});

scenario('fails if the repository loses an upload', async (site, attempt) => {
  site.onRequest = () => site.files.delete(site.fileWith('new'));
  await expect(site.backUp(attempt, 'thu', { key: 'new' })).rejects.toThrow('does not list it');
});

scenario('fails if a backup is deleted in the meantime', async (site, attempt) => {
  site.onRequest = (request) => request === 'start writing' && site.states.set('wed', 'deleting');
  await expect(site.backUp(attempt, 'thu', DAYS.wed)).rejects.toThrow('the backup wed was deleted');
});

scenario('deletes nothing while a kept backup has no listing', async (site, attempt) => {
  site.files.delete('listings/tue.m-1.jsonl.gz');
  const before = new Map(site.files);
  await expect(site.expire(attempt, 'mon')).rejects.toThrow('damaged');
  expect(site.files).toEqual(before);
});

scenario('keeps the files of a running backup, and of one without a catalog entry', async (site, attempt) => {
  site.states.set('wed', 'running').delete('tue');
  await site.expire(attempt, 'mon');
  expect([site.contentsOf('tue'), site.contentsOf('wed')]).toEqual([DAYS.tue, DAYS.wed]);
});

scenario('restores the intact objects of a damaged backup, and then fails', async (site, attempt) => {
  const restored = {};
  site.files.set(site.fileWith('aaa'), DAMAGED).delete(site.fileWith('bbb'));
  await expect(site.restore(attempt, 'mon', restored)).rejects.toThrow('could not restore 2 of 3 objects');
  expect(restored).toEqual({ changes: 'ccc' });
});

scenario('never overwrites objects, or mixes two backups', async (site, attempt) => {
  await expect(site.restore(attempt, 'mon', { other: 'x' })).rejects.toThrow('already has objects');
  const restored = { ...(await site.restore(attempt, 'mon')), stays: 'newer' };
  await expect(site.restore(attempt, 'tue', restored)).rejects.toThrow('already has objects');
  expect(await site.restore(attempt, 'mon', restored)).toEqual({ ...DAYS.mon, stays: 'newer' });
  expect(attempt.output).toEqual([expect.stringContaining('not replaced: "assets/stays"')]);
});
