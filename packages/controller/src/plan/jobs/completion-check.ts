import type { Answer, Ask, Declared, EvaluatorAnswer, HostName, JobName, Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { Evaluator } from '../evaluator/evaluator.ts';
import type { PreparedInstance } from '../prepared.ts';
import { jobFor } from './jobs.ts';

/** A job or recipe step that runs once per cluster: its commands, and the probe that checks whether it is done. */
export interface Work {
  readonly job: JobName;
  readonly run: readonly Declared[];
  readonly done: Ask | null;
  /** Blobs that its host may download from the controller. */
  readonly fetches: readonly Sha256[];
}

/** The role's verdict on a probe result. */
type Verdict = EvaluatorAnswer<'judge'>;

/** Resolves a job or step for the member that will run it. */
export async function workOn(evaluator: Evaluator, found: PreparedInstance, host: HostName): Promise<Work> {
  const { job, step, context, instance } = found;
  if (step !== undefined) {
    const { document } = step;
    if (document.does === 'run')
      return { job: document.name, run: document.run, done: document.done, fetches: document.fetches };
    if ('ask' in document) return { job: document.name, run: [], done: document.ask, fetches: [] };
  }
  if (job !== null && context !== null)
    return { ...(await jobFor(found.evaluator ?? evaluator, context, job, host)), fetches: [] };
  throw new ControllerError('not_known', `cannot determine what ${instance} runs on ${host}`);
}

export async function judgeDone(
  runEvaluator: Evaluator,
  { context, job, step, instance, evaluator = runEvaluator }: PreparedInstance,
  host: HostName,
  answer: Answer,
): Promise<Verdict> {
  if (context === null || job === null) return { holds: false, why: `unknown instance ${instance}` };
  const input = { ...context, answer };
  return step === undefined
    ? evaluator.ask({ call: 'judgeJob', ...input, host, job: job.name })
    : evaluator.ask({ call: 'judgeStep', ...input, wish: step.request, step: job.name });
}
