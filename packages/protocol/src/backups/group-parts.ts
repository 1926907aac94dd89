import type { BackupPart } from './record.ts';

export const HEARTBEAT_MS = 30_000;
/** A running part that has been silent for this long was killed. */
const SILENT_MS = 10 * HEARTBEAT_MS;

/** A backup in a repository, as its parts describe it. */
export interface RepositoryBackup {
  readonly id: string;
  readonly state: BackupPart['state'];
  readonly started: number;
  /** The parts to restore if it is complete, and otherwise all of them. */
  readonly parts: readonly BackupPart[];
  /** The reason for its failure. */
  readonly error?: string;
}

export const isRunning = ({ state, updated }: BackupPart, now: number): boolean =>
  state === 'running' && Math.abs(now - updated) < SILENT_MS;

/** Members that disagree about who belongs to the cluster have not backed up all of it. */
function completeSet(parts: readonly BackupPart[]): readonly BackupPart[] | undefined {
  const complete = parts.filter(({ state }) => state === 'complete');
  const byMembers = Map.groupBy(complete, ({ members }) => members.toSorted().join());
  const size = Math.max(...parts.map(({ members }) => members.length));
  const hostsOf = (set: readonly BackupPart[]): readonly string[] => set.map(({ host }) => host).sort();
  return [...byMembers].find(([members, set]) => set.length === size && hostsOf(set).join() === members)?.[1];
}

function explainFailure(parts: readonly BackupPart[]): string {
  const failed = parts.find(({ state }) => state !== 'complete');
  if (failed !== undefined) return `${failed.host}: ${failed.error ?? 'it was interrupted'}`;
  const missing = new Set(parts.flatMap(({ members }) => members));
  for (const { host } of parts) missing.delete(host);
  return missing.size > 0 ? `it has no part from ${[...missing].join(', ')}` : 'the members changed during the backup';
}

function combine(id: string, parts: readonly BackupPart[], now: number): RepositoryBackup {
  const backup = { id, parts, started: Math.min(...parts.map(({ started }) => started)) };
  if (parts.some(({ state }) => state === 'deleting')) return { ...backup, state: 'deleting' };
  const complete = completeSet(parts);
  if (new Set(complete?.map(({ agreement }) => agreement)).size > 1)
    return { ...backup, state: 'failed', error: 'the members disagreed on the topology, schema or version' };
  if (complete !== undefined) return { ...backup, state: 'complete', parts: complete };
  const awaitsOthers = parts.every(({ state }) => state === 'complete') && now - backup.started < SILENT_MS;
  if (awaitsOthers || parts.some((part) => isRunning(part, now))) return { ...backup, state: 'running' };
  return { ...backup, state: 'failed', error: explainFailure(parts) };
}

/** Returns the backups that these parts belong to, oldest first. */
export const groupParts = (parts: readonly BackupPart[], now: number): readonly RepositoryBackup[] =>
  [...Map.groupBy(parts, ({ id }) => id)]
    .map(([id, own]) => combine(id, own, now))
    .sort((a, b) => a.started - b.started);
