import { ControllerError } from '@rolecall/protocol/controller-error';

export type Claims = Readonly<Record<string, unknown>>;

/** A user who was authenticated by the provider. */
export interface Person {
  /** The name in runs and the audit chain. It always contains `@`, so it cannot collide with a token or host name. */
  readonly name: string;
  /** The provider's permanent identifier for the user. */
  readonly subject: string;
  readonly groups: readonly string[];
  /** The user's own key in the groups file, `email:ADDRESS`. Empty unless the provider has verified the address. */
  readonly emailKeys: readonly string[];
}

export interface ClaimOptions {
  readonly issuer: string;
  /** The claim that lists the user's groups. */
  readonly groupsClaim: string;
  /** The claim that holds the user's name. */
  readonly nameClaim: string;
  /** Accepts an address marked as unverified as the user's name. Such an address still never matches an `email:` key. */
  readonly allowUnverifiedEmail?: boolean | undefined;
}

const MAX_NAME_LENGTH = 200;
const EMAIL_KEY = /^email:.*@/;

export const isEmailKey = (key: string): boolean => EMAIL_KEY.test(key);

/** @throws ControllerError `no_name` if there is no usable name, or `no_group` if the provider omitted the groups */
export function personIn(claims: Claims, options: ClaimOptions): Person {
  return {
    name: nameIn(claims, options),
    subject: String(claims.sub),
    groups: groupsIn(claims, options),
    emailKeys: emailKeysIn(claims, options),
  };
}

function nameIn(claims: Claims, { issuer, nameClaim, allowUnverifiedEmail }: ClaimOptions): string {
  const value = claimAt(claims, nameClaim);
  const name = typeof value === 'string' ? value.replace(/[\p{C}\s]+/gu, ' ').trim() : '';
  const { host } = new URL(issuer);
  const hint = 'An admin can choose another claim with --oidc-name-claim';
  if (name === '') {
    throw new ControllerError('no_name', `${host} did not send the claim "${nameClaim}"`, {
      hint: `${hint}, or request its scope with --oidc-scopes.`,
    });
  }
  if (name.length > MAX_NAME_LENGTH) {
    throw new ControllerError('no_name', `the claim "${nameClaim}" exceeds ${MAX_NAME_LENGTH} characters`, { hint });
  }
  if (nameClaim === 'email' && isEmailVerified(claims) === false && allowUnverifiedEmail !== true) {
    throw new ControllerError('no_name', `${host} has not verified the email address ${name}`, {
      hint: `${hint}. If users cannot edit their address, --oidc-unverified-email allow is safe too.`,
    });
  }
  return name.includes('@') ? name : `${name}@${host}`;
}

function groupsIn(claims: Claims, { issuer, groupsClaim }: ClaimOptions): readonly string[] {
  const value = claimAt(claims, groupsClaim);
  if (value === undefined && hasGroupOverage(claims, groupsClaim)) {
    throw new ControllerError('no_group', `${new URL(issuer).host} omitted your groups because there are too many`, {
      hint: 'An admin can configure the provider to send only the groups that are assigned to this application, or use app roles with --oidc-groups-claim roles.',
    });
  }
  // A user who can create groups at the provider must not gain the rights of an `email:` key.
  return [value ?? []].flat().filter((group): group is string => typeof group === 'string' && !isEmailKey(group));
}

/** Entra ID replaces a list of more than 200 groups with a reference to its Graph API, or with `hasgroups`. */
const hasGroupOverage = (claims: Claims, groupsClaim: string): boolean =>
  claimAt(claims, `_claim_names.${groupsClaim}`) !== undefined ||
  (groupsClaim === 'groups' && claims.hasgroups === true);

function emailKeysIn(claims: Claims, { issuer }: ClaimOptions): readonly string[] {
  const { email, hd: workspaceDomain } = claims;
  if (typeof email !== 'string' || !email.includes('@') || isEmailVerified(claims) !== true) return [];
  // ASCII only: `toLowerCase` would map the Kelvin sign to "k", and so one address to another.
  const address = email.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
  // Google verifies an outside address only once, and the mailbox may have changed hands since.
  const isOutsideGoogle =
    new URL(issuer).host === 'accounts.google.com' && workspaceDomain === undefined && !address.endsWith('@gmail.com');
  return isOutsideGoogle ? [] : [`email:${address}`];
}

/** Returns undefined if the claim is missing. Some providers send it as a string. */
const isEmailVerified = ({ email_verified: verified }: Claims): boolean | undefined =>
  verified === undefined || verified === null ? undefined : verified === true || verified === 'true';

/** Looks up a claim by its name or by a dotted path such as `realm_access.roles`. */
export const claimAt = (claims: Claims, name: string): unknown =>
  Object.hasOwn(claims, name)
    ? claims[name]
    : name.split('.').reduce<unknown>((parent, key) => (parent as Claims | undefined)?.[key], claims);

/** Adds the claims from the UserInfo endpoint to the ID token claims, which take precedence. */
export function mergeClaims(idToken: Claims, userInfo: Claims): Claims {
  const merged = { ...userInfo, ...idToken };
  // `email_verified` is only valid for the address that came with it.
  const source = [idToken, userInfo].find(
    ({ email, email_verified: verified }) => email === merged.email && verified !== undefined,
  );
  return { ...merged, email_verified: source?.email_verified };
}
