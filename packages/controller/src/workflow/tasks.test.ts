import { ControllerError } from '@rolecall/protocol/controller-error';
import { Tasks } from './tasks.ts';

test.each([
  [new Error('connection lost'), 4],
  [new ControllerError('bad_site', 'invalid site'), 1],
])('a task records %s as its result in attempt %i', async (error, expected) => {
  const tasks = new Tasks(() => {});
  const recorded: number[] = [];
  for (const attempt of [1, 2, 3, 4]) {
    tasks.start('task', new AbortController().signal, async (retryIfTransient) => {
      retryIfTransient(error);
      recorded.push(attempt);
    });
    await tasks.settled();
  }
  expect(recorded[0]).toBe(expected);
});
