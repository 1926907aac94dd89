import type { Approval, Fault, RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { defineWrite } from './commit.ts';
import type { Database } from './database.ts';

type ApprovalRequest = Pick<Approval, 'plan' | 'digest' | 'site' | 'hosts' | 'operator' | 'why' | 'asked' | 'ends'>;

/**
 * Records an approval request.
 * @throws ControllerError `asked_before` if the plan already has one
 */
export const askApproval = defineWrite((database: Database, request: ApprovalRequest): void => {
  const { plan, digest, site, hosts, operator, why, asked, ends } = request;
  const added = database.run(
    `INSERT INTO approval (plan, digest, site, hosts, operator, why, asked, ends, state)
     VALUES (?, ?, ?, ?, ?, ?, ?, ?, 'open') ON CONFLICT DO NOTHING`,
    ...[plan, digest, site, hosts, operator, why, asked, ends],
  );
  if (added === 0) {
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
  (database: Database, plan: RunId, { state, settledBy, reason, run }: Settled): void => {
    const now = Date.now();
    const settled = database.run(
      `UPDATE approval SET state = ?, settled_by = ?, settled = ?, reason = ?, run = ?
       WHERE plan = ? AND state = 'open' AND ends > ?`,
      ...[state, settledBy, now, reason ?? null, run ?? null, plan, now],
    );
    if (settled > 0) return;
    const found = approvalOf(database, plan);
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
  /** The error of the approved apply as JSON, if it failed. */
  readonly fault: string | null;
};

/** Returns approval requests, newest first. */
export const listApprovals = (database: Database, { site, plan, open, limit }: ApprovalFilter): readonly Approval[] => {
  const now = Date.now();
  return database
    .all<Row>(
      `SELECT plan, digest, approval.site, hosts, approval.operator, why, asked, ends, state, settled_by AS settledBy, settled, reason,
         approval.run, CASE WHEN run.outcome = 'failed' THEN (
           SELECT body -> 'fault' FROM run_event WHERE run_event.run = approval.run ORDER BY seq DESC LIMIT 1) END AS fault
       FROM approval LEFT JOIN run ON run.id = approval.run
       WHERE approval.site = coalesce(?, approval.site) AND plan = coalesce(?, plan) AND (? = 0 OR (state = 'open' AND ends > ?))
       ORDER BY asked DESC, plan DESC LIMIT ?`,
      ...[site ?? null, plan ?? null, open ? 1 : 0, now, limit],
    )
    .map((row) => asApproval(row, now));
};

export const approvalOf = (database: Database, plan: RunId): Approval | undefined =>
  listApprovals(database, { plan, open: false, limit: 1 })[0];

/** Derives a request's state. `moved` is not stored here, but comes from the error of the approved run. */
function asApproval({ fault, state, ...row }: Row, now: number): Approval {
  const why = fault === null ? null : (JSON.parse(fault) as Fault | null);
  if (why?.code === 'moved') return { ...row, state: 'moved', reason: why.message };
  return { ...row, state: state === 'open' && row.ends <= now ? 'expired' : state };
}
