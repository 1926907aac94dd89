import type { Approval, Input, RunId, Sha256 } from '@rolecall/protocol';
import type { Caller, Handlers } from '../contract/handler.ts';
import { ControllerError } from '../error.ts';
import { refuseDriftCheck, titleOfApproval } from '../run/prepare/start.ts';
import type { Plans } from '../sites/plans.ts';
import { approvalOf, listApprovals } from '../store/approvals.ts';
import { commit } from '../store/commit.ts';
import type { Database } from '../store/database.ts';
import { createdOf } from '../store/runs.ts';

/** A request can be approved for so long, in milliseconds. */
const OPEN_MS = 24 * 3_600_000;

interface Needs {
  readonly database: Database;
  readonly plans: Plans;
  /** Whether somebody of this name may still apply. */
  readonly mayApply: (operator: string) => boolean;
  readonly start: Handlers<'runs.start'>['runs.start'];
}

/** Plans of one person that another one approves, exactly as they are. */
export class Approvals {
  readonly #needs: Needs;

  constructor(needs: Needs) {
    this.#needs = needs;
  }

  /** @throws ControllerError `no_plan`, `asked_before`, `moved` */
  async ask({ plan, why }: Input<'approvals.ask'>, { operator }: Caller): Promise<Approval> {
    const { database, plans } = this.#needs;
    const { digest, outcome, hosts } = await plans.read(plan);
    const created = createdOf(database, plan);
    if (outcome === 'failed' || created === undefined)
      throw new ControllerError('no_plan', `plan ${plan} failed, so it cannot be applied`);
    refuseDriftCheck(created);
    if (hosts.count === 0) throw new ControllerError('no_plan', `plan ${plan} changes nothing`);
    const moved = await plans.moved(plan);
    if (moved !== null) throw hasMoved(moved);
    const asked = Date.now();
    const title = titleOfApproval(created, operator);
    commit(
      database,
      [
        'askApproval',
        {
          ...{ plan, digest, site: created.site, hosts: hosts.count },
          ...{ operator, why: why ?? null, asked, ends: asked + OPEN_MS },
        },
      ],
      ['recordDeed', { operator, verb: 'approvals.ask', subject: why === undefined ? title : `${title}: ${why}` }],
    );
    return this.#of(plan);
  }

  list(wanted: Input<'approvals.list'>): Approval[] {
    return [...listApprovals(this.#needs.database, wanted)];
  }

  /**
   * Begins the apply of exactly what was shown. Hosts are read once more before anything is touched: where one is not as it was, the run ends with that.
   * @throws ControllerError `own_plan`, `not_open`, `moved`, and what `runs.start` throws
   */
  async approve({ plan, digest }: { readonly plan: RunId; readonly digest: Sha256 }, caller: Caller) {
    const { database, start, mayApply } = this.#needs;
    const { operator, digest: asked } = this.#of(plan);
    if (operator === caller.operator) {
      throw new ControllerError('own_plan', `${operator} asked for this approval, so somebody else has to give it`);
    }
    if (digest !== asked) throw hasMoved('what was shown is not what is asked for');
    if (!mayApply(operator))
      throw new ControllerError('not_allowed', `${operator}, who asked for this, may not apply it any longer`);
    const created = createdOf(database, plan);
    if (created === undefined) throw new ControllerError('no_plan', `there is no plan ${plan}`);
    // An author who needs no approval could apply the plan anyway.
    if (created.operator === caller.operator && created.unapproved === true) {
      throw new ControllerError(
        'own_plan',
        `${caller.operator} made plan ${plan}, so another operator has to approve it`,
      );
    }
    const { intent, bundle, limit, resumes } = created;
    const request = { mode: 'apply' as const, plan, expects: digest, intent, bundle, limit, resumes, simulate: false };
    return start(request, { ...caller, operator, approvedBy: caller.operator });
  }

  /** @throws ControllerError `not_open` */
  refuse({ plan, why }: Input<'approvals.refuse'>, { operator }: Caller): Approval {
    return this.#settle(plan, { state: 'refused', settledBy: operator, reason: why });
  }

  /** @throws ControllerError `not_open`, `not_allowed` unless the caller asked for it */
  withdraw({ plan }: Input<'approvals.withdraw'>, { operator }: Caller): Approval {
    const asked = this.#of(plan);
    if (asked.operator !== operator) {
      throw new ControllerError(
        'not_allowed',
        `${asked.operator} asked for this approval, and nobody else withdraws it`,
        {
          hint: `refuse it: controller approvals refuse ${plan} --why "…"`,
        },
      );
    }
    return this.#settle(plan, { state: 'withdrawn', settledBy: operator });
  }

  #settle(
    plan: RunId,
    how: { readonly state: 'refused' | 'withdrawn'; readonly settledBy: string; readonly reason?: string },
  ): Approval {
    const { site, operator } = this.#of(plan);
    const title = titleOfApproval({ run: plan, site }, operator);
    const verb = how.state === 'refused' ? 'approvals.refuse' : 'approvals.withdraw';
    const subject = how.reason === undefined ? title : `${title}: ${how.reason}`;
    commit(
      this.#needs.database,
      ['settleApproval', plan, how],
      ['recordDeed', { operator: how.settledBy, verb, subject }],
    );
    return this.#of(plan);
  }

  #of(plan: RunId): Approval {
    const found = approvalOf(this.#needs.database, plan);
    if (found !== undefined) return found;
    throw new ControllerError('not_open', `nobody asked for an approval of plan ${plan}`, {
      hint: 'controller approvals lists what is asked for',
    });
  }
}

const hasMoved = (what: string): ControllerError =>
  new ControllerError('moved', `${what}: this plan would be refused`, { hint: 'plan again, and look at it' });
