import type { HostName, Input } from '@rolecall/protocol';
import type { Caller } from '../../contract/handler.ts';
import type { Hub } from '../../contract/hub.ts';
import { ControllerError } from '../../error.ts';
import { refuseUnapproved } from '../../operators/needs-approval.ts';
import { reachOf } from '../../operators/reach.ts';
import type { PlanDeps } from '../../plan/index.ts';
import type { Reach } from '../../query/reach.ts';
import type { RunState } from '../state/state.ts';
import { makePlan, type PlanMade } from './make-plan.ts';
import { type Begun, hostsOf } from './start.ts';

/** What limits whoever begins a run. */
export type Limits = Pick<Caller, 'approvedBy' | 'reach' | 'needsApproval'>;

/** Works out a plan for somebody. @throws ControllerError `not_allowed` where it is about hosts that they may not touch */
export async function makePlanWithin(
  planning: PlanDeps,
  asked: Input<'runs.start'>,
  operator: string,
  { reach }: Limits,
): Promise<PlanMade> {
  const made = await makePlan(planningWithin(planning, operator, reach?.where), asked, reach);
  reach?.check(made.prepared.instances.flatMap(hostsOf));
  return made;
}

/** How somebody begins an apply. @throws ControllerError `not_allowed`, `needs_approval` where they may not, or not alone */
export function begunBy(
  { instances }: Pick<RunState, 'instances'>,
  request: Pick<Input<'runs.start'>, 'mode' | 'plan' | 'expects'>,
  operator: string,
  { reach, needsApproval, approvedBy }: Limits,
): Begun {
  const hosts = instances.values().flatMap(hostsOf);
  reach?.check(hosts);
  if (needsApproval?.(hosts)) refuseUnapproved({ operator, approvedBy }, request);
  return { operator, approvedBy, within: reach?.where, strict: request.expects !== null };
}

/**
 * Planning for somebody who may only on some hosts, as expressions: the others are to it as if they were away. The code of a site may put questions to
 * its hosts, and these are answered by root.
 */
function planningWithin(planning: PlanDeps, operator: string, within: readonly string[] | undefined): PlanDeps {
  if (within === undefined) return planning;
  const { services } = planning;
  const grants = within.map((where) => ({ access: 'operate' as const, where }));
  const reach = reachOf(services.database, operator, 'runs.start', grants);
  return reach === undefined
    ? planning
    : { ...planning, services: { ...services, hub: hubWithin(services.hub, reach) } };
}

/** The same for a run that was begun: it asks no host that its operator may not touch. */
export const planningOf = (planning: PlanDeps, { created }: Pick<RunState, 'created'>): PlanDeps =>
  planningWithin(planning, created?.operator ?? '', created?.within);

function hubWithin(hub: Hub, reach: Reach): Hub {
  const refuse = (host: HostName) =>
    Promise.reject(new ControllerError('unreachable', `${host} is not among the hosts of this run's operator`));
  return {
    isLinked: (host) => reach.has(host) && hub.isLinked(host),
    isOutOfScope: (host) => !reach.has(host),
    revisionOf: (host) => hub.revisionOf(host),
    question: (host, ...asked) => (reach.has(host) ? hub.question(host, ...asked) : refuse(host)),
    plan: (host, wanted) => (reach.has(host) ? hub.plan(host, wanted) : refuse(host)),
    send: (host, message) => reach.has(host) && hub.send(host, message),
    listen: (listener) => hub.listen(listener),
  };
}
