import { jest } from '@jest/globals';
import type { HostName, Tag } from '@rolecall/protocol';
import { driftHandlers } from '../../api/drift-handlers.ts';
import { runHandlers } from '../../api/runs/handlers.ts';
import { flatMapAsync } from '../../async-arrays.ts';
import { dropValues } from '../../store/access/secrets.ts';
import { dropGrants } from '../../store/content/blobs.ts';
import { commit } from '../../store/core/commit.ts';
import { revokeHost } from '../../store/hosts/hosts.ts';
import { eventsOf } from '../../store/runs/runs.ts';
import { bedForEach } from '../../testing/bed.ts';
import { until } from '../../testing/controller.ts';
import { driftLines, Versions } from '../../testing/versions.ts';
import { createDriftCheck } from '../applied/drift-check.ts';
import type { Notice } from '../notify/notify.ts';
import { driftOf } from './drift.ts';
import { checkAndRepair } from './watch.ts';

const bed = bedForEach();
const versions = new Versions(bed);
const edit = (host: string, path: string) => bed.agent(host).alter(`file:${path}`);
const apply = async (version: number, more: object = {}) =>
  versions.apply({ ...(await versions.of(version)), ...more });

/** Runs one scheduled check, and returns its notices. */
async function scheduled(): Promise<readonly Notice[]> {
  const { database, services, runs } = bed.controller;
  const methods = {
    ...runHandlers(services, runs),
    ...driftHandlers({ database }, async (site, caller) => runs.launch(await createDriftCheck(services, site, caller))),
  };
  const notices: Notice[] = [];
  const log = { error: jest.fn() };
  await checkAndRepair(
    {
      ...{ database, methods, log },
      notify: (notice) => notices.push(notice),
      outbox: {
        writesFor(notice) {
          notices.push(notice);
          return [];
        },
      },
      siteOf: (bundle) => runs.planning.evaluatorOf(bundle).ask({ call: 'site' }),
    },
    { operator: 'schedule', access: 'operate', signal: new AbortController().signal },
  );
  expect(log.error).not.toHaveBeenCalled();
  return notices;
}

test('each host is checked against its own version after --limit, --tags and a rollback', async () => {
  await apply(1);
  await apply(2, { limit: 'a' });
  const { run } = await apply(3, { tags: ['app' as Tag], limit: 'b,c' });
  expect(await versions.drift()).toMatchObject({ drifted: [], unknown: [] });
  await versions.rollback(run);
  expect(await versions.recorded()).toMatchObject({ 'app@a': '2 by ann', 'app@b': '1 by ann', 'cron@c': '1 by ann' });
  edit('a', '/etc/app/only-2');
  edit('c', '/etc/app/only-1');
  expect(driftLines(await versions.drift())).toEqual([
    'app@a update file /etc/app/only-2',
    'app@c update file /etc/app/only-1',
  ]);
});

test('reports a host with a failed run as unknown, and still detects edits on it', async () => {
  await apply(1);
  bed.agent('a').behaviour.interrupt = () => ({ after: 1, outcome: 'failed' });
  const { run } = await apply(2);
  const unknown = [{ host: 'a', use: 'app', why: expect.stringContaining(`run ${run} did not complete`) }];
  expect(await versions.drift()).toMatchObject({ drifted: [], unknown, why: expect.stringContaining('1 host') });
  edit('a', '/etc/app/one');
  expect(driftLines(await versions.drift())).toEqual(['app@a update file /etc/app/one']);
});

test('the writes of a running apply are not drift', async () => {
  await apply(1);
  const release = bed.agent('a').hold();
  const run = await versions.start(await versions.plan({ ...(await versions.of(2)), limit: 'a' }));
  await until(
    async () => (await bed.controller.runs.logOf(run)).state.instances.values()[0]?.phase === 'working',
    'work began',
  );
  expect(await versions.drift()).toMatchObject({ drifted: [], unknown: [{ why: `run ${run} is changing it` }] });
  release();
  await versions.finished(run);
  expect(await versions.drift()).toMatchObject({ drifted: [], unknown: [] });
});

test('keeps the time at which drift was first found, even while the host is offline', async () => {
  await apply(1);
  edit('a', '/etc/app/one');
  const first = (await versions.drift())?.drifted[0];
  bed.controller.hub.unlink('a' as HostName);
  expect(await versions.drift()).toMatchObject({
    away: ['a'],
    unknown: [{ host: 'a', why: 'a is offline' }],
    drifted: [{ since: first?.since, changes: first?.changes }],
  });
  await commit(bed.controller.database, revokeHost('a' as HostName));
  expect(await versions.drift()).toMatchObject({ away: [], unknown: [], drifted: [] });
});

