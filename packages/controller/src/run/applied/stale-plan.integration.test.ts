import type { Tag } from '@rolecall/protocol';
import { createdOf, eventsOf } from '../../store/runs/runs.ts';
import { bedForEach } from '../../testing/bed.ts';
import { Versions } from '../../testing/versions.ts';

const bed = bedForEach();
const versions = new Versions(bed);
const BOB = { operator: 'bob' };
const version = async (number: number, more: object = {}) => ({ ...(await versions.of(number)), ...more });

/** Ann plans, Bob does something, and Ann confirms. */
async function confirmAfter(planned: object, meanwhile: () => Promise<unknown>) {
  await versions.apply(await version(1));
  const plan = await versions.plan(planned);
  await meanwhile();
  return versions.finished(await versions.start(plan));
}

describe('a plan is refused if someone else has since', () => {
  test.each([1, 2])('applied a newer version than %i', async (number) => {
    const { fault } = await confirmAfter(await version(number), async () => versions.apply(await version(3), BOB));
    expect(fault).toMatchObject({ code: 'moved', message: expect.stringMatching(/^bob changed app@a in run /) });
    expect(bed.agent('a').read('file:/etc/app/one')).toContain('version 3');
    expect((await versions.recorded())['app@a']).toBe('3 by bob');
  });

  test('failed halfway through a newer version', async () => {
    const { fault } = await confirmAfter(await version(2), async () => {
      bed.agent('a').behaviour.interrupt = () => ({ after: 1, outcome: 'failed' });
      await versions.apply(await version(3, { limit: 'a', tags: ['app'] }), BOB);
    });
    expect(fault?.code).toBe('moved');
  });

  test('added a role', async () => {
    const added = await version(3, { limit: 'a', tags: ['cron'] });
    expect((await confirmAfter(await version(2), () => versions.apply(added, BOB))).fault?.code).toBe('moved');
  });

  test('destroyed the site', async () => {
    const destroy = await version(1, { intent: { is: 'destroy' } });
    expect((await confirmAfter(await version(2), () => versions.apply(destroy, BOB))).fault?.code).toBe('moved');
  });
});

test.each([
  ['the same version', 2, 'a'],
  ['another version on other hosts', 3, 'b'],
])('a plan stays valid if someone else has applied %s', async (_, number, limit) => {
  const other = await version(number, { limit });
  expect((await confirmAfter(await version(2, { limit: 'a' }), () => versions.apply(other, BOB))).fault).toBeNull();
});

test('a resumed run keeps its hosts and uses, and is refused without its parameters', async () => {
  bed.agent('b').behaviour.interrupt = () => ({ after: 0, outcome: 'failed' });
  const { run } = await versions.apply(await version(2, { limit: 'b', tags: ['app' as Tag] }));
  bed.agent('b').behaviour.interrupt = undefined;
  await expect(versions.plan({ bundle: (await version(1)).bundle, resumes: run })).rejects.toThrow('version, extra');
  const resumed = await versions.apply(await version(2, { resumes: run }));
  expect(await createdOf(bed.controller.database, resumed.run)).toMatchObject({ limit: 'b', tags: ['app'] });
  expect(await versions.recorded()).toEqual({ 'app@b': '2 by ann' });
});

test('a plan warns about parameters of the current version that it omits', async () => {
  const logOf = async (request: object) =>
    JSON.stringify(await eventsOf(bed.controller.database, await versions.plan(request)));
  await versions.apply(await version(1));
  expect(await logOf(await version(2))).not.toContain('omits parameters');
  expect(await logOf(await version(1, { parameters: undefined }))).not.toContain('omits parameters');
  expect(await logOf(await version(2, { parameters: { version: '2' } }))).toContain('their defaults apply: extra"');
});
