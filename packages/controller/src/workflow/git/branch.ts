import type { ApiMethod, FollowedSite, Input, Output } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { callMethod, routeFor } from '../../api/rights/call-method.ts';
import type { Caller, Handler } from '../../contract/handler.ts';
import { nameOfWork, type Work } from '../../run/unattended/held.ts';
import { afterCommit, commit, decideWrites, type StoreWrite } from '../../store/core/commit.ts';
import { followedSites, heldWork } from '../../store/records.ts';
import type { WorkflowDeps } from '../deps.ts';

/** An operator has changed, synced or unfollowed the site since its record was read. */
export class BranchChanged extends Error {}

/** The stored record of a followed site, and the operator that acts for it. */
export class Branch {
  readonly deps: WorkflowDeps;
  readonly signal: AbortSignal;
  readonly work: Work;
  #record: FollowedSite;

  constructor(deps: WorkflowDeps, record: FollowedSite, signal: AbortSignal) {
    this.deps = deps;
    this.signal = signal;
    this.work = { cause: 'commit', subject: record.name };
    this.#record = record;
  }

  get record(): FollowedSite {
    return this.#record;
  }

  /** Returns the writes that store a change. They throw `BranchChanged` if the record is outdated. */
  update(change: Partial<FollowedSite>): readonly StoreWrite[] {
    const [before, after] = [this.#record, { ...this.#record, ...change }];
    const isHeld = after.head?.state === 'waiting' || after.head?.state === 'awaiting-approval';
    const write = decideWrites(async (reader) => {
      if (JSON.stringify(await followedSites.get(reader, before.name)) !== JSON.stringify(before))
        throw new BranchChanged();
      return [followedSites.put(after), ...(isHeld ? [] : [heldWork.drop(nameOfWork(this.work))])];
    });
    return [
      write,
      afterCommit(() => {
        this.#record = after;
      }),
    ];
  }

  async save(change: Partial<FollowedSite>, ...more: readonly StoreWrite[]): Promise<void> {
    this.signal.throwIfAborted();
    await commit(this.deps.database, ...this.update(change), ...more);
  }

  /** Calls the API with the site's current grants, exactly as a request with a token would. */
  async call<V extends ApiMethod>(
    method: V,
    given: Input<V>,
    origin: Pick<Caller, 'unattended' | 'approvedBy'> = {},
  ): Promise<Output<V>> {
    const { database, methods, operators } = this.deps;
    const operator = await operators.named(this.#record.operator);
    if (operator === undefined)
      throw new ControllerError(
        'not_allowed',
        `the operator ${this.#record.operator} was revoked. Run controller sites follow again`,
      );
    const start: Handler<'runs.start'> = (request, caller) => methods['runs.start'](request, { ...caller, ...origin });
    const call = { method, route: routeFor(operator, method), given, signal: this.signal };
    return (await callMethod(database, { ...methods, 'runs.start': start }, operator, call)) as Output<V>;
  }
}
