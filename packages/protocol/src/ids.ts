import { z } from 'zod';

/** A host name: a lowercase DNS label (RFC 1123, section 2.1). */
export const HostName = z
  .string()
  .regex(
    /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/,
    'a host name must be 1 to 63 lowercase letters, digits or "-", and cannot start or end with "-"',
  )
  .brand<'HostName'>();
export type HostName = z.infer<typeof HostName>;

/**
 * The controller's ID for a host. It is assigned at enrollment, embedded in the host's certificate, and never reused.
 */
export const HostId = z.uuid().brand<'HostId'>();
export type HostId = z.infer<typeof HostId>;

/** Selects uses in a site by use name, role name or tag. */
export const Tag = z
  .string()
  .regex(
    /^[a-zA-Z0-9][a-zA-Z0-9_.-]{0,62}$/,
    'a tag must be 1 to 63 letters, digits, "_", "." or "-", and start with a letter or digit',
  );
export type Tag = z.infer<typeof Tag>;

/** The name of one use of a role in a site. It defaults to the role's name and can be set with `as`. */
export const UseName = z
  .string()
  .regex(
    /^[a-z][a-z0-9-]{0,62}$/,
    'a role name must be 1 to 63 lowercase letters, digits or "-", and start with a letter',
  )
  .brand<'UseName'>();
export type UseName = z.infer<typeof UseName>;

/** The name of a job within its role. */
export const JobName = z
  .string()
  .regex(
    /^[a-z][a-z0-9-]{0,40}$/,
    'a job name must be 1 to 41 lowercase letters, digits or "-", and start with a letter',
  )
  .brand<'JobName'>();
export type JobName = z.infer<typeof JobName>;

/** A use, or one of its jobs as `USE.JOB`. */
export const UseOrJob = z
  .string()
  .regex(
    /^[a-z][a-z0-9-]{0,62}(\.[a-z][a-z0-9-]{0,40})?$/,
    'expected a use such as redis, or a job such as redis.check',
  );

/**
 * `USE@HOST`: one role on one host, which is the unit of ordering and scheduling. `USE.JOB@HOST` is a job on the host
 * that runs it, and `USE.JOB@-` is the job itself.
 */
export const InstanceId = z
  .string()
  .regex(/^[a-z][a-z0-9-]{0,62}(\.[a-z][a-z0-9-]{0,40})?@[a-z0-9-]{1,63}$/, 'expected USE@HOST, such as redis@db-1')
  .brand<'InstanceId'>();
export type InstanceId = z.infer<typeof InstanceId>;

/** Identifies a run. IDs sort by start time. */
export const RunId = z
  .string()
  .regex(/^[0-9a-z-]{4,40}$/, 'expected a run ID (date, time and five letters), as listed by `controller runs`')
  .brand<'RunId'>();
export type RunId = z.infer<typeof RunId>;

/**
 * The kind of work on a host: preparing or staging what a change needs, draining, converging an instance, undraining, or running a
 * job.
 */
export const Stage = z.enum(['prepare', 'stage', 'drain', 'converge', 'undrain', 'job']);
export type Stage = z.infer<typeof Stage>;

/** `RUN/INSTANCE/STAGE/ATTEMPT`: a unit of work sent to one host. The ID is also its idempotency key. */
export const AssignmentId = z
  .string()
  .regex(/^[0-9a-z-]{4,40}\/[a-z0-9.-]{1,110}@[a-z0-9-]{1,63}\/(prepare|stage|drain|converge|undrain|job)\/[0-9]{1,6}$/)
  .brand<'AssignmentId'>();
export type AssignmentId = z.infer<typeof AssignmentId>;

/** A lowercase hexadecimal SHA-256 hash. Content is addressed only by its hash. */
export const Sha256 = z
  .string()
  .regex(/^[0-9a-f]{64}$/, 'a SHA-256 hash must be 64 lowercase hexadecimal digits')
  .brand<'Sha256'>();
export type Sha256 = z.infer<typeof Sha256>;

/**
 * A resource kind, such as `file`, `package` or `service`. Kinds provided by a role have a namespace, as in
 * `debconf.answer`.
 */
export const KindName = z
  .string()
  .regex(/^([a-z][a-z0-9-]{0,62}\.)?[a-z][a-zA-Z0-9]{0,40}$/)
  .brand<'KindName'>();
export type KindName = z.infer<typeof KindName>;

/** `KIND:KEY`: one resource on one host, for example `file:/etc/motd`. */
export const ResourceId = z.string().min(3).max(4200).brand<'ResourceId'>();
export type ResourceId = z.infer<typeof ResourceId>;
