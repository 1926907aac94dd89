import type { Change, UseName } from '@rolecall/protocol';
import { isSystemService } from '@rolecall/protocol/system-services';
import type { InstanceState } from './instance-state.ts';
import type { RunState } from './state.ts';

/** Whether a resource keeps something running, other than the operating system's own services. */
export const isSiteService = ({ kind, key }: Pick<Change, 'kind' | 'key'>): boolean =>
  kind === 'service' ? !isSystemService(key) : kind === 'compose' || kind === 'container';

/** The scheduler asks about every instance of a first deployment in every round. */
const servicesByPlan = new WeakMap<object, readonly Change[]>();

export function plannedServicesOf({ planned }: InstanceState): readonly Change[] {
  if (planned === null) return [];
  const services = servicesByPlan.get(planned) ?? planned.changes.filter(isSiteService);
  servicesByPlan.set(planned, services);
  return services;
}

/** Whether the instance has never been applied, and its plan touches no service that already exists. */
export const isFirstStart = (node: InstanceState): boolean =>
  node.applied === null &&
  node.formerly.length === 0 &&
  !node.gone &&
  node.planned?.outcome === 'changed' &&
  plannedServicesOf(node).every(({ action }) => action === 'create');

/** Whether the run has every instance of its site. Otherwise, a role may be running outside of it. */
export const coversSite = ({ created }: RunState): boolean =>
  created?.intent.is === 'converge' &&
  !(created.limit ?? created.resumes ?? created.tags?.[0] ?? created.skipTags?.[0]);

/**
 * Returns the uses whose decision has `key`, and whose hosts get their first deployment in this run. Nothing is running
 * there yet, so there is nothing that their order could protect.
 */
export function firstStarts(run: RunState, key: 'startsTogether' | 'startsWithout'): ReadonlySet<UseName> {
  const isOnNewHost = (member: InstanceState): boolean =>
    !member.formed &&
    plannedServicesOf(member).length > 0 &&
    run.instances.onHost(member.host).every((other) => other.job !== null || isFirstStart(other));
  const declaring = run.decided.filter(({ decided }) => decided[key] && coversSite(run));
  return new Set(declaring.map(({ use }) => use).filter((use) => run.instances.ofUse(use).every(isOnNewHost)));
}
