import { groupParts, isRunning } from '@rolecall/protocol/backups/group-parts';
import { type BackupPart, isScheduledBackup } from '@rolecall/protocol/backups/record';
import { messageOf, ProgramError } from '../../program/errors.ts';
import { checkExit } from '../../program/run.ts';
import { partPath, readCatalog, writePart } from '../repository/catalog.ts';
import { nowOf, type Session } from './session.ts';

/** The exit code with which a role's `when` leaves the backup to another member. */
const NOT_THIS_MEMBER = 10;
const STAGGER_MS = 5_000;

function newPart(session: Session, id: string): BackupPart {
  const { host, members, source } = session.settings;
  const now = nowOf(session);
  // Members with their own data have their own restic repositories, so that none waits for another's lock.
  const share = source.from === 'one' ? { members: [host], store: 'restic' } : { members, store: `restic-${host}` };
  return { format: 1, id, host, ...share, state: 'running', started: now, updated: now };
}

async function isEligible({ settings: { source, host }, run }: Session, id: string): Promise<boolean> {
  if (source.when === undefined) return true;
  const completed = await run(source.when, { check: false });
  if (completed.exitCode !== NOT_THIS_MEMBER) return checkExit(source.when, completed, {}).exitCode === 0;
  if (isScheduledBackup(id)) return false;
  throw new ProgramError(`${host} may not take a backup now: ${completed.stderr.trim() || 'try again'}`);
}

/** The caller has this host's lock, so none of its earlier backups is still running. */
async function closeInterrupted({ storage, settings }: Session, parts: readonly BackupPart[]): Promise<void> {
  for (const part of parts.filter(({ host, state }) => host === settings.host && state === 'running'))
    await writePart(storage, { ...part, state: 'failed', error: 'it was interrupted' });
}

/** Each member writes its claim before it looks for others, so that two can never both miss the other's. */
async function tryClaim(session: Session, id: string): Promise<BackupPart | 'taken' | false> {
  const { storage, settings } = session;
  const isOwn = ({ host }: BackupPart): boolean => host === settings.host;
  const isTaken = (parts: readonly BackupPart[]): boolean =>
    parts.some((part) => part.id === id && isOwn(part) && part.state === 'complete') ||
    groupParts(parts, nowOf(session)).some((backup) => backup.id === id && backup.state === 'complete');
  const isBusy = (parts: readonly BackupPart[]): boolean =>
    settings.source.from === 'one' && parts.some((part) => !isOwn(part) && isRunning(part, nowOf(session)));
  const { parts } = await readCatalog(storage);
  await closeInterrupted(session, parts);
  if (isTaken(parts)) return 'taken';
  if (isBusy(parts)) return false;
  // The cluster may have changed during the wait.
  if (!(await isEligible(session, id))) return 'taken';
  const part = newPart(session, id);
  await writePart(storage, part);
  if (settings.source.from !== 'one') return part;
  const { parts: since } = await readCatalog(storage);
  if (!isBusy(since) && !isTaken(since)) return part;
  await storage.remove(partPath(part));
  return false;
}

/** Lists this host's part of a backup as running. Returns undefined if the host has nothing to do. */
export async function claim(session: Session, id: string): Promise<BackupPart | undefined> {
  const { host, members, source } = session.settings;
  const delayMs = source.from === 'one' ? members.indexOf(host) * STAGGER_MS : 0;
  if (isScheduledBackup(id) && source.when === undefined) await session.clock.sleep(delayMs);
  const options = { timeout: '24d', interval: STAGGER_MS + delayMs, maxInterval: 60_000 + delayMs } as const;
  // `until` would wait as long for a repository that is down.
  const attempt = () =>
    tryClaim(session, id).catch((cause: unknown) => {
      throw new ProgramError(messageOf(cause), { cause });
    });
  const claimed = await session.until("another member's backup has ended", attempt, options);
  return claimed === 'taken' ? undefined : claimed;
}
