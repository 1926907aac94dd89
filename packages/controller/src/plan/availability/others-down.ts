import type { Fault, HostName } from '@rolecall/protocol';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { listReasons, tooManyDown } from '../downtime-refusal.ts';
import { formsCluster } from '../graph/forms-cluster.ts';
import type { Cluster, DownMember } from './health-checker.ts';

/** Drops members that the site no longer lists: a lost host that was replaced must not block its cluster forever. */
export const stillListed = ({ use }: Pick<Cluster, 'use'>, down: readonly DownMember[]): readonly DownMember[] =>
  down.filter(({ instance }) => use.hosts.includes(partsOfInstance(instance).host));

/**
 * Returns why the member on `host` may not be stopped, or undefined if it may. A member that is already down can always
 * be stopped.
 */
export function whyNotStop(cluster: Cluster, down: readonly DownMember[], host: HostName): Fault | undefined {
  const { role, use } = cluster.use;
  const isOwn = ({ instance }: DownMember) => partsOfInstance(instance).host === host;
  if (!formsCluster({ role }) || down.some((member) => isOwn(member) && member.state !== 'unknown')) return undefined;
  const others = stillListed(cluster, down).filter((member) => !isOwn(member));
  const max = role.cluster.together ? 1 : role.cluster.maxUnavailable;
  return others.length < max ? undefined : tooManyDown(use, listReasons(others.map(({ reason }) => reason)), max);
}
