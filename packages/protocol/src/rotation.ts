/**
 * The phases of a secret's rotation, as roles see them.
 * - `accept`: servers accept both values, and clients use the old one.
 * - `switch`: servers accept both values, and clients use the new one.
 * - `revoke`: servers accept only the secret's current value.
 */
export type RotationPhase = 'accept' | 'switch' | 'revoke';

/** The reserved parameter in which a role receives the phase of each secret that is being rotated. */
export const ROTATIONS_PARAM = '$rotations';

/**
 * The points at which a rotation lets its servers object: before it starts, and at the end of `switch` and of `revoke`.
 */
export type RotationCheck = 'prepare' | 'switch' | 'revoke';

/** The reserved parameter that holds the check for a secret. It is set only in a plan that is never applied. */
export const ROTATION_CHECKS_PARAM = '$rotationChecks';

/** Returns the name of the temporary secret that holds the old or new value during a rotation. */
export const companionOf = (name: string, value: 'old' | 'new'): string => `${name}.rotation-${value}`;

/** The inverse of `companionOf`. Other names are returned unchanged. */
export const rotatedSecretOf = (name: string): string => name.replace(/\.rotation-(old|new)$/, '');
