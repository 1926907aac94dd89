import { warningsOfInstance } from './run-result.ts';

test('every write can warn, but the reason for keeping a resource is not a warning', () => {
  const done = ['run', 'update', 'keep'].map((action) => ({
    change: { kind: 'x', key: action, action, reason: 'why' },
  }));
  expect(warningsOfInstance({ instance: 'db@a', done } as never).map(({ key }) => key)).toEqual(['run', 'update']);
});
