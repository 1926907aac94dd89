import { setTimeout as pauseFor } from 'node:timers/promises';
import type { Fault, HostName, JobNode } from '@rolecall/protocol';
import { BACKUP_ID } from '@rolecall/protocol/backups/record';
import type { FaultCode } from '@rolecall/protocol/codes/errors';
import {
  askDone,
  notMet,
  type PlanDeps,
  type Prepared,
  type PreparedInstance,
  pendingReason,
  probeOf,
  type Work,
  workOn,
} from '../../plan/index.ts';
import { whyKeyGoesBack } from '../../plan/jobs/jobs.ts';
import { type JobRecord, lastSuccessWith } from '../../store/applied/jobs.ts';
import { StallTimer } from './stall-timer.ts';

/** The result of checking whether a job must run. */
export type JobCheckResult =
  | { readonly is: 'done' | 'open'; readonly why: string }
  /** The chosen member is offline, and nothing has started on it. */
  | { readonly is: 'away' }
  | { readonly is: 'stuck'; readonly outcome: 'failed' | 'unknown'; readonly fault: Fault };

export interface JobCheck {
  readonly planning: PlanDeps;
  readonly prepared: Prepared;
  readonly found: PreparedInstance;
  /** The member that runs the job, if it is part of the run. */
  readonly member: PreparedInstance | undefined;
  readonly job: JobNode;
  readonly host: HostName;
  /** Whether the job may run again with an earlier key. */
  readonly mayRepeat: boolean;
  record(): Promise<JobRecord | undefined>;
  /** Queries the host of the previous attempt for its result, which then updates the record. */
  recall(record: JobRecord): void;
  isAway(host: HostName): boolean;
  tell(why: string): Promise<void>;
  readonly abort: AbortSignal;
  /** Timeout for an inconclusive probe and for the cluster to become healthy. Progress resets it. */
  readonly limitMs: number;
  /** The remaining part of `limitMs`. */
  readonly leftMs: number;
}

const POLL_MS = 500;
const MAX_POLL_MS = 15_000;
const RECALL_MS = 5_000;

/**
 * Decides whether a job should run now. It must not if it is already done, or if a previous attempt may still be
 * running or has an unknown result.
 */
export async function checkJob(check: JobCheck): Promise<JobCheckResult> {
  const { job, host, isAway } = check;
  if (isAway(host)) return { is: 'away' };
  const document = await workOn(check.prepared.evaluator, check.found, host);
  if (document.run.length === 0) return waitFor(check, document);
  await awaitPreviousAttempt(check);
  const record = await check.record();
  const doneIn = job.key === null || job.asks ? undefined : lastSuccessWith(record, job.key);
  if (doneIn !== undefined) return { is: 'done', why: `it succeeded in run ${doneIn}` };
  const answer = job.asks ? await pollDone(check, document) : { is: 'open' as const, why: pendingReason(job, record) };
  if (answer.is === 'away') return { is: 'away' };
  if (answer.is === 'unknown') return failed('not_asked', `cannot determine whether the job is done: ${answer.why}`);
  if (answer.is === 'done') return { is: 'done', why: answer.why };
  if (check.found.refusal !== undefined) return { is: 'stuck', outcome: 'failed', fault: check.found.refusal };
  // The gate could not see a job whose role waits for another role's outputs.
  const repeat =
    !check.mayRepeat && check.found.step === undefined
      ? await whyKeyGoesBack(check.planning.services.database, check.prepared.site, job)
      : undefined;
  if (repeat !== undefined) return failed('not_automatic', `${repeat}. That needs an operator, so apply the site`);
  return unsettled(check, record) ?? (await checkClusterHealth(check)) ?? { is: 'open', why: answer.why };
}

const failed = (code: FaultCode, message: string): JobCheckResult => ({
  is: 'stuck',
  outcome: 'failed',
  fault: { code, message },
});

/** Polls a wait or require step until it passes or times out. Each new reason is reported once. */
async function waitFor(check: JobCheck, document: Work): Promise<JobCheckResult> {
  const { planning, prepared, found, host, abort } = check;
  const stall = new StallTimer(check.limitMs, check.leftMs);
  let reported = '';
  for (let pause = POLL_MS; ; pause = Math.min(MAX_POLL_MS, pause * 1.5)) {
    const { is, why, done } = await askDone(planning, prepared, found, document, host);
    if (is === 'done') return { is: 'done', why: 'the check passed' };
    if (is === 'away') return { is: 'away' };
    if (stall.isOver(done) || abort.aborted) return stepFailure(found, why);
    if (why !== reported) await check.tell(why);
    reported = why;
    await pauseFor(pause, undefined, { signal: abort }).catch(() => undefined);
  }
}

