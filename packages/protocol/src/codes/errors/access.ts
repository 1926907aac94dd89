import type { CodeTable } from '../entry.ts';

/** Errors of sign-in, permissions, secrets and trust. */
export const ACCESS_ERRORS = {
  audit_broken: {
    meaning:
      "The audit log's chain of hashes is broken, so the store was modified directly or restored from an older copy.",
    hint: 'compare it with a backup, and find out who had access to the store',
  },
  authority_ended: {
    meaning: 'The CA for service certificates has expired.',
    hint: 'start a rotation with: controller authority prepare',
  },
  backup_key: {
    meaning: 'Backups depend on this secret, and may be unusable without it.',
    hint: 'keep a copy of the secret, then repeat the command with --force',
  },
  bad_groups: {
    meaning: 'The file that maps groups to permissions is invalid.',
    hint: 'correct the file',
    manual: 'how-to/controller/operators#sign-in-through-openid',
  },
  bad_secret: {
    meaning: "The secret's value cannot be stored, or the secret comes from an external store.",
    hint: 'provide valid text within the size limit; change an external secret in its own store',
  },
  cannot_rotate: {
    meaning: 'The secret cannot be rotated in its current state or with the roles that use it.',
    hint: 'see rotations in progress with: controller secrets rotations',
  },
  expired_token: {
    meaning: 'The token has expired.',
    hint: 'get a new token',
  },
  no_group: {
    meaning: 'The person is in no group with access, or the provider did not send their groups.',
    hint: "ask an admin to check your groups and the controller's group permissions",
    manual: 'how-to/controller/operators#sign-in-through-openid',
  },
  no_name: {
    meaning: 'The sign-in provider did not send a usable name.',
    hint: 'ask an admin to check --oidc-name-claim and --oidc-scopes',
  },
  no_operator: {
    meaning: 'The request has no valid token, session or signature.',
    hint: 'sign in again, or check the token or webhook secret',
  },
  no_pack: {
    meaning: 'The controller has no pack with that ID.',
    hint: 'list packs with: controller packs',
  },
  no_token: {
    meaning: 'No token was given, or a CI job could not get one.',
    hint: "specify a token file with --token-file, or check the job's OpenID Connect settings",
    manual: 'how-to/controller/operators#use-the-controller-from-another-machine',
  },
  not_allowed: {
    meaning: 'The operator or host may not make this request.',
    hint: 'use a login that may do this, or ask an admin',
    manual: 'how-to/controller/operators#limit-access',
  },
  out_of_scope: {
    meaning: "The site or recipe would act on a host outside the operator's access.",
    hint: 'leave that host out, or ask an operator who has access to it',
    manual: 'how-to/controller/operators#limit-access',
  },
  pack_not_admitted: {
    meaning: 'The site uses a custom kind whose code no admin has trusted.',
    hint: 'have an admin review and trust it; see: controller packs',
    manual: 'how-to/roles/custom-kinds#trust-it',
  },
  revoked_token: {
    meaning: 'The token was revoked.',
    hint: 'get a new token',
  },
  rotating: {
    meaning: 'A rotation of the secret is in progress.',
    hint: 'finish the rotation first; see: controller secrets rotations',
  },
  secret_store: {
    meaning: 'A secret could not be read from its external store.',
    hint: "check the store in the controller's --integrations file",
    manual: 'how-to/sites/secret-stores',
  },
  sign_in_failed: {
    meaning: 'Signing in through the OpenID provider failed.',
    hint: "try again, or ask an admin to check the controller's OpenID settings",
    manual: 'how-to/controller/operators#sign-in-through-openid',
  },
  signed_out: {
    meaning: 'The browser is not signed in.',
    hint: 'sign in again',
  },
  too_many: {
    meaning: 'The limit of trusted packs has been reached.',
    hint: 'revoke packs that you no longer use; see: controller packs',
  },
  too_many_attempts: {
    meaning: 'Too many invalid tokens came from this address.',
    hint: 'check the token, and wait before you try again',
  },
  unknown_secret: {
    meaning: 'The secret, or this version of it, is not stored.',
    hint: 'set the secret, and plan again',
    manual: 'how-to/sites/secrets',
  },
  unknown_token: {
    meaning: 'The controller does not recognise the token.',
    hint: 'check that it is complete and meant for this controller, or get a new one',
  },
  untrusted: {
    meaning: 'The controller presented a certificate that this machine does not trust.',
    hint: "specify the controller's CA certificate with --ca",
    manual: 'how-to/controller/operators#use-the-controller-from-another-machine',
  },
  used_token: {
    meaning: 'The token has no uses left.',
    hint: 'get a new token',
  },
  write_only: {
    meaning:
      'The value cannot be read back: secrets on this controller are write-only, or the kernel setting only triggers an action.',
    hint: 'replace a secret instead of reading it; write such a kernel setting with a command',
    manual: 'how-to/sites/secrets',
  },
  wrong_fingerprint: {
    meaning: "The controller's certificate does not have the expected fingerprint, so the token was not sent.",
    hint: 'check the address, and whether a proxy intercepts TLS',
  },
  wrong_step: {
    meaning: 'This is not the next step in the rotation of the service CA.',
    hint: 'check its status with: controller authority',
  },
} as const satisfies CodeTable;
