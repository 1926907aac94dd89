import { hash } from 'node:crypto';
import { type Json, type JsonObject, type RoleDocument, secretsIn, type UseDocument } from '@rolecall/protocol';
import { canonical } from '@rolecall/protocol/canonical';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { ROTATION_CHECKS_PARAM, ROTATIONS_PARAM } from '@rolecall/protocol/rotation';
import { rotations } from '../../store/records.ts';
import type { PlanDeps } from '../deps.ts';

function valuesAt(value: Json, [key, ...rest]: readonly string[]): readonly Json[] {
  if (key === undefined) return [value];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]) => (key === '*' || key === name ? valuesAt(inner, rest) : []));
}

/** Returns the secrets of which a use can accept two values, once for each parameter that holds one. */
export const rotatableSecrets = (role: RoleDocument | undefined, { params }: UseDocument): readonly string[] =>
  (role?.rotation?.secrets ?? [])
    .flatMap((path) => valuesAt(params, path.split('.')))
    .flatMap((value) => (typeof value === 'string' ? secretsIn(value) : []));

export const hashOfParams = ({ params }: UseDocument): string => hash('sha256', canonical(params), 'base64url');

/**
 * Returns the parameter that holds the phases of a role's rotating secrets. Every plan gets it, so that an
 * ordinary apply does not undo an unfinished rotation.
 * @throws ControllerError `rotating` if the use's parameters have changed, because a role may skip restarts meanwhile
 */
export async function rotationParams(
  { services: { database }, checksRotation }: PlanDeps,
  site: string,
  role: RoleDocument,
  use: UseDocument,
): Promise<JsonObject> {
  const phases: Record<string, string> = {};
  let checks: JsonObject = {};
  for (const name of rotatableSecrets(role, use)) {
    const rotation = await rotations.get(database, name);
    if (rotation !== undefined && name === checksRotation)
      checks = { [ROTATION_CHECKS_PARAM]: { [name]: rotation.phase } };
    if (rotation === undefined || !['accept', 'switch', 'revoke'].includes(rotation.phase)) continue;
    if (rotation.servers[`${site}/${use.use}`] !== hashOfParams(use)) {
      throw new ControllerError(
        'rotating',
        `the parameters of ${use.use} cannot change while ${name} is being rotated`,
        {
          at: use.source,
          hint: `finish that first: controller secrets rotate ${name}`,
        },
      );
    }
    phases[name] = rotation.phase;
  }
  return Object.keys(phases).length === 0 ? checks : { ...checks, [ROTATIONS_PARAM]: phases };
}
