import { ControllerError } from '@rolecall/protocol/controller-error';

/** The characters that RFC 6749 allows in a scope. */
const SCOPE = /^[\x21\x23-\x5b\x5d-\x7e]+$/;

/** Parses `--oidc-scopes`. @throws ControllerError `usage` */
export function parseScopes(text: string): readonly string[] {
  const scopes = text.trim().split(/[\s,]+/);
  if (scopes.every((scope) => SCOPE.test(scope))) return scopes;
  throw new ControllerError('usage', `invalid --oidc-scopes "${text}". Use a list such as profile,email,groups.`);
}

/** Parses `--oidc-unverified-email`. @throws ControllerError `usage` */
export function allowsUnverifiedEmail(policy = 'refuse'): boolean {
  if (policy === 'allow' || policy === 'refuse') return policy === 'allow';
  throw new ControllerError('usage', `invalid --oidc-unverified-email "${policy}". Use allow or refuse.`);
}
