/**
 * The phases of a secret's rotation, as roles see them.
 * - `accept`: servers accept both values, and clients use the old one.
 * - `switch`: servers accept both values, and clients use the new one.
 * - `revoke`: servers accept only the secret's current value.
 */
export type RotationPhase = 'accept' | 'switch' | 'revoke';

/** The reserved parameter in which a role receives the phase of each secret that is being rotated. */
export const ROTATIONS_PARAM = '$rotations';

/** Returns the name of the temporary secret that holds the old or new value during a rotation. */
export const companionOf = (name: string, value: 'old' | 'new'): string => `${name}.rotation-${value}`;

/** The inverse of `companionOf`. Other names are returned unchanged. */
export const rotatedSecretOf = (name: string): string => name.replace(/\.rotation-(old|new)$/, '');
