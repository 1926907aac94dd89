import type { RunEventOf } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import { printable } from '@rolecall/protocol/printable';
import { SOAK_CHECKS } from '@rolecall/protocol/rollout-choices';
import type { RunView } from '@rolecall/protocol/run-view';
import { Card } from '../../parts/card.tsx';
import { StatusLabel } from '../../parts/status-label.tsx';
import { Table } from '../../parts/table.tsx';
import { durationOf } from '../../parts/time.ts';
import { type BatchProgress, rolloutsIn, stageOf } from './rollout-progress.ts';

function evidenceOf(
  { members }: BatchProgress,
  { skipChecks, prometheus, soakMs }: RunEventOf<'rollout'>,
  now: number,
): string {
  const fault = members.find(
    ({ outcome }) => outcome === 'failed' || outcome === 'unknown' || outcome === 'unreachable',
  )?.fault;
  if (fault !== undefined) return printable(fault.message);
  const soak = members.findLast((member) => stageOf(member) === 'soaking')?.soak;
  if (soak !== undefined) return `Watched for ${durationOf(now - soak.since)} of ${durationOf(soak.forMs)}`;
  const healthy = members.filter(({ verdict }) => verdict === 'healthy').length;
  if (healthy === 0) return '';
  const checks = SOAK_CHECKS.filter(
    (check) => !skipChecks.includes(check) && (check !== 'prometheus' || prometheus !== null),
  );
  return `${healthy} of ${members.length} stayed healthy for ${durationOf(soakMs)}. Enabled checks: ${checks.join(', ') || 'none'}.`;
}

/** Shows the batches of each rollout, with the results of their soaks. */
export const Rollouts = ({ view, now }: { readonly view: RunView; readonly now: number }) => (
  <>
    {rolloutsIn(view).map(({ rollout, batches, behindGate }) => (
      <Card
        key={rollout.use}
        title={`Rollout of ${rollout.use}`}
        beside={
          <span class="quiet">
            {rollout.soakMs === 0 ? 'No soak' : `Soak ${durationOf(rollout.soakMs)}`} · on failure:{' '}
            {rollout.onFailure === 'rollback' && rollout.irreversible
              ? `stop, because ${rollout.irreversible}`
              : rollout.onFailure}
          </span>
        }
      >
        <Table
          rows={batches}
          columns={{
            Batch: ({ title }) => <span class="nowrap">{title}</span>,
            Hosts: ({ hosts }) => foldNames(hosts),
            State: ({ members }) =>
              [...Map.groupBy(members, stageOf)].map(([stage, same]) => (
                <div key={stage}>
                  <StatusLabel word={stage}>{members.length > 1 ? `${same.length} ${stage}` : stage}</StatusLabel>
                </div>
              )),
            Evidence: (batch) =>
              batch === behindGate[0] ? 'Waiting for a promotion' : evidenceOf(batch, rollout, now),
          }}
        />
      </Card>
    ))}
  </>
);
