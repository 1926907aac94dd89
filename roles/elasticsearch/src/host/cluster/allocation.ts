import { diagnostic } from '@rolecall/roles/program';
import { anything, field, integer, mapOrEmpty, optional } from '../api/decode.ts';
import { orUnknown } from '../api/errors.ts';
import type { Session } from '../session.ts';
import { type Changes, type ClusterSettings, changeSettings, readSettings } from './cluster-settings.ts';
import { waitUntilHealthy } from './health.ts';

export const ALLOCATION = 'cluster.routing.allocation.enable';
export const HELD_UNTIL = 'cluster.metadata.rolecall_held_until';
export const HELD_BY = 'cluster.metadata.rolecall_held_by';

const unixTime = ({ clock }: Session): number => Math.floor(clock.date().getTime() / 1000);

export const isPaused = (settings: ClusterSettings): boolean => settings.get(ALLOCATION) === 'primaries';

/** Replicas cannot recover after a restart while allocation is off, so the role cannot leave it off. */
async function changeAllocation(session: Session, changes: Changes): Promise<void> {
  const previous = (await orUnknown(readSettings(session.client)))?.get(ALLOCATION);
  if (/^(none|new_primaries)$/i.test(`${previous}`))
    session.warn(diagnostic('server_setting_removed', `removing the persistent setting ${ALLOCATION}=${previous}`));
  await changeSettings(session, changes);
}

/** Pauses replica allocation, and records which node paused it and when another node may resume it. */
export const pauseAllocation = (session: Session): Promise<void> =>
  changeAllocation(session, {
    [ALLOCATION]: 'primaries',
    [HELD_UNTIL]: `${unixTime(session) + Math.ceil(session.settings.absenceMs / 1000)}`,
    [HELD_BY]: session.settings.name,
  });

/** The upgrade guide of Elasticsearch 6.0 left a transient "all" behind, which outranks the pause. */
export async function warnIfOverridden({ client, warn }: Session): Promise<void> {
  const path = '/_cluster/settings?flat_settings=true&filter_path=transient&master_timeout=3s';
  const value = (await orUnknown(client.get(path, field('transient', mapOrEmpty(anything)))))?.get(ALLOCATION);
  if (value === undefined) return;
  warn(
    diagnostic(
      'setting_not_in_effect',
      `the transient setting ${ALLOCATION}=${value} keeps the role from pausing and resuming allocation`,
      'set it to null',
    ),
  );
}

export const resumeAllocation = (session: Session): Promise<void> =>
  changeAllocation(session, { [ALLOCATION]: null, [HELD_UNTIL]: null, [HELD_BY]: null });

/** A pause that is left from an earlier change would keep the cluster from becoming healthy. */
export async function resumeAndWait(session: Session, nodes: number): Promise<void> {
  const settings = await orUnknown(readSettings(session.client));
  if (settings !== undefined && isPaused(settings)) await resumeAllocation(session);
  await waitUntilHealthy(session, nodes);
}

/** Every node's timer runs this, so a node that cannot read the settings leaves it to the others. */
export async function resumeIfOverdue(session: Session): Promise<void> {
  const settings = await orUnknown(readSettings(session.client));
  const deadline = optional(integer)(settings?.get(HELD_UNTIL), HELD_UNTIL);
  if (deadline === undefined || unixTime(session) < deadline) return;
  session.print('a stopped node has not returned in time, so the cluster now replaces its copies');
  await resumeAllocation(session);
}
