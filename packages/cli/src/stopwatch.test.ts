import { jest } from '@jest/globals';
import { lap, takeLaps, untimed } from './stopwatch.ts';

afterEach(() => jest.restoreAllMocks());

test('adds up laps with the same name, and omits prompts', async () => {
  const now = jest.spyOn(performance, 'now').mockReturnValue(10);
  lap('start-up');
  now.mockReturnValue(30);
  await untimed(async () => now.mockReturnValue(5_030));
  lap('plan');
  now.mockReturnValue(5_035);
  lap('start-up');
  expect(takeLaps()).toEqual([
    { name: 'start-up', ms: 15 },
    { name: 'plan', ms: 20 },
  ]);
  expect(takeLaps()).toEqual([]);
});
