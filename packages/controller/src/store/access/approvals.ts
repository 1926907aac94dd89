import type { Approval, Fault, RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { parseColumn } from '../core/column-values.ts';
import type { Reader } from '../core/reader.ts';
import { countChanges, matchesGiven } from '../core/sql.ts';
import type { Transaction } from '../core/transaction.ts';
import { defineWrite } from '../core/write.ts';

type ApprovalRequest = Pick<Approval, 'plan' | 'digest' | 'site' | 'hosts' | 'operator' | 'why' | 'asked' | 'ends'>;

/**
 * Records an approval request.
 * @throws ControllerError `asked_before` if the plan already has one
 */
export const askApproval = defineWrite(async (transaction: Transaction, request: ApprovalRequest): Promise<void> => {
  const { plan, digest, site, hosts, operator, why, asked, ends } = request;
  const insert = transaction.query
    .insertInto('approval')
    .values({ plan, digest, site, hosts, operator, why, asked, ends, state: 'open' })
    .onConflict((conflict) => conflict.doNothing());
  if ((await countChanges(transaction, insert)) === 0) {
    throw new ControllerError('asked_before', `approval of plan ${plan} has already been requested`, {
      hint: 'create a new plan and request approval for it',
    });
  }
});

interface Settled {
  readonly state: 'approved' | 'refused' | 'withdrawn';
  readonly settledBy: string;
  readonly reason?: string;
  readonly run?: RunId;
}

/**
 * Closes an open approval request.
 * @throws ControllerError `not_open`
 */
export const settleApproval = defineWrite(
  async (transaction: Transaction, plan: RunId, { state, settledBy, reason, run }: Settled): Promise<void> => {
    const now = Date.now();
    const update = transaction.query
      .updateTable('approval')
      .set({ state, settled_by: settledBy, settled: now, reason: reason ?? null, run: run ?? null })
      .where('plan', '=', plan)
      .where('state', '=', 'open')
      .where('ends', '>', now);
    if ((await countChanges(transaction, update)) > 0) return;
    const found = await approvalOf(transaction, plan);
    const why = found === undefined ? 'no approval was requested' : describeState(found);
    throw new ControllerError('not_open', `plan ${plan} cannot be approved or refused now: ${why}`, {
      hint: 'list pending requests with: controller approvals',
    });
  },
);

function describeState({ state, settledBy }: Approval): string {
  if (state === 'expired') return 'the request has expired';
  return `${settledBy} has ${state === 'moved' ? 'approved' : state} it`;
}

interface ApprovalFilter {
  readonly site?: string | undefined;
  readonly plan?: RunId | undefined;
  /** Whether to return only requests that can still be approved. */
  readonly open: boolean;
  readonly limit: number;
}

type Row = Omit<Approval, 'state'> & {
  readonly state: 'open' | Settled['state'];
  /** The last event of the approved apply as JSON, if it failed. */
  readonly failure: string | null;
};

/** Returns approval requests, newest first. */
export async function listApprovals(
  { query }: Reader,
  { site, plan, open, limit }: ApprovalFilter,
): Promise<readonly Approval[]> {
  const now = Date.now();
  const rows = await query
    .selectFrom('approval')
    .leftJoin('run as failed', (join) =>
      join.onRef('failed.id', '=', 'approval.run').on('failed.outcome', '=', 'failed'),
    )
    .select(['plan', 'digest', 'approval.site', 'hosts', 'approval.operator', 'why', 'asked', 'ends', 'state'])
    .select(['settled_by as settledBy', 'settled', 'reason', 'approval.run'])
    .select(({ selectFrom }) =>
      selectFrom('run_event')
        .select('body')
        .whereRef('run_event.run', '=', 'failed.id')
        .orderBy('seq', 'desc')
        .limit(1)
        .as('failure'),
    )
    .where(matchesGiven({ 'approval.site': site, plan }))
    .$if(open, (select) => select.where('state', '=', 'open').where('ends', '>', now))
    .orderBy('asked', 'desc')
    .orderBy('plan', 'desc')
    .limit(limit)
    .execute();
  return rows.map((row) => asApproval(row, now));
}

export const approvalOf = async (reader: Reader, plan: RunId): Promise<Approval | undefined> =>
  (await listApprovals(reader, { plan, open: false, limit: 1 }))[0];

/** Derives a request's state. `moved` is not stored here, but comes from the error of the approved run. */
function asApproval({ failure, state, ...row }: Row, now: number): Approval {
  const fault = parseColumn<{ fault?: Fault | null }>(failure)?.fault;
  if (fault?.code === 'moved') return { ...row, state: 'moved', reason: fault.message };
  return { ...row, state: state === 'open' && row.ends <= now ? 'expired' : state };
}
