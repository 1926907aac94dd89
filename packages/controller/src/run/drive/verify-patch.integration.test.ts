import { NO_BUNDLE } from '@rolecall/protocol/id-parts';
import { NOT_CONFIGURED, NOT_INSTALLED } from '@rolecall/protocol/package-transaction';
import { finishOf } from '../../store/runs/runs.ts';
import { bedForEach } from '../../testing/bed.ts';

const bed = bedForEach();
const PATCH = { is: 'patch', only: 'all', reboot: 'never', atOnce: 4, maxFailed: 1, ticket: null } as const;

test.each([
  [NOT_INSTALLED, { outcome: 'failed', fault: { message: 'some packages are only half installed on b' } }],
  [NOT_CONFIGURED, { outcome: 'changed', fault: null }],
])('stores the outcome of an upgrade whose plan warns "%s"', async (sentence, expected) => {
  const { controller } = bed;
  await controller.finished(await controller.apply(await controller.plan()));
  const plan = controller.hub.plan.bind(controller.hub);
  controller.hub.plan = async (host, request) => {
    const planned = await plan(host, request);
    const warnings = planned.changes.map(({ kind, key }) => ({ kind, key, sentence }));
    return host === 'b' ? { ...planned, warnings } : planned;
  };
  const options = { intent: PATCH, bundle: NO_BUNDLE };
  const run = await controller.apply(await controller.plan(options), options);
  await controller.finished(run);
  expect(await finishOf(controller.database, run)).toMatchObject(expected);
});

test('refuses a mistyped label, but not facts that match no host', async () => {
  const { controller } = bed;
  await controller.finished(await controller.apply(await controller.plan()));
  const plan = (limit: string) => controller.plan({ intent: PATCH, bundle: NO_BUNDLE, limit });
  for (const limit of ['label.teir = web', 'label.teir = web and linked = true'])
    await expect(plan(limit)).rejects.toMatchObject({ code: 'no_host' });
  for (const limit of ['linked = false', 'a and linked = false', 'role = store and linked = false'])
    expect(await finishOf(controller.database, await plan(limit))).toMatchObject({ outcome: 'ok' });
});
