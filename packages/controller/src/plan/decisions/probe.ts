import type { Answer, Ask, EvaluatorAnswer } from '@rolecall/protocol';
import { z } from 'zod';
import { askHost } from '../../agents/hub/ask-host.ts';
import { whyOffline } from '../../contract/why-offline.ts';
import type { PlanDeps } from '../deps.ts';
import type { Carried, Prepared, PreparedInstance } from '../prepared.ts';
import { whyWithheld } from '../scope/withheld.ts';

const HttpStatus = z.object({ status: z.int() });

export interface ProbeResult extends Readonly<EvaluatorAnswer<'judge'>> {
  /** The status with which a server has rejected a failed HTTP probe. */
  readonly rejectedWith?: number | undefined;
}

/** Request Timeout, Too Early and Too Many Requests ask the client to try again. */
const RETRYABLE = [408, 425, 429];

function rejectionIn(question: Ask, answer: Answer): number | undefined {
  if (question.ask !== 'http' || answer.is !== 'value') return undefined;
  const { status } = HttpStatus.safeParse(answer.value).data ?? { status: 0 };
  return status >= 400 && status < 500 && !RETRYABLE.includes(status) ? status : undefined;
}

/** Runs a probe once: the host answers the query and the role judges the answer. Fails if the host is offline. */
export async function probeOf(
  deps: PlanDeps,
  prepared: Pick<Prepared, 'evaluator'>,
  {
    host,
    context,
    parts,
    carries,
    evaluator = prepared.evaluator,
  }: Pick<PreparedInstance, 'host' | 'context' | 'parts' | 'carries' | 'evaluator'>,
  probe: 'probe' | 'clusterProbe',
): Promise<ProbeResult> {
  if (carries !== undefined) return probeAll(deps, carries);
  if (context === null || !parts.includes(probe)) return { holds: true, why: '' };
  const question = await evaluator.ask({ call: probe, ...context, host });
  if (question === null) return { holds: true, why: '' };
  const withheld = await whyWithheld(deps.services, { bundle: evaluator.bundle, use: context.use }, host, question);
  if (withheld !== undefined) return { holds: false, why: withheld };
  const [answer] = await askHost(deps.services, host, [question]);
  if (answer === undefined) return { holds: false, why: whyOffline(deps.services.hub, host) };
  const judged = await evaluator.ask({ call: 'judge', ...context, host, probe, answer });
  const rejectedWith = judged.holds ? undefined : rejectionIn(question, answer);
  return rejectedWith === undefined ? judged : { ...judged, rejectedWith };
}

/** Returns the query that a probe sends, or null if it has none or may not be sent. */
export async function probeQueryOf(
  deps: PlanDeps,
  prepared: Pick<Prepared, 'evaluator'>,
  {
    host,
    context,
    parts,
    evaluator = prepared.evaluator,
  }: Pick<PreparedInstance, 'host' | 'context' | 'parts' | 'evaluator'>,
  probe: 'probe' | 'clusterProbe',
): Promise<Ask | null> {
  if (context === null || !parts.includes(probe)) return null;
  const question = await evaluator.ask({ call: probe, ...context, host });
  const source = { bundle: evaluator.bundle, use: context.use };
  return question !== null && (await whyWithheld(deps.services, source, host, question)) === undefined
    ? question
    : null;
}

/** Probes every instance on a host, and its cluster if that has formed. Returns the first failure. */
export async function probeAll(deps: PlanDeps, carries: readonly Carried[]): Promise<EvaluatorAnswer<'judge'>> {
  for (const { of, one } of carries) {
    for (const probe of one.formed ? (['probe', 'clusterProbe'] as const) : (['probe'] as const)) {
      const answer = await probeOf(deps, of, one, probe);
      if (!answer.holds) return { ...answer, why: `${one.instance}: ${answer.why}` };
    }
  }
  return { holds: true, why: '' };
}
