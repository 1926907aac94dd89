import { rolloutOf } from './rollout.ts';
import type { TaskNode } from './task-graph.ts';

const nodeOf = (entry: object, ...children: readonly TaskNode[]) => ({ entry, children }) as unknown as TaskNode;

test.each([
  [{}, {}, undefined],
  [{ serial: [1, '50%'] }, {}, { batch: [1, '50%'] }],
  [{ serial: '50%' }, { throttle: 3 }, { batch: 3 }],
  [{ any_errors_fatal: true }, {}, { maxFailed: 1 }],
  [{ any_errors_fatal: false }, {}, undefined],
  [{ max_fail_percentage: 50 }, { any_errors_fatal: 'yes' }, { maxFailed: 1 }],
  // Ansible stops when the percentage is exceeded, not when it is reached.
  [{ max_fail_percentage: 25 }, {}, { maxFailed: 6 }],
  [{ serial: 4, max_fail_percentage: 49 }, {}, { batch: 4, maxFailed: 2 }],
  [{ serial: 4, max_fail_percentage: 50 }, {}, { batch: 4, maxFailed: 3 }],
  [{ serial: 4, max_fail_percentage: 100 }, {}, { batch: 4, maxFailed: 4 }],
  [{ serial: [1, 10], max_fail_percentage: 30 }, {}, { batch: [1, 10], maxFailed: 1 }],
  [{ max_fail_percentage: '{{ limit }}' }, {}, { maxFailed: 1 }],
])('a play with %j and a task with %j on 20 hosts get the rollout %j', (play, task, rollout) => {
  expect(rolloutOf(nodeOf(play, nodeOf(task)), 20)).toEqual(rollout);
});

test('a play overrides the setting any_errors_fatal', () => {
  expect(rolloutOf(nodeOf({}), 2, true)).toEqual({ maxFailed: 1 });
  expect(rolloutOf(nodeOf({ any_errors_fatal: false }), 2, true)).toBeUndefined();
});
