import type { InstanceId, RunEventOf } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import type { PlanDeps } from '../../../plan/index.ts';
import { partsOfBundle } from '../../../plan/selection/enrolled-hosts.ts';
import { appliedStates } from '../../../store/applied/applied-state.ts';
import { returnHint } from './undoable.ts';

/** A host that joined after a run has its version, but nothing to go back to. */
export async function refuseJoinedSince(
  { services }: PlanDeps,
  { site, run, bundle }: RunEventOf<'created'>,
  touched: ReadonlySet<InstanceId>,
): Promise<void> {
  if (!(await services.blobs.has(bundle))) return;
  const { code, pinned } = await partsOfBundle(services, bundle);
  if (pinned === undefined) return;
  const [uses, hosts] = [new Set([...touched].map((instance) => partsOfInstance(instance).use)), new Set(pinned)];
  for (const [other, states] of Map.groupBy(await appliedStates(services.database, site), (state) => state.bundle)) {
    if (other === null || other === bundle) continue;
    const later = await partsOfBundle(services, other);
    const added = new Set(later.code === code ? later.pinned?.filter((host) => !hosts.has(host)) : []);
    const joined = states
      .map(({ instance }) => partsOfInstance(instance))
      .find(({ use, host }) => uses.has(use) && added.has(host));
    if (joined === undefined) continue;
    throw new ControllerError(
      'changed_later',
      `${joined.host} joined after run ${run}, and would keep its version of ${joined.use}`,
      {
        hint: returnHint(site),
      },
    );
  }
}
