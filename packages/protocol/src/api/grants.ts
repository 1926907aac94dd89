import { z } from 'zod';
import { Expression } from './fleet.ts';
import { Access } from './route.ts';

/** An API method, or a wildcard such as `runs.*`. */
export const MethodPattern = z
  .string()
  .max(64)
  .regex(
    /^[a-z][A-Za-z]*(\.([a-z][A-Za-z]*|\*))?$/,
    'use an API method such as runs.start, or a pattern such as runs.*',
  );

/** A secret's name, in which `*` matches any text. */
const SecretPattern = z
  .string()
  .max(200)
  .regex(/^[A-Za-z0-9._/*-]+$/, 'use a secret name or a pattern such as staging/*');

/** A DNS name in which `*` matches any text, an IP address, or a CIDR range. */
const CertificatePattern = z
  .string()
  .max(253)
  .regex(/^[A-Za-z0-9._:/*-]+$/, 'use a name, an address, or a pattern such as *.staging.example.net or 10.1.0.0/16');

/** A permission granted to an operator. Grants are additive. */
export const Grant = z.strictObject({
  access: Access,
  /** Limits the grant to hosts that match this expression over `host` and `label`. Default: all hosts. */
  where: Expression.min(1).optional(),
  /** Limits the grant to these methods. Default: all that `access` allows. */
  verbs: z.array(MethodPattern).min(1).max(200).optional(),
  /** Plans need another operator's approval before they are applied. */
  approval: z.literal(true).optional(),
  /** The secrets that it covers. Default: all without `where`, none with it. */
  secrets: z.array(SecretPattern).max(200).optional(),
  /** Names that the service CA signs for its sites, besides its own hosts' names. Default: all without `where`, none with it. */
  certificates: z.array(CertificatePattern).max(200).optional(),
  /** May approve and refuse other operators' plans. Implied by `admin` without `approval`. */
  approve: z.literal(true).optional(),
  /** May read the contents of files on its hosts. Implied if the grant can run code there without approval. */
  readFiles: z.literal(true).optional(),
  /** Limits the grant to running these runbooks, and to following, confirming and cancelling their runs. */
  runbooks: z
    .array(z.string().regex(/^([\w.-]{1,63}\/)?[a-z][a-z0-9-]{0,62}$/, 'expected a runbook, as NAME or SITE/NAME'))
    .min(1)
    .max(200)
    .optional(),
});
export type Grant = z.infer<typeof Grant>;

export const Grants = z.array(Grant).min(1).max(64);

/** The rights of an operator whose site a run evaluates. They limit that code, also when another operator continues the run. */
export const RunScope = z.strictObject({
  operator: z.string(),
  /** Expressions for the hosts that the run may touch. All hosts if omitted. */
  within: z.array(Expression).optional(),
  grants: z.array(Grant),
});
export type RunScope = z.infer<typeof RunScope>;
