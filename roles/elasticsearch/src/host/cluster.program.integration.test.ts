import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { MEMBER_PROGRAM } from '../member-program.ts';
import { AWKWARD } from '../testing/contract.ts';
import { serve } from '../testing/fake-cluster/server.ts';
import { FakeCluster } from '../testing/fake-cluster/state.ts';
import { fakeNode } from '../testing/fake-node.ts';
import { tasksOf } from '../testing/run-task.ts';
import program from './cluster.program.ts';

const node = fakeNode();
const script = (...args: readonly string[]) => ['sh', '-c', MEMBER_PROGRAM, 'elasticsearch-member', ...args];

describe('the member script', () => {
  beforeEach(() =>
    writeFileSync(join(node.folder, 'elasticsearch-cluster'), '#!/bin/sh\necho "$@"\nexit 7\n', { mode: 0o755 }),
  );

  test.each([...tasksOf(program).keys()])('forwards %s, and stops if it fails', async (task) => {
    const result = await node.run(script(task === 'drain-previous' ? 'hand-over' : task, 'name', '3'));
    expect(result).toEqual({ exitCode: 7, stdout: `${task} name 3\n`, stderr: '' });
  });

  test('runs one reindex at a time', async () => {
    expect(await node.run(['flock', node.folder, ...script('reindex', 'people')])).toEqual({
      exitCode: 1,
      stdout: '',
      stderr: 'another reindex is running on this node\n',
    });
  });
});

describe('a reindex', () => {
  let cluster: FakeCluster;

  async function reindex() {
    await using server = await serve(cluster);
    node.set({ here: server.url });
    return await node.member('reindex', 'people');
  }

  beforeEach(() => {
    cluster = new FakeCluster(() => performance.now());
    cluster.createIndex('people');
    for (const [id, source] of Object.entries({ a: AWKWARD, b: '{\r\n"n":1\n}', c: '{}' }))
      cluster.write('people', id, source);
  });

  test('changes nothing in a document but its line breaks', async () => {
    expect(await reindex()).toEqual({
      exitCode: 0,
      stdout: [
        'Copying 3 documents from people to people-reindexed-v8.\n',
        'Blocking writes to people.\n',
        'people is now an alias of people-reindexed-v8, with 3 documents.\n',
      ].join(''),
      stderr: '',
    });
    expect(cluster.sourcesOf('people')).toEqual({ a: AWKWARD, b: '{  "n":1 }', c: '{}' });
    expect((await reindex()).stdout).toBe('people-reindexed-v8 has already been reindexed.\n');
  });

  test('allows writes again after a signal', async () => {
    cluster.beforeBlock = () => process.listeners('SIGHUP').at(-1)?.('SIGHUP');
    expect(await reindex()).toMatchObject({ exitCode: 1, stderr: 'interrupted\n' });
    expect(cluster.index('people')).toMatchObject({ name: 'people', isBlocked: false });
  });
});
