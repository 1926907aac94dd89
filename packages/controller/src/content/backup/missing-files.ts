import { join } from 'node:path';
import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { REQUIRED_KEYS } from '../../auth/secrets/shared-keys.ts';
import { messageOf } from '../../fault.ts';
import { operatorArtifactSizes } from '../../store/content/artifacts.ts';
import { requiredFiles } from '../../store/content/blobs.ts';
import { openSqlite } from '../../store/sqlite/engine.ts';
import type { BackupManifest } from './manifest.ts';

const MAX_LISTED = 10;

async function requiredBlobs(dir: string, withoutArtifacts: boolean): Promise<readonly string[]> {
  const database = await openSqlite(join(dir, 'store.db'));
  try {
    const excluded = withoutArtifacts ? await operatorArtifactSizes(database) : undefined;
    return (await requiredFiles(database)).filter((hash) => !excluded?.has(hash)).map((hash) => `blobs/${hash}`);
  } finally {
    await database.close();
  }
}

/** Returns a warning if a backup lacks files that its store, extracted to `dir`, needs. `--allow-incomplete` permits that. */
export async function missingFilesWarning(
  { parts, left }: BackupManifest,
  dir: string,
): Promise<DiagnosticText | undefined> {
  const present = new Set(parts.map(({ path }) => path));
  try {
    const missing = [...REQUIRED_KEYS, ...(await requiredBlobs(dir, left > 0))].filter((path) => !present.has(path));
    if (missing.length === 0) return undefined;
    const more = missing.length > MAX_LISTED ? ` and ${missing.length - MAX_LISTED} more` : '';
    return diagnostic(
      'backup_lacks_files',
      `the backup is incomplete: it lacks ${missing.slice(0, MAX_LISTED).join(', ')}${more}`,
    );
  } catch (error) {
    // The store of a later release can be intact, although this release cannot open it.
    return diagnostic('check_skipped', `the backup could not be checked for missing files: ${messageOf(error)}`);
  }
}
