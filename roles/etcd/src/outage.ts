import { type Answers, refuse, valuesByHost } from '@rolecall/roles';
import { DATA } from './paths.ts';

/** Observations that are available even if the member does not respond. */
export interface Local {
  /** Whether the host has a raft log. */
  readonly data: Answers<boolean>;
  /** The active state of etcd.service. */
  readonly unit: Answers<string>;
  /** Absent if the host has no etcd.yaml. */
  readonly origin?: Answers<unknown>;
}

const hostsWhere = <T>(answers: Answers<T> | undefined, holds: (value: T) => boolean): readonly string[] =>
  valuesByHost(answers)
    .flatMap(([host, value]) => (holds(value) ? [host] : []))
    .sort();

/** Returns the hosts that have data, but no configuration. */
export const reinstalledHosts = ({ data, origin }: Local): readonly string[] =>
  hostsWhere(data, (hasData) => hasData).filter((name) => origin?.[name]?.is === 'absent');

/**
 * Returns true if quorum is lost in a way that a corrected site can repair: enough members have their data and keep
 * trying to start, or were reinstalled. Stopped members count only in a single-member cluster.
 * @throws RoleError `no_majority` if quorum is lost in any other way
 */
export function needsRepair(answered: readonly string[], voters: readonly string[], local: Local): boolean {
  const silent = voters.filter((name) => !answered.includes(name)).sort();
  if (silent.length * 2 < voters.length) return false;
  const withData = hostsWhere(local.data, (hasData) => hasData);
  const starting = hostsWhere(local.unit, (state) =>
    voters.length === 1 ? state !== 'active' : state === 'activating' || state === 'failed',
  );
  const willStart = (name: string): boolean => starting.includes(name) || reinstalledHosts(local).includes(name);
  const beyondRepair = silent.filter((name) => !withData.includes(name) || !willStart(name));
  if (beyondRepair.length * 2 < voters.length) return true;
  const blank = hostsWhere(local.data, (hasData) => !hasData).filter((name) => silent.includes(name));
  const remedy =
    blank.length === 0 ? 'Start them together.' : `${DATA} has no data on ${blank.join(', ')}: mount the disk again.`;
  return refuse(
    `etcd has lost its quorum: ${silent.length} of ${voters.length} members are not responding (${silent.join(', ')}). Nothing was changed. ${remedy} If their data is lost, stop etcd and move ${DATA}/member away on every host, then run controller restore USE`,
    'no_majority',
  );
}

/** A cluster that is not on record may still exist. A new one would take over its stopped members, without their data. */
export function refuseSecondCluster(founder: string, { data }: Local): void {
  const others = hostsWhere(data, (hasData) => hasData).filter((name) => name !== founder);
  if (others.length === 0) return;
  refuse(
    `no etcd member is responding, but ${DATA} has data on ${others.join(', ')}. To keep it, start etcd on all members together. To create or restore a cluster, move ${DATA}/member away on every host`,
    'no_majority',
  );
}