test('a resource that the agent cannot read makes its instance unknown', async () => {
  await apply(1, { limit: 'a' });
  const fault = { code: 'unreadable', message: 'cannot read /etc/app/one' } as const;
  jest
    .spyOn(bed.controller.hub, 'plan')
    .mockResolvedValue({ changes: [], okCount: 2, warnings: [], simulated: null, fault });
  expect(await versions.drift()).toMatchObject({ away: [], unknown: [{ host: 'a', why: fault.message }] });
});

test('a check uses the applied version of a secret, and counts a command only if its guard fails', async () => {
  await versions.apply({ ...(await versions.of(1, 'tool')), limit: 'd' });
  const { services, hub, database } = bed.controller;
  await services.secrets.set('store/password', 'rotated, and not applied yet');
  await commit(database, dropGrants(Number.MAX_SAFE_INTEGER, 1_000));
  const plan = jest.spyOn(hub, 'plan');
  // The fake agent finds that every command would run.
  expect(driftLines(await versions.drift())).toEqual(['tool@d run command install']);
  expect(plan.mock.calls[0]?.[1].sealed).toMatchObject([{ name: 'store/password', version: 1 }]);
  await commit(database, dropValues('store/password'));
  expect((await versions.drift())?.unknown).toMatchObject([{ why: expect.stringContaining('was removed') }]);
});

test('a clean check stores one small run, which cannot be applied', async () => {
  await apply(1);
  const { database } = bed.controller;
  const tables = await database.all<{ name: string }>("SELECT name FROM sqlite_schema WHERE type = 'table'");
  const rows = async () => (await flatMapAsync(tables, ({ name }) => database.all(`SELECT 1 FROM "${name}"`))).length;
  await versions.check();
  const before = await rows();
  const run = await versions.check();
  expect((await rows()) - before).toBe(4);
  expect(JSON.stringify(await eventsOf(database, run)).length).toBeLessThan(700);
  await expect(versions.start(run)).rejects.toThrow('is a drift check');
});

test('a destroyed site has no drift, and a partly destroyed site is still checked', async () => {
  await apply(1);
  await apply(1, { intent: { is: 'destroy' }, limit: 'a' });
  edit('b', '/etc/app/one');
  expect(driftLines(await versions.drift())).toEqual(['app@b update file /etc/app/one']);
  await apply(1, { intent: { is: 'destroy' } });
  expect(await driftOf(bed.controller.database)).toEqual([]);
});

test('new drift and hosts that cannot be checked are each announced once', async () => {
  await apply(1);
  edit('a', '/etc/app/one');
  // Drift that a manual check found first is announced too.
  await versions.check();
  bed.controller.hub.unlink('c' as HostName);
  expect(await scheduled()).toEqual([
    { event: 'drift', site: 'shop', host: 'a', use: 'app', changes: ['update file /etc/app/one'] },
    { event: 'drift-unknown', site: 'shop', host: 'c', use: 'app', why: 'c is offline' },
    { event: 'drift-unknown', site: 'shop', host: 'c', use: 'cron', why: 'c is offline' },
  ]);
  expect(await scheduled()).toEqual([]);
  edit('a', '/etc/app/two');
  expect(await scheduled()).toMatchObject([{ event: 'drift', host: 'a', changes: { length: 2 } }]);
});

test('a repair reapplies only the version that the role already has on that host', async () => {
  await apply(1);
  await versions.apply(
    { ...(await versions.of(3)), limit: 'b', tags: ['cron' as Tag] },
    versions.limitedTo('host = b'),
  );
  const before = await versions.recorded();
  edit('b', '/etc/cron');
  edit('c', '/etc/cron');
  edit('c', '/etc/app/one');
  await scheduled();
  expect(bed.agent('b').read('file:/etc/cron')).toContain('version 3');
  expect(bed.agent('b').read('file:/etc/app/one')).toContain('version 1');
  expect(await versions.recorded()).toEqual(before);
  expect(driftLines(await versions.drift())).toEqual([
    'app@c update file /etc/app/one',
    'cron@c update file /etc/cron',
  ]);
});

test('a service that keeps crashing is announced once, and again if it is still down much later', async () => {
  const { plan, finished, database } = bed.controller;
  const crash = async () => {
    await finished(await bed.controller.apply(await plan()));
    bed.agent('b').alter('service:store');
    return scheduled();
  };
  const notices = [{ event: 'drift', host: 'b', changes: ['update service store'] }];
  expect(await crash()).toMatchObject(notices);
  expect(await crash()).toEqual([]);
  await database.run(`UPDATE workflow_record SET body = json_set(body, '$.at', 0) WHERE kind = 'service-drift-notice'`);
  expect(await scheduled()).toMatchObject(notices);
});
