import type { Answer } from '@rolecall/protocol';
import { checkStoppedServices } from '../api/overview/stopped-services.ts';
import { unaddressedNotices } from '../store/runs/run-results.ts';
import { all } from '../testing/controller.ts';
import { healthyReport, rolloutBed } from '../testing/rollout-bed.ts';

const bed = rolloutBed();
beforeEach(() => bed.start());

async function applyStopping(names: readonly string[], unchecked: string[] = []) {
  bed.agent('a').sideEffects = { stopped: names.map((name) => ({ name })), omitted: 0, unchecked };
  return bed.finish(await bed.apply({ rollout: { canary: 1 } }));
}

test.each(['cron.service', 'tcp/443'])('stops a rollout, and names %s in the result and the notice', async (name) => {
  const events = await applyStopping([name]);
  expect(bed.releases()).toBe('2111');
  expect(all(events, 'ended')[0]?.fault).toMatchObject({ code: 'side_effect', message: expect.stringContaining(name) });
  expect(JSON.stringify(await unaddressedNotices.list(bed.controller.database))).toContain(`stopped ${name}`);
});

test.each<[string, Answer]>([
  ['runs again', { is: 'value', value: { active: 'active', enabled: 'enabled' } }],
  ['is masked', { is: 'value', value: { active: 'inactive', enabled: 'masked' } }],
  ['is removed', { is: 'absent', reason: 'unit cron.service not found' }],
])('lists a stopped service after a later apply has succeeded, until it %s', async (_, resolved) => {
  const stoppedIf = (answer: Answer) => {
    bed.misbehave = (_, { ask }) => (ask === 'unit' ? answer : undefined);
    return checkStoppedServices(bed.controller.services, undefined);
  };
  const down = { is: 'value', value: { active: 'inactive', enabled: 'enabled' } } as const;
  await applyStopping(['cron.service']);
  expect(all(await applyStopping([]), 'finished')[0]?.outcome).toBe('changed');
  expect(await stoppedIf({ is: 'unknown', reason: 'timed out' })).toMatchObject([{ unknown: 'timed out' }]);
  expect(await stoppedIf(down)).toEqual([{ host: 'a', unit: 'cron.service', run: expect.any(String) }]);
  expect([await stoppedIf(resolved), await stoppedIf(down)]).toEqual([[], []]);
});

test('accepts a port that is open after the probe, and warns about what could not be checked', async () => {
  const events = await applyStopping(['tcp/8080'], ['containers: docker timed out']);
  expect(bed.releases()).toBe('2222');
  expect(all(events, 'finished')[0]?.warnings).toMatchObject([
    { sentence: 'could not check whether it stopped containers: docker timed out', hosts: ['a'] },
  ]);
});

test('fails if a port only comes back on loopback', async () => {
  const listeners = [{ transport: 'tcp', port: 8080, loopback: true, unit: 'shop.service' }];
  bed.misbehave = (_, ask) =>
    ask.ask === 'health' ? { is: 'value', value: { ...healthyReport(ask), listeners } } : undefined;
  bed.agent('a').sideEffects = { stopped: [{ name: 'tcp/8080', mustBeReachable: true }], omitted: 0, unchecked: [] };
  const events = await bed.finish(await bed.apply({ rollout: { canary: 1 } }));
  expect(all(events, 'ended')[0]?.fault?.message).toContain('tcp/8080 (now only on loopback)');
});

test("a patch allows the stops that the host's sites allow", async () => {
  await bed.finish(await bed.apply({ bundle: await bed.site(2, { rollout: { mayStop: ['container/ci-*'] } }) }));
  const intent = { is: 'patch', only: 'all', reboot: 'always', atOnce: 4, maxFailed: 1, ticket: null } as const;
  const run = await bed.apply({ intent });
  await bed.finish(run);
  expect(bed.controller.hub.sent.map(({ message }) => message)).toContainEqual(
    expect.objectContaining({
      assignment: `${run}/system-packages@a/converge/1`,
      checks: { mayStop: ['container/ci-*'] },
    }),
  );
});
