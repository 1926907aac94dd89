import { ControllerError } from '@rolecall/protocol/controller-error';
import { rotatedSecretOf } from '@rolecall/protocol/rotation';
import type { Services } from '../../contract/services.ts';
import { rotations } from '../../store/records.ts';

/** Refuses a manual change of a secret that an external store or a rotation would overwrite. */
export async function refuseManagedSecret(
  { database, externalSecrets }: Pick<Services, 'database' | 'externalSecrets'>,
  name: string,
  change: 'set' | 'remove',
): Promise<void> {
  if (change === 'set' && externalSecrets?.has(name))
    throw new ControllerError('bad_secret', `the secret ${name} comes from an external store. Change it there.`);
  const rotation = await rotations.get(database, rotatedSecretOf(name));
  if (
    rotation === undefined ||
    rotation.phase === 'done' ||
    (rotation.phase === 'prepare' && rotation.error !== undefined)
  )
    return;
  throw new ControllerError('rotating', `the secret ${rotation.name} is being rotated.`, {
    hint: `finish that first: controller secrets rotate ${rotation.name}`,
  });
}
