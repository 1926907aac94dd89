import { mkdtemp, open, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { ControllerError } from '@rolecall/protocol/controller-error';
import type { DiagnosticText } from '@rolecall/protocol/diagnostic';
import { findDamage } from '../../store/disk/integrity.ts';
import { largeTmpdir } from './large-tmpdir.ts';
import type { BackupManifest } from './manifest.ts';
import { missingFilesWarning } from './missing-files.ts';
import { type CheckOrigin, discardPart, readBackup, type TakePart } from './read.ts';
import { writeAll } from './write-all.ts';

const REQUIRED_PARTS = ['store.db', 'secrets.key', 'ca/ca.key'];

/**
 * Verifies a backup's checksums and the integrity of its store. SQLite needs a file, so the store is extracted to a
 * temporary directory. Keys are never written to disk.
 * @throws ControllerError `damaged`, `other_format`
 */
export async function verifyBackup(
  name: string,
  source: AsyncIterable<Uint8Array>,
  checkOrigin?: CheckOrigin,
): Promise<BackupManifest & { readonly warning: DiagnosticText | undefined }> {
  const dir = await mkdtemp(join(await largeTmpdir(), 'rolecall-check-'));
  try {
    const path = join(dir, 'store.db');
    const take: TakePart = async (part, content) => {
      if (part.path !== 'store.db') return discardPart(part, content);
      await using file = await open(path, 'w', 0o600);
      await writeAll(file, path, content);
    };
    const manifest = await readBackup(name, source, take, checkOrigin);
    verifyContents(name, manifest, dir);
    return { ...manifest, warning: await missingFilesWarning(manifest, dir) };
  } finally {
    await rm(dir, { recursive: true, force: true });
  }
}

/**
 * Checks that a backup has the required files and that its store, extracted to `dir`, is intact. Checksums are not
 * enough, because the store may have been damaged before the backup was written.
 * @throws ControllerError `damaged`
 */
export function verifyContents(name: string, { parts }: BackupManifest, dir: string): void {
  const hint = 'Use an earlier backup. To test one, pass it to `controller data check`';
  const missing = REQUIRED_PARTS.find((required) => !parts.some(({ path }) => path === required));
  if (missing !== undefined) throw new ControllerError('damaged', `${name} does not contain ${missing}`, { hint });
  const damage = findDamage(join(dir, 'store.db'));
  if (damage !== undefined)
    throw new ControllerError('damaged', `${name} contains a damaged store: ${damage}`, { hint });
}
