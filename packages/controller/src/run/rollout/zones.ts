import type { HostName } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { foldNames } from '@rolecall/protocol/fold-names';
import { viewHosts } from '../../query/select.ts';
import type { Database } from '../../store/core/database.ts';

/**
 * Returns each host's value for the label in `--by`, for commands that have no site.
 * @throws ControllerError `bad_rollout` if a host lacks the label
 */
export async function zonesOf(
  database: Database,
  hosts: readonly HostName[],
  by: string | undefined,
): Promise<ReadonlyMap<HostName, string>> {
  if (by === undefined) return new Map();
  const labelled = (await viewHosts(database, () => true, hosts)).filter(({ labels }) => Object.hasOwn(labels, by));
  const zones = new Map(labelled.map(({ host, labels }) => [host.name, labels[by] ?? '']));
  const missing = hosts.filter((host) => !zones.has(host));
  if (missing.length === 0) return zones;
  throw new ControllerError(
    'bad_rollout',
    `cannot roll out by the label "${by}": it is missing on ${foldNames(missing)}`,
  );
}
