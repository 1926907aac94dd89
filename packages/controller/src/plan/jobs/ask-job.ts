import { type HostName, partsOfInstance } from '@rolecall/protocol';
import { askHost } from '../../agents/hub/ask-host.ts';
import { whyOffline } from '../../contract/why-offline.ts';
import type { PlanDeps } from '../deps.ts';
import type { Prepared, PreparedInstance } from '../prepared.ts';
import { whyWithheld } from '../scope/withheld.ts';
import { judgeDone, type Work } from './completion-check.ts';

/** The result of a job's or step's done-probe on one host. */
export interface DoneAnswer {
  readonly is: 'done' | 'open' | 'unknown' | 'away';
  readonly why: string;
  /** Progress so far, if the probe reports any. */
  readonly done?: number | undefined;
  /** Set if the program that the probe runs is not on the host. */
  readonly lacksProgram?: true;
  /** Set if the probe was not run because the plan is not approved yet. */
  readonly withheld?: true;
}

/**
 * Runs a job's or step's done-probe on one host. An absent result counts as not done, and an unreadable one as unknown.
 */
export async function askDone(
  { services }: PlanDeps,
  { evaluator }: Pick<Prepared, 'evaluator'>,
  found: PreparedInstance,
  { done }: Pick<Work, 'done'>,
  host: HostName,
): Promise<DoneAnswer> {
  if (done === null) return { is: 'open', why: 'it has no `done` probe' };
  const source = {
    bundle: (found.evaluator ?? evaluator).bundle,
    use: found.context?.use ?? partsOfInstance(found.instance).use,
  };
  const withheld = await whyWithheld(services, source, host, done);
  if (withheld !== undefined) return { is: 'unknown', why: withheld, withheld: true };
  const [answer] = await askHost(services, host, [done]);
  if (answer === undefined) return { is: 'away', why: whyOffline(services.hub, host) };
  if (answer.is === 'unknown') return { is: 'unknown', why: answer.reason };
  const { holds, why, done: progress } = await judgeDone(evaluator, found, host, answer);
  if (holds) return { is: 'done', why: 'its `done` probe passes' };
  return {
    is: 'open',
    why,
    done: progress,
    ...(answer.is === 'absent' && done.ask === 'command' && { lacksProgram: true }),
  };
}
