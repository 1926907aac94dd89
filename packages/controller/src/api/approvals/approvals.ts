import type { Approval, Input, RunEventOf, RunId, Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Caller, Handlers } from '../../contract/handler.ts';
import { refuseDriftCheck, titleOfApproval } from '../../run/prepare/start.ts';
import { approvalOf, askApproval, listApprovals, settleApproval } from '../../store/access/approvals.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { appliedStates } from '../../store/applied/applied-state.ts';
import { commit } from '../../store/core/commit.ts';
import type { Database } from '../../store/core/database.ts';
import { lastWriters } from '../../store/instances/partial-writes.ts';
import { graphNodes } from '../../store/runs/run-event-queries.ts';
import { createdOf } from '../../store/runs/runs.ts';
import { instancesBefore } from '../../store/versions/deployments.ts';
import type { Plans } from '../sites/plans.ts';

/** How long a request stays open for approval, in milliseconds. */
const REQUEST_TTL_MS = 24 * 3_600_000;

interface Needs {
  readonly database: Database;
  readonly plans: Plans;
  /** Returns whether the named operator is still allowed to apply. */
  readonly mayApply: (operator: string) => Promise<boolean>;
  readonly start: Handlers<'runs.start'>['runs.start'];
}

/** Two-person approval: one operator requests approval of a plan, and another approves exactly that plan. */
export class Approvals {
  readonly #deps: Needs;

  constructor(deps: Needs) {
    this.#deps = deps;
  }

  /** @throws ControllerError `no_plan`, `asked_before`, `moved` */
  async ask({ plan, why }: Input<'approvals.ask'>, { operator }: Caller): Promise<Approval> {
    const { database, plans } = this.#deps;
    const { digest, outcome, hosts } = await plans.read(plan);
    const created = await createdOf(database, plan);
    if (outcome === 'failed' || created === undefined)
      throw new ControllerError('no_plan', `plan ${plan} failed, so it cannot be applied`);
    refuseDriftCheck(created);
    if (hosts.count === 0 && !(await changesVersion(database, created)))
      throw new ControllerError('no_plan', `plan ${plan} has no changes`);
    const moved = await plans.moved(plan);
    if (moved !== null) throw stalePlanError(moved);
    const asked = Date.now();
    const title = titleOfApproval(created, operator);
    await commit(
      database,
      askApproval({
        ...{ plan, digest, site: created.site, hosts: hosts.count },
        ...{ operator, why: why ?? null, asked, ends: asked + REQUEST_TTL_MS },
      }),
      recordAuditEntry({ operator, verb: 'approvals.ask', subject: why === undefined ? title : `${title}: ${why}` }),
    );
    return this.#getApproval(plan);
  }

  async list(filter: Input<'approvals.list'>): Promise<Approval[]> {
    return [...(await listApprovals(this.#deps.database, filter))];
  }

  /**
   * Starts applying exactly the plan that was reviewed. Hosts are read again before anything is changed, and the run
   * fails if any of them has changed since the plan.
   * @throws ControllerError `own_plan`, `not_open`, `moved`, or any error from `runs.start`
   */
  async approve({ plan, digest }: { readonly plan: RunId; readonly digest: Sha256 }, caller: Caller) {
    const { database, start, mayApply } = this.#deps;
    const { operator, digest: asked } = await this.#getApproval(plan);
    if (operator === caller.operator) {
      throw new ControllerError('own_plan', `${operator} requested this approval, so another operator must give it`);
    }
    if (digest !== asked) throw stalePlanError('the reviewed plan differs from the one submitted for approval');
    if (!(await mayApply(operator)))
      throw new ControllerError('not_allowed', `the requester, ${operator}, is no longer allowed to apply this plan`);
    const created = await createdOf(database, plan);
    if (created === undefined) throw new ControllerError('no_plan', `plan ${plan} not found`);
    // An author who needs no approval could apply the plan anyway.
    if (created.operator === caller.operator && created.unapproved === true) {
      throw new ControllerError(
        'own_plan',
        `${caller.operator} created plan ${plan}, so another operator must approve it`,
      );
    }
    const { intent, bundle, limit, resumes } = created;
    const request = { mode: 'apply' as const, plan, expects: digest, intent, bundle, limit, resumes, simulate: false };
    return start(request, { ...caller, operator, approvedBy: caller.operator });
  }

  /** @throws ControllerError `not_open` */
  async refuse({ plan, why }: Input<'approvals.refuse'>, { operator }: Caller): Promise<Approval> {
    return this.#settle(plan, { state: 'refused', settledBy: operator, reason: why });
  }

  /** @throws ControllerError `not_open`, or `not_allowed` if the caller is not the requester */
  async withdraw({ plan }: Input<'approvals.withdraw'>, { operator }: Caller): Promise<Approval> {
    const asked = await this.#getApproval(plan);
    if (asked.operator !== operator) {
      throw new ControllerError(
        'not_allowed',
        `only the requester, ${asked.operator}, can withdraw this approval request`,
        {
          hint: `to refuse it instead, use \`controller approvals refuse ${plan}\` and give a --reason`,
        },
      );
    }
    return this.#settle(plan, { state: 'withdrawn', settledBy: operator });
  }

  async #settle(
    plan: RunId,
    decision: { readonly state: 'refused' | 'withdrawn'; readonly settledBy: string; readonly reason?: string },
  ): Promise<Approval> {
    const { site, operator } = await this.#getApproval(plan);
    const title = titleOfApproval({ run: plan, site }, operator);
    const verb = decision.state === 'refused' ? 'approvals.refuse' : 'approvals.withdraw';
    const subject = decision.reason === undefined ? title : `${title}: ${decision.reason}`;
    await commit(
      this.#deps.database,
      settleApproval(plan, decision),
      recordAuditEntry({ operator: decision.settledBy, verb, subject }),
    );
    return this.#getApproval(plan);
  }

  async #getApproval(plan: RunId): Promise<Approval> {
    const found = await approvalOf(this.#deps.database, plan);
    if (found !== undefined) return found;
    throw new ControllerError('not_open', `no approval was requested for plan ${plan}`, {
      hint: 'list pending requests with: controller approvals',
    });
  }
}

const stalePlanError = (reason: string): ControllerError =>
  new ControllerError('moved', `this plan is stale: ${reason}`, { hint: 'create a new plan and review it' });

/** Another version is worth approving even if it changes no host, because it may bring runbooks, freezes or health checks. */
async function changesVersion(
  database: Database,
  { run, site, bundle, intent }: RunEventOf<'created'>,
): Promise<boolean> {
  if (intent.is === 'undo') return (await instancesBefore(database, intent.run)).size > 0;
  if (intent.is !== 'converge') return false;
  const applied = new Map((await appliedStates(database, site)).map((state) => [state.instance, state.bundle]));
  // Only an apply can record that a half-applied host is in order.
  for (const instance of (await lastWriters(database, site)).keys()) applied.delete(instance);
  return (await graphNodes(database, run)).some(
    ({ instance, job }) => job === null && applied.get(instance) !== bundle,
  );
}
