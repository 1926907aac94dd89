import { z } from 'zod';
import { Grant, Grants } from './grants.ts';
import { Access, answers } from './route.ts';

/** How an operator is called, in runs and in the audit chain. */
export const OperatorName = z
  .string()
  .regex(
    /^[a-z][a-z0-9._-]{0,62}$/,
    'an operator is named with 1 to 63 of a-z, 0-9, ".", "_" and "-", starting with a letter',
  );

/** Tokens of operators. A token is answered once, when it is made; what is stored is its hash. */
export const tokenRoutes = {
  'tokens.create': answers(
    'admin',
    z.strictObject({
      name: OperatorName,
      /** One grant without limits. */
      access: Access.optional(),
      /** In place of `access`. */
      grants: Grants.optional(),
      /** `null`: until it is revoked. */
      ttlMs: z
        .int()
        .min(1_000)
        .max(3_660 * 86_400_000)
        .nullable(),
    }),
    z.strictObject({
      token: z.string(),
      expires: z.number().nullable(),
      /** So many hosts are within its grants now; left out where those are not limited to some. */
      hosts: z.int().optional(),
    }),
  ),
  /** Replaces a token's grants, and ends its open calls. The token itself stays the same. */
  'tokens.update': answers('admin', z.strictObject({ name: OperatorName, grants: Grants }), z.strictObject({})),
  'tokens.list': answers(
    'admin',
    z.strictObject({}),
    z.array(
      z.strictObject({
        name: z.string(),
        /** The highest of its grants. */
        access: Access,
        grants: z.array(Grant),
        created: z.number(),
        expires: z.number().nullable(),
        lastUsed: z.number().nullable(),
        revoked: z.number().nullable(),
      }),
    ),
  ),
  'tokens.revoke': answers('admin', z.strictObject({ name: OperatorName }), z.strictObject({ revoked: z.boolean() })),
} as const;
