import type { BackupRow } from '@rolecall/protocol/api/backups';
import { groupParts, isRunning, type RepositoryBackup } from '@rolecall/protocol/backups/group-parts';
import { isScheduledBackup } from '@rolecall/protocol/backups/record';
import type { Listing } from './records.ts';

export type Row = Omit<BackupRow, 'site' | 'use'>;

export const EMPTY_ROW = {
  scheduled: false,
  members: [],
  bytes: null,
  sentBytes: null,
  drilled: null,
  held: null,
  error: null,
};

export const dateText = (time: number): string => `${new Date(time).toISOString().slice(0, 19).replace('T', ' ')} UTC`;

function backupsIn({ parts, listed, checked, error }: Listing): readonly RepositoryBackup[] {
  if (listed === null) return [];
  if (listed.by === 'controller' || error !== undefined) return groupParts(parts, listed.at);
  // A report does not follow the heartbeats, so silence proves nothing. A backup that never ends becomes late.
  return groupParts(
    parts.map((part) => (isRunning(part, listed.at) ? { ...part, updated: checked } : part)),
    checked,
  );
}

/** Returns the backups in a repository, and the attempts that never reached it. */
export function repositoryRows(listing: Listing): readonly Row[] {
  const rowOf = ({ id, state, started, parts, error }: RepositoryBackup): Row => {
    const total = (field: 'bytes' | 'sentBytes'): number | null =>
      state === 'complete' && parts.every((part) => part[field] !== undefined)
        ? parts.reduce((sum, part) => sum + (part[field] ?? 0), 0)
        : null;
    return {
      ...{ id, state, storage: 'repository', started, scheduled: isScheduledBackup(id) },
      members: parts.map(({ host }) => host).sort(),
      bytes: total('bytes'),
      sentBytes: total('sentBytes'),
      drilled: listing.drills[id] ?? null,
      held: parts.find(({ held }) => held !== undefined)?.held ?? null,
      error: error ?? null,
    };
  };
  const backups = new Map(backupsIn(listing).map((backup) => [backup.id, backup]));
  for (const { id, host, at, message } of listing.failures) {
    const backup = backups.get(id) ?? { id, state: 'failed', started: at, parts: [] };
    // Another member may have taken over, or this one may be trying again.
    const isOvertaken =
      backup.state === 'running' &&
      backup.parts.some((part) => !part.members.includes(host) || (part.host === host && part.started > at));
    if (backup.state !== 'complete' && backup.state !== 'deleting' && !isOvertaken)
      backups.set(id, { ...backup, state: 'failed', error: `${host}: ${message}` });
  }
  return [...backups.values()].map(rowOf);
}
