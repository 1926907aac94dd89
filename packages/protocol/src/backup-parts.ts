import type { ArtifactRow } from './api/artifacts.ts';
import { ControllerError } from './controller-error.ts';

/** The artifact fields needed to identify a backup. */
type StoredBackup = Pick<ArtifactRow, 'sha256' | 'name' | 'version' | 'added' | 'incomplete'>;

/** A backup in the form that recipes receive it. */
export interface Backup {
  /** Checksum of the backup's main artifact. */
  readonly from: string;
  /**
   * The other artifacts of the same use and version, as `NAME=CHECKSUM`. Keyed `part-1`, `part-2` and so on, in name
   * order.
   */
  readonly parts: Readonly<Record<string, string>>;
}

/**
 * Finds a backup by name (the newest complete one), by name and version, or by checksum.
 * @throws ControllerError `no_backup`
 */
export function backupParts(artifacts: readonly StoredBackup[], use: string, reference: string): Backup {
  const named = artifacts.filter(
    (artifact) =>
      artifact.name === reference ||
      artifact.sha256 === reference ||
      `${artifact.name} ${artifact.version}` === reference,
  );
  const usable = named.filter(({ name, incomplete }) => name !== reference || incomplete !== true);
  const newest = usable.toSorted((a, b) => b.added - a.added)[0];
  if (newest === undefined && named.length > 0) {
    throw new ControllerError(
      'no_backup',
      `every backup named ${reference} is incomplete, because its run did not succeed`,
      {
        hint: 'to use one anyway, pass its checksum from: controller artifacts list',
      },
    );
  }
  if (newest === undefined) {
    throw new ControllerError('no_backup', `no backup or artifact named ${reference}`, {
      hint: 'to see what is stored, run: controller artifacts list',
    });
  }
  const { sha256: from, version } = newest;
  const parts = artifacts
    .filter((artifact) => version !== null && artifact.version === version && artifact.sha256 !== from)
    .filter(({ name }) => name.startsWith(`${use}.`))
    .map(({ name, sha256 }) => `${name}=${sha256}`)
    .sort();
  return { from, parts: Object.fromEntries(parts.map((part, index) => [`part-${index + 1}`, part])) };
}
