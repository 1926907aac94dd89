import { join } from 'node:path';
import { jest } from '@jest/globals';
import { bundleSite } from '@rolecall/compiler/bundle-site';
import type { Change, Input, RunId, Tag } from '@rolecall/protocol';
import { withTransaction } from '@rolecall/protocol/package-transaction';
import { eventsOf } from '../store/runs/runs.ts';
import { bedForEach } from '../testing/bed.ts';
import { Versions } from '../testing/versions.ts';
import { planDigest } from './state/plan-digest.ts';

const bed = bedForEach();
const versions = new Versions(bed);
afterEach(() => jest.restoreAllMocks());

async function plan(request: Partial<Input<'runs.start'>>): Promise<RunId> {
  const bundled = await bundleSite(join(import.meta.dirname, '../testing/sites/tagged-packages.ts'));
  if (!bundled.ok) throw new Error(JSON.stringify(bundled.findings));
  return versions.plan({ bundle: await bed.controller.services.blobs.put(await bundled.content()), ...request });
}

const sentRules = () =>
  bed.controller.hub.sent.flatMap(({ message }) => (message.type === 'apply' ? [message.packages] : []));

test('the packages of a role that --tags excludes bind both the plan and the apply', async () => {
  const { hub } = bed.controller;
  const original = hub.plan.bind(hub);
  const upgrading = (change: Change) =>
    withTransaction(change, { steps: [{ action: 'upgrade', name: 'libpq5', from: '15', to: '16' }] });
  const { mock } = jest.spyOn(hub, 'plan').mockImplementation(async (host, request) => {
    const planned = await original(host, request);
    return { ...planned, changes: planned.changes.map(upgrading) };
  });
  await versions.finished(await versions.start(await plan({ tags: ['web' as Tag] })));
  const declared = [{ name: 'libpq5', version: '15' }, { name: 'curl' }, { name: 'telnet', absent: true }];
  expect(mock.calls.at(-1)?.[1].packages).toEqual({ declared });
  expect(sentRules()).toEqual([{ declared, planned: ['upgrade libpq5 16'] }]);
});

test('a saved plan binds the versions, too', async () => {
  const { controller } = bed;
  const saved = await controller.plan();
  const expects = planDigest((await eventsOf(controller.database, saved)).map(({ body }) => body));
  await controller.finished(await controller.apply(saved, { expects }));
  expect(new Set(sentRules().map((rules) => rules?.exact))).toEqual(new Set([true]));
});
