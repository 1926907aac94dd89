import type { Input } from '@rolecall/protocol';
import { type Client, RefusedError } from '../client/client.ts';
import { startApply } from './start-apply.ts';

const INPUT = { mode: 'apply' } as Input<'runs.start'>;

function refusingOnce(message: string): Client {
  const refusals = [new RefusedError({ code: 'malformed', message })];
  const call = async (_: string, input: object): Promise<object> =>
    refusals.length > 0 ? Promise.reject(refusals.pop()) : input;
  return { call } as unknown as Client;
}

test('omits the steps if the controller does not know them', async () => {
  expect(await startApply(refusingOnce('Unrecognized key: "commandSteps"'), INPUT)).toEqual(INPUT);
});

test('does not repeat a request that was refused for another reason', async () => {
  await expect(startApply(refusingOnce('Unrecognized key: "review"'), INPUT)).rejects.toThrow('review');
});
