import type { FollowedSite, GitOrigin, Input, Output, RunId, Verb } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { callVerb, routeFor } from '../../api/rights/call-verb.ts';
import { PLAN_DEFAULTS } from '../../api/runs/applied-recipe.ts';
import { faultOf } from '../../fault.ts';
import { refuseUnmanagedRemovals } from '../../run/drift/repair.ts';
import type { Notice } from '../../run/notify/notify.ts';
import { approvalOf } from '../../store/approvals.ts';
import { followedSites } from '../../store/records.ts';
import type { WorkflowDeps } from '../deps.ts';
import {
  applyOfPlan,
  applyRequest,
  errorText,
  failureOf,
  finished,
  siteIsIdle,
  usablePlan,
  whenNotBusy,
} from '../runs.ts';
import type { RetryIfTransient } from '../tasks.ts';
import type { Mirror } from './mirror.ts';

type Head = NonNullable<FollowedSite['head']>;

/** Takes the commits of one followed site through plan, approval and apply. Each step is stored before the next. */
export class Deployment {
  readonly #deps: WorkflowDeps;
  readonly #signal: AbortSignal;
  #site: FollowedSite;

  constructor(deps: WorkflowDeps, site: FollowedSite, signal: AbortSignal) {
    this.#deps = deps;
    this.#site = site;
    this.#signal = signal;
  }

  /** Stores a change with its notice, unless the site's settings were replaced in the meantime. */
  async save(change: Partial<FollowedSite>, notice?: Notice): Promise<void> {
    this.#signal.throwIfAborted();
    const { database, outbox } = this.#deps;
    this.#site = { ...this.#site, ...change };
    await followedSites.update(database, this.#site.name, (stored) =>
      stored.operator === this.#site.operator
        ? [{ ...stored, ...change }, ...(notice ? outbox.writesFor(notice) : [])]
        : [stored],
    );
  }

  /** Catches up with an approver's decision, or with an apply that has started. */
  async settle(): Promise<void> {
    const { head, operator } = this.#site;
    if (head?.plan === undefined || !['planning', 'awaiting-approval', 'applying'].includes(head.state)) return;
    const approval = await approvalOf(this.#deps.database, head.plan);
    const run = head.run ?? approval?.run ?? (await applyOfPlan(this.#deps, operator, head.plan));
    if (run !== undefined) return this.#followApply(head, run);
    if (approval === undefined) return;
    if (approval.state !== 'open') return this.#fail(head, `The request for approval is ${approval.state}`);
    if (head.state === 'awaiting-approval') return;
    await this.save(
      { head: { ...head, state: 'awaiting-approval' } },
      { event: 'approval-requested', follow: this.#site.name, commit: head.commit, plan: head.plan },
    );
  }

  /** Plans a commit, and applies it or requests approval. Does nothing if the commit has been handled. */
  async deploy(mirror: Mirror, git: GitOrigin, retryIfTransient: RetryIfTransient): Promise<void> {
    const { head, signers, verified } = this.#site;
    const { commit } = git;
    if (head?.commit === commit && head.state !== 'planning') return;
    try {
      if (head?.state === 'awaiting-approval' && head.plan !== undefined) await this.#withdraw(head.plan);
      await this.save({ head: { commit, state: 'planning' } });
      if (signers !== undefined) {
        await mirror.verify(commit, signers, verified);
        await this.save({ verified: commit });
      }
      const content = await mirror.build(commit);
      await whenNotBusy(this.#deps, this.#signal, () => this.#planAndApply(content, git));
    } catch (error) {
      retryIfTransient(error);
      return this.#fail({ commit }, errorText(error));
    }
    await this.settle();
  }

  async #withdraw(plan: RunId): Promise<void> {
    await this.#call('approvals.withdraw', { plan }).catch((error: unknown) => {
      if (faultOf(error).code !== 'not_open') throw error;
    });
  }

  async #planAndApply(content: Uint8Array, git: GitOrigin): Promise<void> {
    const { parameters, reviewed } = this.#site;
    const bundle = await this.#deps.blobs.put(content);
    await siteIsIdle(
      this.#deps,
      (await this.#deps.planning.evaluatorOf(bundle).ask({ call: 'site' })).name,
      this.#signal,
    );
    const { run } = await this.#call('runs.start', {
      ...PLAN_DEFAULTS,
      intent: { is: 'converge' },
      bundle,
      parameters,
      git,
      ...(reviewed && { review: 'require' }),
    });
    const head: Head = { commit: git.commit, state: 'planning', plan: run };
    await this.save({ head });
    const plan = await usablePlan(this.#deps, run, this.#signal);
    if (!reviewed && !plan.created?.unapproved) await refuseUnmanagedRemovals(this.#deps.database, run);
    try {
      await this.#call('runs.start', applyRequest(plan));
    } catch (error) {
      if (faultOf(error).code !== 'needs_approval') throw error;
      const failure = failureOf(plan);
      if (failure !== undefined) return this.#fail(head, failure);
      await this.#call('approvals.ask', {
        plan: run,
        why: `commit ${git.commit} by ${git.author}`.slice(0, 500),
      }).catch((refusal: unknown) => {
        if (plan.finished?.outcome !== 'ok' || faultOf(refusal).code !== 'no_plan') throw refusal;
        return this.save({ head: { ...head, state: 'unchanged' } });
      });
    }
  }

  /** Every failed apply is announced as `run-failed`, so this sends no notice of its own. */
  async #followApply(head: Head, run: RunId): Promise<void> {
    await this.save({ head: { ...head, run, state: 'applying' } });
    const error = failureOf(await finished(this.#deps, run, this.#signal));
    await this.save({ head: { ...head, run, error, state: error === undefined ? 'applied' : 'failed' } });
  }

  #fail(head: Omit<Head, 'state'>, error: string): Promise<void> {
    return this.save(
      { head: { ...head, state: 'failed', error } },
      { event: 'commit-failed', follow: this.#site.name, commit: head.commit, why: error },
    );
  }

  /** Calls the API with the site's current grants, exactly as a request with a token would. */
  async #call<V extends Verb>(verb: V, given: Input<V>): Promise<Output<V>> {
    const { database, verbs, operators } = this.#deps;
    const operator = await operators.named(this.#site.operator);
    if (operator === undefined)
      throw new ControllerError(
        'not_allowed',
        `The operator ${this.#site.operator} was revoked. Run controller sites follow again`,
      );
    return (await callVerb(database, verbs, operator, {
      verb,
      route: routeFor(operator, verb),
      given,
      signal: this.#signal,
    })) as Output<V>;
  }
}
