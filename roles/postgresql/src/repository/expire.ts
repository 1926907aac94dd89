import { manifestPath, readCatalog, type Storage } from '@rolecall/roles/backup-repository';
import { ProgramError } from '@rolecall/roles/program';
import { type Context, openCluster } from './access.ts';
import { planExpiry } from './chain.ts';
import { listBackups, pgBackRest } from './pgbackrest.ts';

/** For a label that does not exist, pgBackRest expires nothing but WAL and the remains of failed backups. */
const NO_BACKUP = '19700101-000000F';

/** The catalog has already marked the expired backups, so the complete ones are those to keep. */
async function keptLabels(storage: Storage): Promise<readonly string[]> {
  const damaged = (path: string) => new ProgramError(`${storage.location}/${path} is damaged, so no backup is deleted`);
  const { parts, unreadable } = await readCatalog(storage);
  if (unreadable[0] !== undefined) throw damaged(unreadable[0]);
  const labels: string[] = [];
  for (const path of parts.filter(({ state }) => state === 'complete').map(manifestPath)) {
    const label = /^note label (\S+)$/m.exec((await storage.read(path)) ?? '')?.[1];
    if (label === undefined) throw damaged(path);
    labels.push(label);
  }
  return labels;
}

/** Deletes the backups and WAL that the catalog no longer needs, including any that earlier calls had to leave. */
export async function expire(context: Context): Promise<void> {
  const kept = await keptLabels(await openCluster(context));
  if (kept.length === 0) return;
  const { expired, withWal } = planExpiry(await listBackups(context), kept, context.settings.keep);
  for (const label of expired) await pgBackRest(context, `--set=${label}`, 'expire');
  const retention = ['--repo1-retention-archive-type=incr', `--repo1-retention-archive=${withWal}`];
  await pgBackRest(context, `--set=${NO_BACKUP}`, ...retention, 'expire');
}
