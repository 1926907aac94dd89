import type { Ask, EvaluatorAnswer } from '@rolecall/protocol';
import { askHost } from '../../agents/hub/ask-host.ts';
import { whyOffline } from '../../contract/why-offline.ts';
import type { PlanDeps } from '../deps.ts';
import type { Carried, Prepared, PreparedInstance } from '../prepared.ts';
import { whyWithheld } from '../scope/withheld.ts';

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
): Promise<EvaluatorAnswer<'judge'>> {
  if (carries !== undefined) return probeAll(deps, carries);
  if (context === null || !parts.includes(probe)) return { holds: true, why: '' };
  const question = await evaluator.ask({ call: probe, ...context, host });
  if (question === null) return { holds: true, why: '' };
  const withheld = await whyWithheld(deps.services, { bundle: evaluator.bundle, use: context.use }, host, question);
  if (withheld !== undefined) return { holds: false, why: withheld };
  const [answer] = await askHost(deps.services, host, [question]);
  if (answer === undefined) return { holds: false, why: whyOffline(deps.services.hub, host) };
  return evaluator.ask({ call: 'judge', ...context, host, probe, answer });
}

/** Returns the query that a probe sends, or null if it has none or may not be sent. */
export async function probeQueryOf(
  deps: PlanDeps,
  prepared: Pick<Prepared, 'evaluator'>,
  { host, context, parts, evaluator = prepared.evaluator }: PreparedInstance,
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
