import type { Json } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { isOkOrChanged } from '@rolecall/protocol/ok-or-changed';
import type { Services } from '../../contract/services.ts';
import { outputOn, type Prepared, type PreparedInstance } from '../../plan/index.ts';
import { forgetInstance } from '../../store/applied/applied.ts';
import { clusterFormed } from '../../store/applied/cluster-records.ts';
import type { StoreWrite } from '../../store/core/commit.ts';
import { mismatchFault } from '../applied/mismatch.ts';
import type { Move } from '../schedule/move.ts';
import type { InstanceState } from '../state/instance-state.ts';
import type { RunLog } from '../state/run-log.ts';
import { appliedChanges } from './applied-changes.ts';
import { backUpIdentity } from './back-up-identity.ts';

interface RunContext {
  readonly services: Services;
  readonly log: RunLog;
  readonly prepared: Prepared;
}

/** Records the end of an instance, in one commit with everything that later plans need to know about it. */
export async function endMember(
  context: RunContext,
  member: PreparedInstance | undefined,
  { instance, outcome, fault }: Extract<Move, { readonly do: 'end' }>,
): Promise<void> {
  const { log, services, prepared } = context;
  const state = log.state.instances.get(instance);
  const succeeded = isOkOrChanged(outcome) || outcome === 'removed';
  // A recipe removes a member deliberately, often a restored one, and must not stop halfway. Its plan shows the
  // warning.
  const mismatch =
    succeeded && state !== undefined && state.step === undefined
      ? await mismatchFault(services.database, log.state, state)
      : undefined;
  const isUp = isOkOrChanged(outcome) && mismatch === undefined;
  const site = log.state.created?.site ?? '';
  const output = isUp ? await outputOf(prepared, member) : undefined;
  const notes = isUp ? await backUpIdentity(services, prepared.site, instance, member?.step) : [];
  // Even after a mismatch: the agent has removed everything it can, so another attempt would only fail again.
  const removed = outcome === 'removed' ? [...(state?.formerly ?? []), instance] : [];
  const gave =
    output === undefined ? [] : [{ event: 'gave' as const, ...partsOfInstance(instance), job: null, output }];
  await log.appendTogether(
    [...gave, ...notes, { event: 'ended', instance, outcome: mismatch ? 'failed' : outcome, fault: mismatch ?? fault }],
    ...(isUp && state !== undefined ? await changesFor(context, state, member, output) : []),
    ...removed.map((name) => forgetInstance(site, name)),
  );
}

async function outputOf(prepared: Prepared, member: PreparedInstance | undefined): Promise<Json | undefined> {
  if (member === undefined || member.context === null || !member.parts.includes('outputs')) return undefined;
  return outputOn(member.evaluator ?? prepared.evaluator, member.context, member.host);
}

/** Records the applied catalog, the output, and whether the cluster has formed. */
async function changesFor(
  { log, services, prepared }: RunContext,
  state: InstanceState,
  member: PreparedInstance | undefined,
  output: Json | undefined,
): Promise<readonly StoreWrite[]> {
  const after = state.step === undefined ? undefined : (prepared.graph.nodes.get(state.instance)?.after ?? []);
  const applied = await appliedChanges(services.database, log.state, state, {
    output,
    frozen: member?.frozen,
    after,
    deployment: member?.deployment,
  });
  if (!state.clustered || state.formed) return applied;
  return [...applied, clusterFormed(log.state.created?.site ?? '', state.use)];
}
