import { z } from 'zod';
import { RunId, Sha256 } from '../ids.ts';
import { answers } from './route.ts';

/** One sentence for a colleague. */
const Why = z.string().trim().min(1, 'a reason has at least one character').max(500);

/** Somebody asks that a colleague approves one exact plan. It is known by that plan's run, and a plan is asked for once. */
export const Approval = z.strictObject({
  plan: RunId,
  /** Of everything that the plan says. */
  digest: Sha256,
  site: z.string(),
  /** So many hosts change. */
  hosts: z.int(),
  /** Who asks, why, and when. Times are milliseconds since 1970. */
  operator: z.string(),
  why: z.string().nullable(),
  asked: z.number(),
  /** Nobody can approve it later than this. */
  ends: z.number(),
  /** `moved`: it was approved, but something had changed since it was planned, so nothing was applied. */
  state: z.enum(['open', 'approved', 'moved', 'refused', 'withdrawn', 'expired']),
  /** Who approved or refused it, when, and why not; of `moved`: what had changed. */
  settledBy: z.string().nullable(),
  settled: z.number().nullable(),
  reason: z.string().nullable(),
  /** The apply that the approval began. */
  run: RunId.nullable(),
});
export type Approval = z.infer<typeof Approval>;

const plan = z.strictObject({ plan: RunId });

/** One person plans, and another one approves exactly that. */
export const approvalRoutes = {
  'approvals.ask': answers('operate', plan.extend({ why: Why.optional() }), Approval),
  /** Newest first. */
  'approvals.list': answers(
    'view',
    z.strictObject({
      site: z.string().max(63).optional(),
      plan: RunId.optional(),
      /** Only those that can still be approved. */
      open: z.boolean(),
      limit: z.int().min(1).max(1_000),
    }),
    z.array(Approval),
  ),
  /** Starts the apply. `digest` is that of the plan which the caller has seen. Like refusing, it needs the right `approve`, which also admits `view`. */
  'approvals.approve': answers('operate', plan.extend({ digest: Sha256 }), z.strictObject({ run: RunId })),
  'approvals.refuse': answers('operate', plan.extend({ why: Why }), Approval),
  /** For whoever asked. */
  'approvals.withdraw': answers('operate', plan, Approval),
} as const;
