import type { StoredEvent } from '@rolecall/protocol';
import { emptyRun, follow } from '@rolecall/protocol/run-view';
import { failuresIn } from './failures.ts';
import { usesIn } from './graph-uses.ts';
import { intentText } from './intent-text.ts';
import { instanceStatusIn } from './status.ts';

const runOf = (...bodies: readonly object[]) =>
  bodies.map((body, i) => ({ seq: i + 1, at: i, body }) as unknown as StoredEvent).reduce(follow, emptyRun());
const graph = (...nodes: readonly (readonly [string, ...string[]])[]) => ({
  event: 'graph',
  instances: nodes.map(([instance, ...after]) => ({ instance, after, job: null })),
});
const failed = (instance: string, message: string) => ({
  ...{ event: 'ended', instance, outcome: 'failed' },
  fault: { code: 'command_failed', message, lastLines: ['no space left'] },
});

test('merges the same failure across hosts and keeps the command output', () => {
  const run = runOf(
    graph(['redis@db-1'], ['redis@db-2'], ['web@web-1']),
    failed('redis@db-1', 'redis does not start on db-1'),
    failed('redis@db-2', 'redis does not start on db-2'),
    failed('web@web-1', 'the port is taken'),
  );
  expect(failuresIn(run).map(({ names, fault }) => [names, fault?.lastLines])).toEqual([
    ['redis@db-[1-2]', ['no space left']],
    ['web@web-1', ['no space left']],
  ]);
});

test('the graph has a box per use, ordered by dependency, with a cell per member and job', () => {
  const job = { name: 'schema', use: 'redis', form: 'job', hosts: ['db-1'] };
  const [nodes] = [graph(['redis@db-1'], ['redis@db-2'], ['web@web-1', 'redis@-', 'redis@db-1'])];
  const run = runOf(nodes, { event: 'graph', instances: [{ instance: 'redis.schema@-', after: ['redis@-'], job }] });
  const uses = usesIn(run, new Map(), (instance) => `?instance=${instance}`);
  expect(uses.map(({ use, after, cells }) => [use, after, cells.map(({ name }) => name)])).toEqual([
    ['redis', [], ['db-1', 'db-2', 'job schema']],
    ['web', ['redis'], ['web-1']],
  ]);
  expect(uses[1]?.cells[0]).toMatchObject({ word: 'waiting', href: '?instance=web@web-1' });
});

test('a plan reports "would change" instead of "changed"', () => {
  const created = { event: 'created', mode: 'plan', intent: { is: 'converge' }, site: 'shop' } as const;
  const changes = ['a', 'b', 'c', 'd'].map((key) => ({
    kind: 'file',
    key: `/${key}`,
    action: 'create',
    differences: [],
  }));
  const run = runOf(created, graph(['redis@db-1']), {
    event: 'planned',
    instance: 'redis@db-1',
    outcome: 'changed',
    changes,
  });
  const statuses = [...run.instances.values()].map((view) => instanceStatusIn(run, view, new Map()));
  expect(statuses).toEqual([{ word: 'would change', about: 'file /a, file /b, file /c and 1 more' }]);
  expect(intentText(created as never)).toBe('plan of shop');
});
