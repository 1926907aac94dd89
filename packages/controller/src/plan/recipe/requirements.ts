import type { HostName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { titleOf } from '@rolecall/protocol/id-parts';
import { recipeTitle } from '@rolecall/protocol/recipe-title';
import type { PlanDeps } from '../deps.ts';
import { askDone } from '../jobs/ask-job.ts';
import { workOn } from '../jobs/completion-check.ts';
import type { Prepared, PreparedInstance } from '../prepared.ts';

/**
 * Checks a recipe's requirements before a plan is made.
 * @throws ControllerError `not_met` or `away` for the first unmet requirement
 */
export async function refuseUnmet(deps: PlanDeps, prepared: Prepared): Promise<void> {
  for (const node of prepared.instances) refuseOffline(deps, node);
  const required = prepared.instances.filter(({ step }) => step?.document.does === 'require');
  const unmet = await Promise.all(required.map((node) => whyUnmet(deps, prepared, node)));
  const first = unmet.findIndex((why) => why !== undefined);
  const step = required[first]?.step;
  if (step !== undefined) throw notMet(step, unmet[first] ?? '');
}

/** Returns the error for an unmet requirement, quoting the step's title. */
export const notMet = ({ request, node }: NonNullable<PreparedInstance['step']>, why: string): ControllerError =>
  new ControllerError('not_met', `cannot run "${recipeTitle(request)}": ${why} (required: ${node.title})`);

const hostsOf = ({ job, host }: PreparedInstance): readonly HostName[] => job?.hosts ?? [host];

function refuseOffline({ services }: PlanDeps, node: PreparedInstance): void {
  const hosts = hostsOf(node);
  if (node.step === undefined || hosts.some((host) => services.hub.isLinked(host))) return;
  throw new ControllerError(
    'away',
    `cannot run "${recipeTitle(node.step.request)}": ${titleOf(node.instance)} needs ${hosts.join(', ')}, which ${hosts.length === 1 ? 'is' : 'are'} offline`,
    {
      hint: 'check host status with `controller hosts`. A host that is not listed there is outside your access. If a host is permanently lost, abandon any unfinished recipe (see controller locks), then use controller replace',
    },
  );
}

async function whyUnmet(deps: PlanDeps, prepared: Prepared, node: PreparedInstance): Promise<string | undefined> {
  const host = hostsOf(node).find((name) => deps.services.hub.isLinked(name)) as HostName;
  const { is, why, withheld } = await askDone(deps, prepared, node, await workOn(prepared.evaluator, node, host), host);
  // The apply checks every requirement again before its first step.
  return is === 'done' || withheld ? undefined : why;
}
