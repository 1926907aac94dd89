import { setImmediate } from 'node:timers/promises';
import { NO_BUNDLE } from '@rolecall/protocol/id-parts';
import { lazyEvaluator } from './lazy-evaluator.ts';

test('making room for other sites does not end a call in progress', async () => {
  const answer = Promise.withResolvers<never>();
  let isClosed = false;
  const close = async () => {
    isClosed = true;
  };
  const evaluator = lazyEvaluator(NO_BUNDLE, {
    check: async () => {},
    open: async () => ({ bundle: NO_BUNDLE, ask: () => answer.promise, close }),
  });
  const asking = evaluator.ask({ call: 'site' });
  await setImmediate();
  const closing = evaluator.closeWhenIdle();
  await setImmediate();
  expect(isClosed).toBe(false);
  answer.resolve('site' as never);
  await closing;
  expect([await asking, isClosed]).toEqual(['site', true]);
});
