import type { Fault, HostName, InstanceId, SiteDocument, UseName } from '@rolecall/protocol';
import { diagnostic } from '@rolecall/protocol/diagnostic';
import { flatMapAsync } from '../../async-arrays.ts';
import { faultOf } from '../../fault.ts';
import { listReasons } from '../../plan/downtime-refusal.ts';
import type { Evaluator } from '../../plan/evaluator/evaluator.ts';
import { decideAgain, mapWithConcurrency, type PlanDeps, type PreparedInstance, probeOf } from '../../plan/index.ts';
import { warned } from '../../plan/notes.ts';
import type { UseContext } from '../../plan/prepared.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { isClusterMember, wasTouched } from '../state/instance-status.ts';
import { allowsDowntime } from '../state/intent.ts';
import type { RunLog } from '../state/run-log.ts';
import type { RunState } from '../state/state.ts';
import { type Probe, waitUntilHealthy } from './prover.ts';

/**
 * How long a cluster has to become healthy at the end of a run. Time during which its probe reports progress does not
 * count.
 */
const GRACE_MS = 30_000;

export interface Verification {
  readonly planning: PlanDeps;
  readonly log: RunLog;
  readonly instances: ReadonlyMap<InstanceId, PreparedInstance>;
  readonly site: SiteDocument;
  readonly evaluator: Evaluator;
  readonly proofMs: number;
  readonly abort: AbortSignal;
}

/** Returns the members whose cluster probe must pass for the run to succeed, even if nothing changed on them. */
export function membersToVerify(run: RunState): readonly InstanceState[] {
  const intent = run.created?.intent.is;
  if ((intent !== 'converge' && intent !== 'undo') || allowsDowntime(run)) return [];
  return run.instances
    .values()
    .filter((member) => isClusterMember(member) && member.formed && member.parts.includes('clusterProbe'));
}

/** Returns the hosts that must be connected for the final check. */
export const peersToVerify = (run: RunState, instances: Verification['instances']): readonly HostName[] =>
  [...new Map(membersToVerify(run).map(({ use, instance }) => [use, instance])).values()].flatMap(
    (instance) => instances.get(instance)?.context?.peers.map(({ name }) => name) ?? [],
  );

/**
 * Probes the run's formed clusters one final time. This runs last, so an unhealthy cluster does not block its
 * dependents.
 */
export async function verifyClusters(verification: Verification): Promise<Fault | undefined> {
  const { log } = verification;
  const clusters = [...Map.groupBy(membersToVerify(log.state), ({ use }) => use)];
  const checks = await flatMapAsync(clusters, async ([use, members]) => {
    if (!(await canVerify(verification, use, members))) return [];
    const probe = finalProbe(verification, members.some(wasTouched));
    return members.map(({ instance }) => ({ instance, probe }));
  });
  const reasons = (await mapWithConcurrency(checks, (check) => whyUnhealthy(verification, check))).flatMap(
    (why) => why ?? [],
  );
  if (reasons.length === 0) return undefined;
  return {
    code: 'cluster_unhealthy',
    message: `cluster health check failed on ${listReasons(reasons)}`,
    hint: 'the configuration was applied; repair or replace the unhealthy members, then apply again',
  };
}

/**
 * A cluster with an offline member is already known to be degraded. If that member is in the run, the run has already
 * failed.
 */
async function canVerify(
  { planning, log, instances }: Verification,
  use: UseName,
  members: readonly InstanceState[],
): Promise<boolean> {
  const peers = members[0] && instances.get(members[0].instance)?.context?.peers;
  const offline = peers?.find(({ name }) => !planning.services.hub.isLinked(name));
  if (offline === undefined) return true;
  const state = planning.services.hub.isOutOfScope?.(offline.name) ? "outside the operator's scope" : 'not reachable';
  await log.append(
    warned(use, diagnostic('check_skipped', `its health was not checked, because ${offline.name} is ${state}`)),
  );
  return false;
}

/**
 * Returns the probe for the members of one cluster. A role may have lowered its expectations for a cluster that was
 * down or smaller at plan time, so `decide` runs again if the run has started or stopped a member.
 */
function finalProbe(
  { planning, site, instances, evaluator: defaultEvaluator }: Verification,
  hasChanged: boolean,
): Probe {
  let current: Promise<UseContext> | undefined;
  return async (instance) => {
    const member = instances.get(instance);
    if (member === undefined) return { holds: false, why: `${instance} is not part of this run` };
    const { context, parts, evaluator = defaultEvaluator } = member;
    if (!hasChanged || context === null || !parts.includes('observe') || !parts.includes('decide')) {
      return probeOf(planning, { evaluator }, member, 'clusterProbe');
    }
    current ??= decideAgain(planning.services, evaluator, site, context);
    try {
      const { decided } = await current;
      return await probeOf(planning, { evaluator }, { ...member, context: { ...context, decided } }, 'clusterProbe');
    } catch (error) {
      current = undefined;
      return { holds: false, why: faultOf(error).message };
    }
  };
}

async function whyUnhealthy(
  { log, proofMs, abort }: Verification,
  { instance, probe }: { readonly instance: InstanceId; readonly probe: Probe },
): Promise<string | undefined> {
  const cancelled = new AbortController();
  const why = await waitUntilHealthy(
    { instance, own: false, clusterOf: [instance], limitMs: Math.min(GRACE_MS, proofMs) },
    (member, which) => {
      if (log.state.cancelling > 0) cancelled.abort();
      return probe(member, which);
    },
    {
      tell: async ({ holds, why }) => {
        if (!holds)
          await log.append({ event: 'noted', about: instance, note: `waiting for a healthy cluster: ${why}` });
      },
      isAway: () => false,
      abort: AbortSignal.any([abort, cancelled.signal]),
    },
  );
  if (cancelled.signal.aborted) return `${instance}: cancelled before the cluster was healthy`;
  return why === undefined ? undefined : `${instance}: ${why.slice(0, 1_000)}`;
}
