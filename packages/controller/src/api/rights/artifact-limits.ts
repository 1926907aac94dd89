import type { ArtifactRow, InstanceId, Output, Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { partsOfInstance } from '@rolecall/protocol/id-parts';
import { filterAsync } from '../../async-arrays.ts';
import { uploadingHost } from '../../auth/operators/backups.ts';
import type { Limited } from '../../auth/operators/visibility.ts';
import { type Artifact, artifactOf, uploadOf } from '../../store/content/artifacts.ts';

/** The name under which `controller cp` stores a file on its way to hosts. */
const COPIED_FILE = 'cp';

function isForeignBackup(artifact: Pick<Artifact, 'operator'> | undefined, { reach }: Limited): boolean {
  const host = uploadingHost(artifact);
  return host !== undefined && !reach.has(host);
}

/** Backups belong to the host that created them, and copied files to their sender. Other files are visible to everyone. */
const isVisible = (artifact: Pick<Artifact, 'name' | 'operator'> | undefined, by: Limited): boolean =>
  artifact?.name === COPIED_FILE ? artifact.operator === by.operator : !isForeignBackup(artifact, by);

export const visibleArtifacts = (artifacts: readonly ArtifactRow[], by: Limited): ArtifactRow[] =>
  artifacts
    .filter((artifact) => isVisible(artifact, by))
    .map((artifact) => ({
      ...artifact,
      usedBy: artifact.usedBy.filter(({ instance }) => by.reach.has(partsOfInstance(instance as InstanceId).host)),
    }));

export const visibleArtifactList = async (
  list: Output<'artifacts.list'>,
  by: Limited,
): Promise<Output<'artifacts.list'>> => ({
  ...list,
  artifacts: visibleArtifacts(list.artifacts, by),
  uploads: await filterAsync(list.uploads, async ({ sha256 }) => isVisible(await uploadOf(by.database, sha256), by)),
});

/**
 * Re-adding a stored file renames it, and re-adding an upload in progress restarts it.
 * @throws ControllerError `not_allowed`
 */
export async function checkNotForeignBackup(sha256: Sha256, by: Limited): Promise<void> {
  if (!isForeignBackup((await artifactOf(by.database, sha256)) ?? (await uploadOf(by.database, sha256)), by)) return;
  throw new ControllerError('not_allowed', `${by.operator} may not change the backup of another operator's host`);
}
