import type { Rotation } from '@rolecall/protocol';
import type { FinishedRun } from '../../run/unattended/runs.ts';
import { planAgain } from '../applied-version.ts';
import type { WorkflowDeps } from '../deps.ts';
import { FailedPlan, failureOf } from '../runs.ts';
import { cannotRotate, rotationOfUse, type Target } from './targets.ts';

function refuseFaults({ run, instances }: FinishedRun): void {
  for (const { instance, planned } of instances.values()) {
    const fault = planned?.fault;
    if (!fault) continue;
    // Other errors may quote a host's files, and this text goes into notifications.
    const reason = fault.code === 'assertion_failed' ? `${fault.message} ${fault.hint}` : 'It could not be checked.';
    throw cannotRotate(`${instance}: ${reason} See controller runs show ${run}`);
  }
}

/** Plans the servers that use temporary logins, with the assertions that they make about the current phase. */
export async function checkServers(
  deps: WorkflowDeps,
  { name, operator }: Rotation,
  targets: readonly Target[],
  signal: AbortSignal,
): Promise<void> {
  for (const { version, document, servers } of targets) {
    const tags = servers.filter((use) => rotationOfUse(document, use)?.loginOutput).map(({ use }) => use);
    if (tags.length === 0) continue;
    try {
      const { plan } = await planAgain(deps, version, { limit: '*', tags }, { operator, signal, checksRotation: name });
      refuseFaults(plan);
      const failure = failureOf(plan);
      if (failure !== undefined) throw cannotRotate(failure);
    } catch (error) {
      if (error instanceof FailedPlan) refuseFaults(error.plan);
      throw error;
    }
  }
}
