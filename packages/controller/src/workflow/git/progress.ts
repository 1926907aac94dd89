import type { RunId } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { titleOfApproval } from '../../run/prepare/start.ts';
import { cutShort, isWaitOver } from '../../run/unattended/calendars.ts';
import { holdWrites, nameOfWork } from '../../run/unattended/held.ts';
import { finished } from '../../run/unattended/runs.ts';
import { mayHaveChanged } from '../../run/versions/settle.ts';
import { approvalOf, settleApproval } from '../../store/access/approvals.ts';
import { recordAuditEntry } from '../../store/access/audit.ts';
import { decideWrites, type StoreWrite } from '../../store/core/commit.ts';
import { heldWork } from '../../store/records.ts';
import { findRun } from '../../store/runs/runs.ts';
import { desiredOf } from '../../store/versions/site-versions.ts';
import { failureOf, openApplies } from '../runs.ts';
import type { Branch } from './branch.ts';
import { type Head, laterState } from './head-state.ts';

/** Most applies end soon, so a commit that waits for one is announced only once that apply has run for this long. */
const ANNOUNCE_BUSY_MS = 600_000;

export const applying = (head: Head, run: RunId): Head => ({
  ...head,
  state: 'applying',
  run,
  why: undefined,
  built: head.built && { ...head.built, run },
});

/** Withdraws a commit's request for approval, if it is still open. */
export const withdrawRequest = (head: Head | undefined): StoreWrite =>
  decideWrites(async (reader) => {
    const request = head?.plan && (await approvalOf(reader, head.plan));
    if (request?.state !== 'open') return [];
    const { plan, site, operator } = request;
    return [
      settleApproval(plan, { state: 'withdrawn', settledBy: operator }),
      recordAuditEntry({
        operator,
        verb: 'approvals.withdraw',
        subject: titleOfApproval({ run: plan, site }, operator),
      }),
    ];
  });

export const fail = (branch: Branch, head: Omit<Head, 'state'>, error: string): Promise<void> =>
  branch.save(
    { head: { ...head, state: 'failed', error, why: undefined } },
    withdrawRequest(branch.record.head),
    ...branch.deps.outbox.writesFor({
      event: 'commit-failed',
      follow: branch.record.name,
      commit: head.commit,
      why: error,
    }),
  );

/** Records and announces that a commit waits. */
export async function hold(branch: Branch, head: Head, reason: ControllerError): Promise<void> {
  const { database, outbox } = branch.deps;
  const notice = (why: string) =>
    outbox.writesFor({ event: 'commit-waiting', follow: branch.record.name, commit: head.commit, why });
  const writes = await holdWrites(database, { ...branch.work, site: head.built?.site ?? '' }, reason, notice);
  if (writes.length > 0 || branch.record.head?.state !== 'waiting')
    await branch.save({ head: { ...head, state: 'waiting', why: reason.message } }, ...writes);
}

/** Catches up with what has happened to the latest commit: an approver's decision, the end of its run, or another deployment. */
export async function catchUp(branch: Branch): Promise<void> {
  const { database } = branch.deps;
  const { head } = branch.record;
  if (head === undefined) return;
  if (head.state === 'applying' && head.run !== undefined) return endApply(branch, head, head.run);
  if (!['planning', 'waiting', 'awaiting-approval', 'failed'].includes(head.state)) return;
  const approval = head.state === 'awaiting-approval' && head.plan ? await approvalOf(database, head.plan) : undefined;
  if (approval?.run != null)
    return branch.save({
      site: approval.site,
      head: applying(head, approval.run),
    });
  if (approval !== undefined && approval.state !== 'open')
    return fail(branch, head, `the request for approval is ${approval.state}`);
  const state = await laterState(database, branch.record);
  if (state === undefined || head.built === undefined) return;
  // Once an operator has deployed a failed commit, a later rollback must not bring its failure back.
  if (head.state === 'failed' && (state !== 'applied' || head.built.commit !== head.commit)) return;
  // The other run may yet be cancelled, or turn out to be the approved one.
  const { run } = await desiredOf(database, head.built.site);
  if (run !== null && (await findRun(database, run))?.finished === null) return;
  const { name: follow } = branch.record;
  const why = `Run ${run} has changed the site while this commit waited. To deploy it, run: controller sites sync ${follow}`;
  const notice =
    state === 'applied'
      ? []
      : branch.deps.outbox.writesFor({ event: 'commit-dropped', follow, commit: head.commit, why });
  await branch.save({ head: { ...head, state, error: undefined, why: undefined } }, withdrawRequest(head), ...notice);
}

/** Every failed apply is announced as `run-failed`, so this sends no notice of its own. */
async function endApply(branch: Branch, head: Head, id: RunId): Promise<void> {
  const { deps, signal } = branch;
  if ((await findRun(deps.database, id))?.finished === null) return;
  const run = await finished(deps, id, signal);
  const ended = { ...head, built: head.built && { ...head.built, term: run.created?.term ?? 0 } };
  const closed = await cutShort(deps.database, run);
  // An approval stays valid for as long as its plan does.
  if (closed !== undefined)
    return hold(branch, { ...ended, plan: mayHaveChanged(run) ? undefined : head.plan }, closed);
  const error = failureOf(run);
  await branch.save({ head: { ...ended, error, state: error === undefined ? 'applied' : 'failed' } });
}

/** Whether the latest commit should be planned now. */
export async function isDue(branch: Branch): Promise<boolean> {
  const { deps, record } = branch;
  const { head } = record;
  if (head?.state !== 'planning' && head?.state !== 'waiting') return false;
  const wait = (await heldWork.get(deps.database, nameOfWork(branch.work)))?.wait;
  if (wait !== undefined && head.overrideWindow === undefined && !(await isWaitOver(deps.database, wait))) return false;
  // A plan that is made while the site is being changed would be stale afterwards.
  const busy = (await openApplies(deps)).find(({ run, site }) => site === head.built?.site || run === head.waitingFor);
  if (busy === undefined) return true;
  const why = `run ${busy.run} of ${busy.operator} has not finished`;
  if (Date.now() - busy.started > ANNOUNCE_BUSY_MS) await hold(branch, head, new ControllerError('site_busy', why));
  else if (head.why !== why) await branch.save({ head: { ...head, state: 'waiting', why } });
  return false;
}
