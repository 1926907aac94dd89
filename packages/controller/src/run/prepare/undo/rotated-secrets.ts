import type { RunId, SecretVersion, Sha256 } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { rotatedSecretOf } from '@rolecall/protocol/rotation';
import type { Services } from '../../../contract/services.ts';
import { secretsOfCatalog } from '../../../plan/secrets/catalog-secrets.ts';
import { rotations } from '../../../store/records.ts';
import { stateOf } from '../../state/plan-run.ts';

const missingFrom = (others: readonly SecretVersion[], secrets: readonly SecretVersion[]): readonly SecretVersion[] =>
  secrets.filter(({ name, version }) => !others.some((other) => other.name === name && other.version === version));

/** Undoing a step of a rotation would restore a revoked password, or lock out clients. @throws ControllerError `not_undoable` */
export async function refuseUndoingRotation(services: Services, run: RunId): Promise<void> {
  const rotated = new Set<string>((await rotations.list(services.database)).map(({ name }) => name));
  if (rotated.size === 0) return;
  const { created, finished, instances } = await stateOf(services.database, run);
  // An automatic rollback is part of a failing run, so the rotation has not moved on.
  if (created?.mode !== 'apply' || finished === null) return;
  const secretsOf = async (catalog: Sha256 | null) => (catalog === null ? [] : secretsOfCatalog(services, catalog));
  for (const { applied, catalog, job } of instances.values()) {
    if (job !== null || catalog === null) continue;
    const [before, after] = [await secretsOf(applied), await secretsOf(catalog)];
    const changed = [...missingFrom(before, after), ...missingFrom(after, before)].find(
      ({ name }) => name !== rotatedSecretOf(name) || (created.repeats !== undefined && rotated.has(name)),
    );
    if (changed !== undefined)
      throw new ControllerError(
        'not_undoable',
        `cannot roll back run ${run}: it is part of a rotation of ${rotatedSecretOf(changed.name)}`,
        {
          hint: 'to undo other changes, restore the previous values in the site and apply it',
        },
      );
  }
}
