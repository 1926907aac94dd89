import { jobOf } from '@rolecall/protocol/id-parts';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import type { Services } from '../../contract/services.ts';
import { commit } from '../../store/core/commit.ts';
import type { Move } from '../schedule/move.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunLog } from '../state/run-log.ts';
import type { JobWork } from './job-work.ts';

/** Records the end of a job, with its result and its output. */
export async function endJob(
  { log, services }: { readonly log: RunLog; readonly services: Services },
  jobs: JobWork,
  node: InstanceState,
  { outcome, fault }: Extract<Move, { readonly do: 'end' }>,
): Promise<void> {
  const { instance, use } = node;
  await commit(services.database, ...jobs.endOfJob(node, outcome));
  await jobs.remembered(node);
  const output = isOkOrChanged(outcome) ? await jobs.outputOf(node) : undefined;
  const gave = { event: 'gave' as const, use, host: null, job: jobOf(instance) ?? null };
  await log.appendAll([
    ...(output === undefined ? [] : [{ ...gave, output }]),
    { event: 'ended', instance, outcome, fault },
  ]);
}
