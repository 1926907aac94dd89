import type { SecretName } from '@rolecall/protocol';
import {
  companionOf,
  ROTATION_CHECKS_PARAM,
  ROTATIONS_PARAM,
  type RotationCheck,
  type RotationPhase,
} from '@rolecall/protocol/rotation';
import { Secret } from './secret.ts';

/** Declares that a role's server can accept two values of a secret while `controller secrets rotate` replaces it. */
export interface RotationInput {
  /**
   * The parameters that hold such secrets. `*` matches any key or index.
   * @example ['password', 'users.*.password']
   */
  readonly secrets: readonly string[];
  /** The cluster output with the user names, if they change during a rotation. Every client must use it. */
  readonly loginOutput?: string;
}

/** The state of a secret that is being rotated. */
export interface SecretRotation {
  /** Clients use the old value in `accept`, and the new one in `switch` and `revoke`. */
  readonly phase: RotationPhase;
  /** The value to accept besides the secret itself. Undefined in the phase `revoke`. */
  readonly alsoAccept: Secret | undefined;
}

/**
 * Returns the state of a secret's rotation, or undefined if there is none. The role must list the secret in `rotation`.
 *
 * @example
 *   const accepted = [params.token, rotationOf(params, params.token)?.alsoAccept ?? []].flat();
 */
export function rotationOf(params: object, { name }: Secret): SecretRotation | undefined {
  const phases = (params as { [ROTATIONS_PARAM]?: Record<string, RotationPhase> })[ROTATIONS_PARAM] ?? {};
  const phase = Object.hasOwn(phases, name) ? phases[name] : undefined;
  if (phase === undefined) return undefined;
  const other = new Secret(companionOf(name, phase === 'accept' ? 'new' : 'old') as SecretName);
  return { phase, alsoAccept: phase === 'revoke' ? undefined : other };
}

/** The accounts of one user, on a server that has only one password for each account. */
export interface RotatingLogin {
  /** The name with which clients log in now. */
  readonly login: string;
  /** The password of the user's own account. */
  readonly password: Secret;
  /** An account with the same rights, which exists only during a rotation. */
  readonly temporary?: { readonly name: string; readonly password: Secret };
  /**
   * A condition on an account. The role should `assert` it in this plan, before the rotation continues.
   * - `available`: the rotation is about to create it, so it must not be in use.
   * - `idle`: the rotation is about to revoke it, so it must have no sessions.
   */
  readonly check?: { readonly account: string; readonly is: 'available' | 'idle' } | undefined;
}

const temporaryNameOf = (user: string): string => `${user}_rotating`;

function checkOf(params: object, user: string, { name }: Secret): RotatingLogin['check'] {
  const checks = (params as { [ROTATION_CHECKS_PARAM]?: Record<string, RotationCheck> })[ROTATION_CHECKS_PARAM] ?? {};
  if (!Object.hasOwn(checks, name)) return undefined;
  const phase = checks[name];
  return { account: phase === 'switch' ? user : temporaryNameOf(user), is: phase === 'prepare' ? 'available' : 'idle' };
}

/**
 * Rotates a password by moving clients to a temporary account and back. Publish `login` in the role's `loginOutput`.
 *
 * @example
 *   const { login, password, temporary } = rotatingLogin(params, 'shop', params.password);
 */
export function rotatingLogin(params: object, user: string, secret: Secret): RotatingLogin {
  const rotation = rotationOf(params, secret);
  const check = checkOf(params, user, secret);
  if (rotation === undefined) return { login: user, password: secret, check };
  const name = temporaryNameOf(user);
  const other = rotation.alsoAccept ?? secret;
  return rotation.phase === 'switch'
    ? { login: name, password: other, temporary: { name, password: secret }, check }
    : { login: user, password: secret, temporary: { name, password: other }, check };
}
