import type { BackupPart } from '@rolecall/protocol/backups/record';
import { type Catalog, readCatalog } from './catalog.ts';
import type { Storage } from './storage.ts';

/** In a mounted directory, only root may list restic's files. */
function ignoreForbidden(error: Error): undefined {
  if ((error.cause as NodeJS.ErrnoException | undefined)?.code !== 'EACCES') throw error;
  return undefined;
}

async function findLost(storage: Storage, { parts }: Catalog): Promise<readonly BackupPart[]> {
  const complete = parts.filter(({ state }) => state === 'complete');
  const lost: BackupPart[] = [];
  for (const [store, own] of Map.groupBy(complete, (part) => part.store)) {
    const names = await storage.list(`${store}/snapshots`).catch(ignoreForbidden);
    lost.push(...own.filter(({ snapshot = '' }) => names?.every((name) => !name.startsWith(snapshot))));
  }
  return lost;
}

/** Reads the catalog for display. A part whose snapshot has disappeared counts as failed, and as damage. */
export async function readCheckedCatalog(storage: Storage): Promise<Catalog> {
  const first = await readCatalog(storage);
  if ((await findLost(storage, first)).length === 0) return first;
  // Retention may have deleted the backup in between.
  const catalog = await readCatalog(storage);
  const lost = await findLost(storage, catalog);
  const failure = { state: 'failed', error: 'its data is missing from the repository' } as const;
  return {
    parts: catalog.parts.map((part) => (lost.includes(part) ? { ...part, ...failure } : part)),
    unreadable: [...catalog.unreadable, ...lost.map(({ store, snapshot }) => `${store}/snapshots/${snapshot}`)],
  };
}
