import { mkdtemp, open, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ControllerError } from '../error.ts';
import { findDamage } from '../store/integrity.ts';
import type { BackupManifest } from './manifest.ts';
import { look, readBackup } from './read.ts';
import { writeAll } from './write-all.ts';

const REQUIRED_PARTS = ['store.db', 'secrets.key', 'ca/ca.key'];

/**
 * Verifies the checksums of a backup and the integrity of its store. SQLite needs a file, so the store is copied to
 * the temporary folder. The keys are not written anywhere.
 * @throws ControllerError `damaged`, `other_format`
 */
export async function verifyBackup(name: string, source: AsyncIterable<Uint8Array>): Promise<BackupManifest> {
  const folder = await mkdtemp(join(tmpdir(), 'rolecall-check-'));
  try {
    const path = join(folder, 'store.db');
    const manifest = await readBackup(name, source, async (part, content) => {
      if (part.path !== 'store.db') return look(part, content);
      await using file = await open(path, 'w', 0o600);
      await writeAll(file, path, content);
    });
    verifyContents(name, manifest, folder);
    return manifest;
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/**
 * Checksums only show that a backup is unchanged since it was written. Its store, extracted to `folder`, may have been
 * damaged before that.
 * @throws ControllerError `damaged`
 */
export function verifyContents(name: string, { parts }: BackupManifest, folder: string): void {
  const hint = 'Use an earlier backup. To test one, run: controller data check FILE';
  const missing = REQUIRED_PARTS.find((required) => !parts.some(({ path }) => path === required));
  if (missing !== undefined) throw new ControllerError('damaged', `${name} does not contain ${missing}`, { hint });
  const damage = findDamage(join(folder, 'store.db'));
  if (damage !== undefined)
    throw new ControllerError('damaged', `${name} contains a damaged store: ${damage}`, { hint });
}
