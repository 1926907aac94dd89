import { join } from 'node:path';
import { jest } from '@jest/globals';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import type { HostName } from '@rolecall/protocol';
import { runHandlers } from '../../api/runs/handlers.ts';
import { afterCommit } from '../../store/core/commit.ts';
import { bedForEach } from '../../testing/bed.ts';
import { until } from '../../testing/controller.ts';
import { Versions } from '../../testing/versions.ts';
import { siteDrift } from './drift.ts';
import { LiveDrift } from './live.ts';

const bed = bedForEach();

test('records a reported edit, and repairs it at most three times if the role opts in', async () => {
  const { database, services, runs } = bed.controller;
  const bundled = await bundleSite(join(import.meta.dirname, '../../testing/sites/live-drift.ts'));
  if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
  await new Versions(bed).apply({ bundle: await services.blobs.put(await bundled.content()) });
  const listen = jest.spyOn(services.hub, 'listen');
  const [log, notify] = [{ error: jest.fn(), warn: jest.fn() }, jest.fn()];
  const live = new LiveDrift({
    database,
    services,
    log,
    notify,
    outbox: { writesFor: (notice) => [afterCommit(() => void notify(notice))] },
    methods: runHandlers(services, runs),
    siteOf: (bundle) => runs.planning.evaluatorOf(bundle).ask({ call: 'site' }),
  });
  const edit = async (host: string): Promise<void> => {
    notify.mockClear();
    bed.agent(host).alter('file:/etc/x');
    listen.mock.lastCall?.[0].touched?.(host as HostName, { type: 'touched', ageMs: 0, users: ['ann'] });
    await until(() => notify.mock.calls.length > 0, 'the drift is announced');
  };
  await edit('b');
  for (let round = 0; round < 3; round++) {
    await edit('a');
    await until(async () => {
      const drift = await siteDrift(database, 'live', 'a' as HostName);
      return drift?.drifted.length === 0 && drift.unknown.length === 0;
    }, 'the drift is repaired');
  }
  await edit('a');
  await until(() => log.warn.mock.calls.length > 0, 'the limit is reached');
  live.stop();
  expect(notify).toHaveBeenLastCalledWith(expect.objectContaining({ event: 'automatic-blocked' }));
  expect((await siteDrift(database, 'live'))?.drifted).toMatchObject(
    ['a', 'b'].map((host) => ({ host, edit: { users: ['ann'] } })),
  );
  notify.mockClear();
  for (const unwatched of ['ENOSPC', 'EMFILE'])
    listen.mock.lastCall?.[0].touched?.('a' as HostName, { type: 'touched', ageMs: 0, users: null, unwatched });
  expect(notify.mock.calls).toEqual([[{ event: 'drift-unknown', host: 'a', why: expect.stringContaining('ENOSPC') }]]);
  expect(log.error).not.toHaveBeenCalled();
});
