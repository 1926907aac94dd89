import { z } from 'zod';
import { Facts } from './facts.ts';
import { HostName, InstanceId } from './ids.ts';
import { SiteMode, Transport } from './needs.ts';
import { SecretName } from './secret.ts';

const text = z.string().max(2048);
const unknown = z.strictObject({ unknown: text });
const port = z.int().min(1).max(65_535);

/** A port that is in use on a host. */
export const Taken = z.strictObject({
  transport: Transport,
  port,
  /** The systemd unit that owns the port, or null if it can't be determined. */
  unit: z.string().max(255).nullable(),
});
export type Taken = z.infer<typeof Taken>;

/** Measurements for one host. Values that weren't measured are omitted, and failed measurements carry a reason. */
export const MeasuredHost = z.strictObject({
  enrolled: z.boolean(),
  linked: z.boolean(),
  /** The address from which the controller first saw the host. */
  address: z.string().max(255).nullable(),
  /** The labels given at enrollment. */
  labels: z.record(z.string().max(63), z.string().max(255)),
  facts: Facts.partial().nullable(),
  /** The clock's offset from the controller's, and the margin of error, in milliseconds. */
  clock: z.union([z.strictObject({ aheadMs: z.number(), withinMs: z.number() }), unknown]).optional(),
  taken: z.union([z.array(Taken).max(4_096), unknown]).optional(),
  /** The version of each package that a role constrains: the installed version, else apt's candidate, else null. */
  packages: z.record(z.string().max(255), z.union([z.string().max(255), z.null(), unknown])).optional(),
  /** The resolved addresses of each requested name. Empty if the name doesn't exist. */
  names: z.record(z.string().max(253), z.union([z.array(z.string().max(64)).max(64), unknown])).optional(),
});
export type MeasuredHost = z.infer<typeof MeasuredHost>;

/** The result of a connectivity test from one host to a port on another. */
export const Reached = z.strictObject({
  from: HostName,
  to: HostName,
  transport: Transport,
  port,
  /** `refused`: nothing is listening. `silent`: there was no response. `unknown`: the test couldn't run. */
  is: z.enum(['open', 'refused', 'silent', 'unknown']),
  why: text,
});
export type Reached = z.infer<typeof Reached>;

/** A secret's properties, without its value. */
export const MeasuredSecret = z.strictObject({
  /** The length in characters, or null if the secret isn't set. */
  length: z.int().min(0).nullable(),
  /** True if the value is a well-known sample, or one that the site lists. */
  sample: z.boolean(),
  /** Describes where the site contains the same value in plain text, if it does. */
  inClear: text.optional(),
});
export type MeasuredSecret = z.infer<typeof MeasuredSecret>;

export const MeasuredCertificate = z.union([
  z.strictObject({
    names: z.array(z.string().max(253)).max(1_024),
    /** The expiry time in milliseconds since the epoch. */
    end: z.number(),
    /** True if the key matches the certificate. */
    keyFits: z.boolean(),
    /** True if each certificate is signed by the next. */
    chained: z.boolean(),
  }),
  unknown,
]);
export type MeasuredCertificate = z.infer<typeof MeasuredCertificate>;

/**
 * Preflight's input apart from the site. It is either measured on a fleet, or written by hand for machines that don't
 * exist yet.
 */
export const Measured = z.strictObject({
  schema: z.literal('rolecall/measured/1'),
  /** Milliseconds since the epoch. */
  at: z.number(),
  hosts: z.record(HostName, MeasuredHost),
  reached: z.array(Reached).max(100_000),
  secrets: z.record(SecretName, MeasuredSecret),
  certificates: z.record(z.string().max(63), MeasuredCertificate),
  /** The mode and instances that are already applied for this site. */
  applied: z.strictObject({ mode: SiteMode.nullable(), instances: z.array(InstanceId).max(100_000) }),
});
export type Measured = z.infer<typeof Measured>;
