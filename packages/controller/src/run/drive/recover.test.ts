import type { RunEvent } from '@rolecall/protocol';
import type { RunLog } from '../state/run-log.ts';
import { recover } from './recover.ts';

test('records the failure of a run once the store accepts writes again', async () => {
  const errors = Array(40).fill(Object.assign(new Error('out of memory'), { code: '53200' }));
  const reported: unknown[] = [];
  const stored: RunEvent[] = [];
  const append = async (event: RunEvent) => (errors.length > 0 ? Promise.reject(errors.pop()) : stored.push(event));
  const log = { state: { finished: null }, append } as unknown as RunLog;
  await recover(log, new Error('broken'), {
    isClosed: () => false,
    resume: () => {},
    report: (error) => reported.push(error),
    retryMs: 0,
  });
  expect(reported).toHaveLength(2);
  expect(stored).toMatchObject([{ event: 'finished', outcome: 'failed' }]);
});
