import { z } from 'zod';
import { Grant, Grants } from './grants.ts';
import { Access, answers } from './route.ts';

/** An operator's name, as shown in runs and the audit log. */
export const OperatorName = z
  .string()
  .regex(
    /^[a-z][a-z0-9._-]{0,62}$/,
    'an operator name must be 1 to 63 lowercase letters, digits, ".", "_" or "-", and start with a letter',
  );

/** Methods for operator tokens. A token is only returned once, at creation. The controller stores just its hash. */
export const tokenRoutes = {
  /** Creates a token. Its value cannot be retrieved later. */
  'tokens.create': answers(
    'admin',
    z.strictObject({
      name: OperatorName,
      /** Shorthand for a single unrestricted grant. */
      access: Access.optional(),
      /** An alternative to `access`. */
      grants: Grants.optional(),
      /** `null` means that the token is valid until it is revoked. */
      ttlMs: z
        .int()
        .min(1_000)
        .max(3_660 * 86_400_000)
        .nullable(),
    }),
    z.strictObject({
      token: z.string(),
      expires: z.number().nullable(),
      /** The number of hosts that the grants currently cover. Omitted if they cover all hosts. */
      hosts: z.int().optional(),
    }),
  ),
  /** Replaces a token's grants, and ends its open calls. The token itself stays the same. */
  'tokens.update': answers('admin', z.strictObject({ name: OperatorName, grants: Grants }), z.strictObject({})),
  /** Lists the tokens, without their values. */
  'tokens.list': answers(
    'admin',
    z.strictObject({}),
    z.array(
      z.strictObject({
        name: z.string(),
        /** The highest access level among the grants. */
        access: Access,
        grants: z.array(Grant),
        created: z.number(),
        expires: z.number().nullable(),
        lastUsed: z.number().nullable(),
        revoked: z.number().nullable(),
      }),
    ),
  ),
  /** Revokes a token. */
  'tokens.revoke': answers('admin', z.strictObject({ name: OperatorName }), z.strictObject({ revoked: z.boolean() })),
} as const;
