import { z } from 'zod';
import { RunId, Sha256 } from '../ids.ts';
import { answers } from './route.ts';

/** A short explanation for the other operator. */
const Reason = z.string().trim().min(1, 'the reason must not be empty').max(500);

/** A request to approve one specific plan. It is identified by the plan's run ID, so each plan has at most one. */
export const Approval = z.strictObject({
  plan: RunId,
  /** The digest of the whole plan. */
  digest: Sha256,
  site: z.string(),
  /** The number of hosts that the plan changes. */
  hosts: z.int(),
  /** The requester, their reason, and the time of the request. Times are milliseconds since the epoch. */
  operator: z.string(),
  why: z.string().nullable(),
  asked: z.number(),
  /** When the request expires. */
  ends: z.number(),
  /** `moved` means that it was approved, but nothing was applied because something had changed since the plan. */
  state: z.enum(['open', 'approved', 'moved', 'refused', 'withdrawn', 'expired']),
  /** Who approved or refused it, and when. `reason` explains a refusal or, for `moved`, what had changed. */
  settledBy: z.string().nullable(),
  settled: z.number().nullable(),
  reason: z.string().nullable(),
  /** The apply that the approval started. */
  run: RunId.nullable(),
});
export type Approval = z.infer<typeof Approval>;

const plan = z.strictObject({ plan: RunId });

/** Approvals: one operator plans, and another approves that exact plan. */
export const approvalRoutes = {
  /** Requests approval of a plan. */
  'approvals.ask': answers('operate', plan.extend({ why: Reason.optional() }), Approval),
  /** Lists requests for approval. Newest first. */
  'approvals.list': answers(
    'view',
    z.strictObject({
      site: z.string().max(63).optional(),
      plan: RunId.optional(),
      /** Returns only requests that can still be approved. */
      open: z.boolean(),
      limit: z.int().min(1).max(1_000),
    }),
    z.array(Approval),
  ),
  /**
   * Starts the apply. `digest` identifies the plan that the caller reviewed. Approving and refusing need the `approve`
   * right, which also allows a `view` token to call them.
   */
  'approvals.approve': answers('operate', plan.extend({ digest: Sha256 }), z.strictObject({ run: RunId })),
  /** Refuses a request for approval. */
  'approvals.refuse': answers('operate', plan.extend({ why: Reason }), Approval),
  /** Withdraws a request for approval. Only the requester can withdraw. */
  'approvals.withdraw': answers('operate', plan, Approval),
} as const;
