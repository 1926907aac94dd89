import type { RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Client } from '../client/client.ts';
import type { Context } from '../context.ts';
import { watchRun } from '../runs/watch-run.ts';
import { lineView } from '../views/live.ts';
import { recapText } from '../views/recap.ts';
import { styleFor } from '../views/style.ts';

/**
 * Returns the applies that an earlier command left unfinished.
 * @throws ControllerError if there is one and this command must not change hosts, because agents resume their work
 */
export async function interruptedRuns(client: Client, applies: boolean): Promise<readonly RunId[]> {
  const runs = await client.call('runs.list', { limit: 100, mode: 'apply', outcome: 'running' });
  const [first] = runs;
  if (applies || first === undefined) return runs.map(({ run }) => run);
  throw new ControllerError(
    'not_finished',
    `run ${first.run} of ${first.site} was interrupted, and its hosts would resume their work during this plan`,
    { hint: 'run apply instead; it cancels that run, shows a new plan, and asks before it continues' },
  );
}

/** Keeps a run from spreading to more hosts once they connect. The user may have interrupted it on purpose. */
export async function cancelInterrupted(client: Client, { stderr }: Context, run: RunId): Promise<void> {
  stderr.write(`Cancelling the interrupted run ${run}. Hosts that had started it may finish first.\n`);
  // A second cancellation would kill running commands.
  for await (const { body } of client.stream('runs.events', { run, after: 0, follow: false }))
    if (body.event === 'cancelling') return;
  await client.call('runs.cancel', { run });
}

/** Waits for a cancelled run and prints how it ended. Returns false if the user stopped waiting. */
export async function awaitInterrupted(client: Client, { stderr }: Context, run: RunId): Promise<boolean> {
  const view = await watchRun(client, run, lineView(stderr), stderr);
  if (view.finished === undefined) return false;
  stderr.write(recapText(view, styleFor(stderr)));
  return true;
}
