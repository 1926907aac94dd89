import type { Change, Fault, JobNode, RunEventOf } from '@rolecall/protocol';
import { type DiagnosticText, diagnostic, warningAbout } from '@rolecall/protocol/diagnostic';
import { faultOf } from '../../fault.ts';
import type { JobRecord } from '../../store/applied/jobs.ts';
import { restoredTerm } from '../../store/runs/leases.ts';
import type { PlanDeps } from '../deps.ts';
import type { Prepared, PreparedInstance } from '../prepared.ts';
import { askDone } from './ask-job.ts';
import { workOn } from './completion-check.ts';
import { hasSucceeded, recordOfJob } from './jobs.ts';

type Planned = RunEventOf<'planned'>;

const RESTORE_WARNING_MS = 30 * 86_400_000;

/** Determines whether a job would run, from its stored record and, if a member is connected, its done-probe. */
export async function readJob(
  deps: PlanDeps,
  prepared: Pick<Prepared, 'evaluator' | 'site'>,
  found: PreparedInstance,
  job: JobNode,
): Promise<Planned> {
  const result = await readDue(deps, prepared, found, job);
  if (result.outcome !== 'changed') return result;
  const record = await recordOfJob(deps.services.database, prepared.site, job.use, job.name);
  // The term after a restore is the time of that restore.
  const restoredAt = found.step === undefined ? await restoredTerm(deps.services.database) : 0;
  const texts = [
    ...refusalWarning(found, job),
    ...repeatWarning(job, record),
    ...restoreWarning(job, record, restoredAt),
  ];
  const about = { kind: job.form as Change['kind'], key: job.name };
  return { ...result, warnings: texts.map((text) => warningAbout(about, text)) };
}

/** Only a warning, because a job with a done-probe may turn out to be done once the members are up. */
function refusalWarning({ refusal }: PreparedInstance, { asks }: JobNode): readonly DiagnosticText[] {
  if (refusal === undefined) return [];
  const condition = asks ? ', so it fails unless it finds nothing to do' : '';
  return [diagnostic('job_will_fail', `${refusal.message}${condition}`, refusal.hint)];
}

function repeatWarning({ key, asks }: JobNode, record: JobRecord | undefined): readonly DiagnosticText[] {
  if (asks || key === null || record?.earlierKeys.includes(key) !== true) return [];
  const message = `it has succeeded with the key ${key} before, and runs again because another key succeeded since`;
  return [diagnostic('job_may_repeat', message, 'if it must not, keep the newer key or add a `done` query')];
}

function restoreWarning(
  { key, asks }: JobNode,
  record: JobRecord | undefined,
  restoredAt: number,
): readonly DiagnosticText[] {
  if (asks || key === null || (record?.at ?? 0) >= restoredAt || Date.now() - restoredAt > RESTORE_WARNING_MS)
    return [];
  return [
    diagnostic(
      'job_may_repeat',
      'the controller was restored from a backup, and does not know whether it has run since',
    ),
  ];
}

async function readDue(
  deps: PlanDeps,
  { evaluator, site }: Pick<Prepared, 'evaluator' | 'site'>,
  found: PreparedInstance,
  job: JobNode,
): Promise<Planned> {
  const { instance, context } = found;
  // Recipe steps other than `run` are read-only.
  if (found.step !== undefined && found.step.document.does !== 'run') return planned(instance, null);
  const record = await recordOfJob(deps.services.database, site, job.use, job.name);
  const host = job.hosts.find((name) => deps.services.hub.isLinked(name));
  const done = hasSucceeded(record, job.key) && job.key !== null;
  if (context === null || !job.asks)
    return planned(instance, done ? null : change(job, record, pendingReason(job, record)));
  if (host === undefined) return { ...planned(instance, null), outcome: 'unreachable', fault: noMemberOnline(job) };
  try {
    const answer = await askDone(deps, { evaluator }, found, await workOn(evaluator, found, host), host);
    if (answer.withheld) return planned(instance, { ...change(job, record, answer.why), unknown: true });
    if (answer.lacksProgram) return planned(instance, change(job, record, 'if needed, once its check is installed'));
    const open = answer.is === 'open' && done ? `already ran with this key, but: ${answer.why}` : answer.why;
    const why = answer.is === 'open' ? open : `will be checked again during the apply: ${answer.why}`;
    return planned(instance, answer.is === 'done' ? null : change(job, record, why));
  } catch (error) {
    return { ...planned(instance, null), outcome: 'failed', fault: faultOf(error) };
  }
}

/** Explains why a job without a done-probe has to run. */
export function pendingReason({ key }: JobNode, record: JobRecord | undefined): string {
  if (record === undefined) return 'never run';
  if (record.state === 'begun' || record.state === 'interrupted') {
    return `run ${record.run} started it on ${record.host}, but its result is unknown`;
  }
  return record.state === 'failed' && record.key === key ? `it failed in run ${record.run}` : 'its key changed';
}

function change({ name, key, form, source }: JobNode, record: JobRecord | undefined, reason: string): Change {
  const previousKey = record?.key ?? null;
  const differences =
    key === previousKey ? [] : [{ how: 'value' as const, property: 'key', from: previousKey, to: key }];
  return {
    index: 0,
    kind: form as Change['kind'],
    key: name,
    action: 'run',
    differences,
    reason: reason.slice(0, 1024),
    source,
  };
}

const planned = (instance: Planned['instance'], change: Change | null): Planned => ({
  event: 'planned',
  instance,
  outcome: change === null ? 'ok' : 'changed',
  changes: change === null ? [] : [change],
  okCount: change === null ? 1 : 0,
  drains: false,
  simulated: null,
  warnings: [],
  fault: null,
});

const noMemberOnline = ({ hosts }: JobNode): Fault => ({
  code: 'unreachable',
  message: `all members that can run it are offline: ${hosts.slice(0, 8).join(', ')}`,
  hint: 'check their status with: controller hosts',
});
