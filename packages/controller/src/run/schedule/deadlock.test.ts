import type { InstanceId } from '@rolecall/protocol';
import { fold, graph, node, planned, play } from '../testing/simulation.ts';
import { EMPTY_ENVIRONMENT } from './environment.ts';
import { nextMoves, outcomeOf } from './next.ts';

const after = (...instances: string[]) => ({ after: instances as InstanceId[] });

function finish(...nodes: ReturnType<typeof node>[]) {
  const start = fold([graph(...nodes), ...nodes.map(({ instance }) => planned(instance))]);
  const run = play(start, { draw: () => 0.5, failures: 0, cancels: 0 }, () => {});
  return { run, ended: (instance: string) => run.instances.get(instance as InstanceId) };
}

test('instances that wait for each other fail with the cycle, and unrelated work still finishes', () => {
  const { run, ended } = finish(
    node('user@h0', after('a@h1')),
    node('a@h1', after('b@h2')),
    node('b@h2', after('a@h1')),
    node('other@h3'),
  );
  expect(ended('a@h1')).toMatchObject({
    outcome: 'failed',
    fault: { code: 'deadlock', message: 'deadlock: a@h1 waits for b@h2, which waits for a@h1' },
  });
  expect(['b@h2', 'user@h0', 'other@h3'].map((id) => ended(id)?.outcome)).toEqual(['failed', 'skipped', 'changed']);
  expect(outcomeOf(run)).toBe('failed');
});

test('a member that waits for a job which is not in the run waits for itself, and fails', () => {
  const { ended } = finish(node('db@h1', after('db.schema@-')));
  expect(ended('db@h1')?.fault?.message).toBe('deadlock: db@h1 waits for itself');
});

test('a cycle through the rollout order is found', () => {
  const { ended } = finish(node('db@h1', after('db@h2')), node('db@h2', { position: 1 }));
  expect(ended('db@h2')?.fault?.message).toBe('deadlock: db@h1 waits for db@h2, which waits for db@h1');
});

test('waiting for an offline member is not a deadlock', () => {
  const run = fold([
    graph(node('db@h1'), node('db@h2', { position: 1 })),
    planned('db@h1'),
    planned('db@h2', 'ok'),
    { event: 'ended', instance: 'db@h2' as InstanceId, outcome: 'ok', fault: null },
  ]);
  expect(nextMoves(run, { ...EMPTY_ENVIRONMENT, isAway: (host) => host === 'h2' })).toEqual([]);
});