function stepFailure({ step, instance }: PreparedInstance, why: string): JobCheckResult {
  if (step?.document.does === 'require') return { is: 'stuck', outcome: 'failed', fault: notMet(step, why).toFault() };
  return failed('not_in_time', `timed out waiting for: ${step?.node.title ?? instance} (${why})`);
}

/** Waits for a previous attempt that may still be running, as long as its host is connected. */
async function awaitPreviousAttempt(check: JobCheck): Promise<void> {
  let recalled = Number.NEGATIVE_INFINITY;
  for (let reported = false; !check.abort.aborted; reported = true) {
    const record = await check.record();
    if (record?.state !== 'begun' || record.host === null || check.isAway(record.host)) return;
    const now = performance.now();
    if (now - recalled > RECALL_MS) {
      check.recall(record);
      recalled = now;
    } else if (!reported) await check.tell(`waiting for the job that run ${record.run} started on ${record.host}`);
    await pauseFor(POLL_MS, undefined, { signal: check.abort }).catch(() => undefined);
  }
}

/** Its downloads take hours and can fail at any point, so its steps must be repeatable anyway. */
const readsRepository = ({ step }: PreparedInstance): boolean =>
  step !== undefined &&
  ['restore', 'drill'].includes(step.request.recipe) &&
  BACKUP_ID.test(step.request.given.from ?? '');

/** Blocks the job if a previous attempt may have taken effect or may still be running. */
function unsettled({ job, isAway, found }: JobCheck, record: JobRecord | undefined): JobCheckResult | undefined {
  // A backup always starts from scratch, regardless of the previous attempt.
  if (found.step?.request.recipe === 'backup') return undefined;
  if (record === undefined || (record.state !== 'begun' && record.state !== 'interrupted')) return undefined;
  const { run, host, state } = record;
  if (state === 'interrupted' && (job.asks || readsRepository(found))) return undefined;
  const isOffline = state === 'begun' && host !== null && isAway(host);
  const message = isOffline
    ? `run ${run} started it on ${host}, which is offline; it may still be running`
    : `run ${run} started it on ${host}, but it was interrupted and its result is unknown`;
  const name = `${job.use}.${job.name}`;
  const advice = isOffline
    ? `bring ${host} back online`
    : `check ${host} (controller runs logs ${run} ${name}@${host})`;
  const hint = `${advice}, or record the outcome: controller jobs done ${name} or controller jobs retry ${name}`;
  return { is: 'stuck', outcome: 'unknown', fault: { code: 'job_unknown', message, hint } };
}

async function pollDone(check: JobCheck, document: Work): ReturnType<typeof askDone> {
  const { planning, prepared, found, host, abort } = check;
  const deadline = performance.now() + check.limitMs;
  for (;;) {
    const answer = await askDone(planning, prepared, found, document, host);
    if (answer.is !== 'unknown' || performance.now() > deadline || abort.aborted) return answer;
    await pauseFor(POLL_MS, undefined, { signal: abort }).catch(() => undefined);
  }
}

/** A job starts only while its cluster is healthy, as seen from the member that runs it. */
async function checkClusterHealth({
  found,
  planning,
  prepared,
  member,
  host,
  abort,
  limitMs,
  isAway,
}: JobCheck): Promise<JobCheckResult | undefined> {
  // Recipes declare their own preconditions, since a recipe may be meant to repair the cluster.
  if (found.step !== undefined) return undefined;
  if (member === undefined) return undefined;
  const stall = new StallTimer(limitMs);
  for (;;) {
    const { holds, why, done } = await probeOf(planning, prepared, member, 'clusterProbe');
    if (holds) return undefined;
    if (isAway(host)) return { is: 'away' };
    if (stall.isOver(done) || abort.aborted) {
      return failed('not_whole', `${host} reports that the cluster is unhealthy: ${why}`);
    }
    await pauseFor(POLL_MS, undefined, { signal: abort }).catch(() => undefined);
  }
}
