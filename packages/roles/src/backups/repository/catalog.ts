import { type BackupPart, isBackupPart } from '@rolecall/protocol/backups/record';
import type { Storage } from './storage.ts';

const CONCURRENT_READS = 16;

type PartName = Pick<BackupPart, 'id' | 'host'>;
export const partPath = ({ id, host }: PartName): string => `catalog/${id}.${host}.json`;
export const manifestPath = ({ id, host }: PartName): string => `manifests/${id}.${host}`;
export const drillPath = (id: string): string => `drills/${id}.json`;

export interface Catalog {
  readonly parts: readonly BackupPart[];
  /** The paths of entries that are damaged, or from a newer release. */
  readonly unreadable: readonly string[];
}

export function jsonOrUndefined(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

export async function readCatalog(storage: Storage): Promise<Catalog> {
  const paths = (await storage.list('catalog')).map((name) => `catalog/${name}`).sort();
  const parts: BackupPart[] = [];
  const unreadable: string[] = [];
  for (let start = 0; start < paths.length; start += CONCURRENT_READS) {
    const batch = paths.slice(start, start + CONCURRENT_READS);
    const read = async (path: string) => ({
      path,
      text: /^catalog\/\w[\w.-]*$/.test(path) ? await storage.read(path) : '',
    });
    for (const { path, text } of await Promise.all(batch.map(read))) {
      // Retention has deleted it since it was listed.
      if (text === undefined) continue;
      const part = jsonOrUndefined(text);
      if (isBackupPart(part) && partPath(part) === path) parts.push(part);
      else unreadable.push(path);
    }
  }
  return { parts, unreadable };
}

export const writePart = (storage: Storage, part: BackupPart): Promise<void> =>
  storage.write(partPath(part), `${JSON.stringify(part)}\n`);
