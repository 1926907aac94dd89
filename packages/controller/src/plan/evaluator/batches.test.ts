import { nextTurn } from '../../time-slicing.ts';
import { Batches } from './batches.ts';

test('runs two batches at a time, and settles the calls of each together and in order', async () => {
  const batches = new Batches(2);
  const started: PromiseWithResolvers<string>[] = [];
  const outcomes: string[] = [];
  const record = (outcome: string) => outcomes.push(outcome);
  const call = () => {
    const pending = Promise.withResolvers<string>();
    started.push(pending);
    return pending.promise;
  };
  for (let i = 0; i < 5; i++) void batches.add(call).then(record, record);
  await nextTurn();
  started[1]?.resolve('second');
  await nextTurn();
  expect([started.length, outcomes]).toEqual([4, []]);
  started[0]?.reject('first failed');
  await nextTurn();
  expect([started.length, outcomes]).toEqual([5, ['first failed', 'second']]);
});
