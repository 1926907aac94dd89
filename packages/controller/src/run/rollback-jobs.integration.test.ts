import type { HostName, Input } from '@rolecall/protocol';
import { bedForEach } from '../testing/bed.ts';
import { all, contentOf, outcomes } from '../testing/controller.ts';
import { answerFileProbe } from '../testing/fake-files.ts';

const bed = bedForEach();

test("rolls back a role with jobs, undoing a job's dependents before its cluster", async () => {
  const { controller } = bed;
  for (const agent of bed.agents.values()) {
    agent.prints = 'token\n';
    agent.behaviour.answer = (ask) => answerFileProbe({ '/key': '1', '/data': 'done', '/bucket': 'there' }, ask);
  }
  const bundle = await controller.services.blobs.put(await contentOf('jobs'));
  const run = await controller.apply(await controller.plan({ bundle }));
  await controller.finished(run);

  const plan = await controller.plan({ bundle, intent: { is: 'undo', run } });
  const events = await controller.finished(await controller.apply(plan));

  expect(outcomes(events)).toMatchObject({ 'db@a': 'changed', 'db@b': 'changed', 'db@c': 'changed' });
  const order = all(events, 'ended').map(({ instance }) => instance as string);
  expect(order.slice(0, 2).sort()).toEqual(['late@d', 'web@d']);
  expect(bed.agent('a').has('file:/etc/db')).toBe(false);
});

test('a rollback that a later recipe blocks does not advise rolling back the recipe', async () => {
  const { controller } = bed;
  const files = { '/lost': 'lost', '/list': 'without', '/whole': 'yes' };
  for (const agent of bed.agents.values()) agent.behaviour.answer = (ask) => answerFileProbe(files, ask);
  const bundle = await controller.services.blobs.put(await contentOf('recipes'));
  const run = await controller.apply(await controller.plan({ bundle }));
  await controller.finished(run);
  controller.hub.unlink('b' as HostName);
  const replace = { is: 'recipe', recipe: 'replace', use: 'db', host: 'b', to: 'd', given: {}, ticket: null };
  const intent = { ...replace, former: 'none' } as Input<'runs.start'>['intent'];
  await controller.finished(await controller.apply(await controller.plan({ bundle, intent })));

  await expect(controller.plan({ bundle, intent: { is: 'undo', run } })).rejects.toMatchObject({
    code: 'changed_later',
    hint: expect.stringContaining('pass it to `controller rollback recipes --to`'),
  });
});
