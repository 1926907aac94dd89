import type { HostName } from '@rolecall/protocol';
import { commit } from '../store/core/commit.ts';
import { loseHost } from '../store/hosts/hosts.ts';
import { bedForEach } from '../testing/bed.ts';
import { contentOf, enrol, outcomes } from '../testing/controller.ts';
import { recipe } from '../testing/database-bed.ts';
import { answerFileProbe } from '../testing/fake-files.ts';

const bed = bedForEach();
let files: Record<string, string>;
let restore: (from: string) => Promise<{ readonly checked: readonly string[]; readonly load: unknown }>;

const ALL = ['empty-a', 'empty-b', 'empty-c', 'fits'];

// Each test starts with a restore of the backup `x` that has failed after its point of no return.
beforeEach(async () => {
  const { controller } = bed;
  files = { '/empty': 'yes', '/fits-x': 'yes', '/fits-y': 'yes', '/fits-big': 'no' };
  for (const { behaviour } of bed.agents.values()) {
    behaviour.answer = (ask) => answerFileProbe(files, ask);
    behaviour.fault = (assignment) =>
      assignment.includes('restore-count@') ? { code: 'command_failed', message: 'rows are missing' } : undefined;
  }
  const bundle = await controller.services.blobs.put(await contentOf('recipes'));
  await controller.finished(await controller.apply(await controller.plan({ bundle })));
  restore = async (from) => {
    const plan = await controller.plan({ bundle, intent: recipe('restore', { given: { from } }) });
    const ended = outcomes(await controller.finished(await controller.apply(plan)));
    return {
      checked: ALL.filter((name) => ended[`db.restore-${name}@-`] !== undefined),
      load: ended[`db.restore-load-${from}@-`],
    };
  };
  expect(await restore('x')).toEqual({ checked: ALL, load: 'changed' });
});

async function replace(...hosts: readonly string[]): Promise<void> {
  const { database } = bed.controller;
  for (const [index, host] of (hosts as readonly HostName[]).entries()) {
    await commit(database, loseHost(host));
    await enrol(database, host, 7 + index);
  }
}

test('a resumed restore checks its backup and repeats its steps whenever that differs from the last attempt', async () => {
  files['/empty'] = 'no';
  const [same, other] = [
    { checked: [], load: 'ok' },
    { checked: ['fits'], load: 'changed' },
  ];
  const results = [];
  for (const from of ['x', 'y', 'x', 'x']) results.push(await restore(from));
  expect(results).toEqual([same, other, other, same]);
});

test('a resumed restore refuses another backup that does not meet its requirement', async () => {
  await expect(restore('big')).rejects.toThrow('(required: the backup fits)');
  expect(await restore('x')).toEqual({ checked: [], load: 'ok' });
});

test('a resumed restore checks a replaced host once, and repeats its steps', async () => {
  await replace('b');
  files['/empty'] = 'no';
  await expect(restore('x')).rejects.toThrow('required: no data');
  files['/empty'] = 'yes';
  expect(await restore('x')).toEqual({ checked: ['empty-b'], load: 'changed' });
  expect(await restore('x')).toEqual({ checked: [], load: 'ok' });
});

test('a restore starts afresh if all its hosts were replaced', async () => {
  await replace('a', 'b', 'c');
  expect(await restore('x')).toEqual({ checked: ALL, load: 'changed' });
  expect(await restore('x')).toEqual({ checked: [], load: 'ok' });
});
