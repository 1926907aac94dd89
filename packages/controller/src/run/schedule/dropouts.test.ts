import type { InstanceId, UseName } from '@rolecall/protocol';
import type { RunState } from '../state/state.ts';
import { eventsOf, finished, fold, graph, node, planned } from '../testing/simulation.ts';
import { nextMoves } from './next.ts';

const HOSTS = ['a', 'b', 'c'];

/** Runs the uses `one`, `two` and `three` in turn, and returns the instances that were started. */
function started(failing: readonly string[], max: number, needed = ''): string {
  const nodes = ['one', 'two', 'three'].flatMap((use, index, all) =>
    HOSTS.map((host) =>
      node(`${use}@${host}`, {
        maxUnavailable: 1_000_000,
        after: index === 0 ? [] : [`${all[index - 1]}@-` as InstanceId],
        ...(`${use}@${host}` !== needed && { mayFail: { group: 'play' as UseName, max } }),
      }),
    ),
  );
  let run: RunState = fold([graph(...nodes), ...nodes.map(({ instance }) => planned(instance))]);
  for (let round = 0; round < 30; round++) {
    for (const move of nextMoves(run)) run = fold(eventsOf(run, move), run);
    const working = run.instances.values().find(({ assignment }) => assignment !== null);
    if (working) run = fold([finished(working, failing.includes(working.instance))], run);
  }
  expect(run.instances.values().map(({ outcome }) => outcome)).not.toContain(null);
  return run.instances
    .values()
    .flatMap(({ instance, attempts }) => (attempts > 0 ? instance : []))
    .join(' ');
}

test('a host that fails runs nothing more, and the others continue', () => {
  expect(started(['one@a'], 1)).toBe('one@a one@b one@c two@b two@c three@b three@c');
});

test('the failures of a group add up, and the use with the last one still finishes', () => {
  expect(started(['one@a', 'two@b'], 1)).toBe('one@a one@b one@c two@b two@c');
  expect(started(['one@a'], 0)).toBe('one@a one@b one@c');
});

test('a host that may not fail blocks the dependents, also if it has dropped out earlier', () => {
  expect(started(['two@a'], 2, 'two@a')).toBe('one@a one@b one@c two@a two@b two@c');
  expect(started(['one@a'], 2, 'two@a')).toBe('one@a one@b one@c two@b two@c');
});

test('a use whose hosts have all dropped out still holds back the next one', () => {
  const mayFail = { group: 'play' as UseName, max: 1 };
  const nodes = [
    node('one@a', { mayFail, maxUnavailable: 2 }),
    node('one@b', { mayFail, maxUnavailable: 2 }),
    node('two@a', { mayFail, after: ['one@-' as InstanceId] }),
    node('three@c', { mayFail, after: ['two@-' as InstanceId] }),
  ];
  const start = fold([graph(...nodes), ...nodes.map(({ instance }) => planned(instance))]);
  const working = fold(
    nextMoves(start).flatMap((move) => eventsOf(start, move)),
    start,
  );
  const [first] = working.instances.values().map((instance) => finished(instance, true));
  let run = fold(first ? [first] : [], working);
  for (let round = 0; round < 5; round++) for (const move of nextMoves(run)) run = fold(eventsOf(run, move), run);
  expect(run.instances.values().map(({ phase }) => phase)).toEqual(['ended', 'working', 'waiting', 'waiting']);
});
