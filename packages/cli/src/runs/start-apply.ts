import type { Input, Output } from '@rolecall/protocol';
import { type Client, RefusedError } from '../client/client.ts';
import { lap, takeLaps } from '../stopwatch.ts';

/** Starts an apply, and records with it where the command's time has gone, unless the controller is too old for that. */
export async function startApply(client: Client, input: Input<'runs.start'>): Promise<Output<'runs.start'>> {
  lap('showing the plan');
  try {
    return await client.call('runs.start', { ...input, commandSteps: takeLaps() });
  } catch (error) {
    if (!(error instanceof RefusedError && error.code === 'malformed' && /"commandSteps"/.test(error.message)))
      throw error;
    return client.call('runs.start', input);
  }
}
