import { z } from 'zod';
import { OS_FAMILIES } from './os-family.ts';

const name = z.string().min(1).max(63);
const text = z.string().min(1).max(255);
const PackageName = z
  .string()
  .regex(/^[a-z0-9][a-z0-9+.-]{0,254}$/, 'a package name may only contain lowercase letters, digits and "+.-"');
const port = z.int().min(1).max(65_535);

/** The purpose of an installation. Data doesn't carry over from one mode to the other. */
export const SiteMode = z.enum(['demo', 'production']);
export type SiteMode = z.infer<typeof SiteMode>;

export const Transport = z.enum(['tcp', 'udp']);
export type Transport = z.infer<typeof Transport>;

/** A port that a role listens on. */
export const Listens = z.strictObject({
  name,
  port,
  /** The dotted path of a parameter that overrides the port. */
  param: z.string().max(200).optional(),
  /** The port is only used if that parameter is set. */
  optional: z.boolean().optional(),
  /** The dotted path of a parameter. The port is not used if that parameter is set. */
  unless: z.string().max(200).optional(),
  transport: Transport,
  /** The systemd unit that owns the port once the role is up. */
  unit: z.string().max(255).optional(),
  /** The unit's name on the RHEL family, if it differs. */
  unitOnRhel: z.string().max(255).optional(),
  /** Units whose name ends with one of these may hold the port, because the role takes them over. */
  takesOver: z.array(z.string().min(1).max(255)).max(16).optional(),
  /** Roles whose hosts must be able to reach the port. `members` means this role's own hosts. */
  from: z.array(name).max(64),
});
export type Listens = z.infer<typeof Listens>;

/** A role's requirements for its hosts, checked before anything is changed. Sizes are in bytes. */
export const Needs = z.strictObject({
  cpus: z.number().min(0).optional(),
  /** Requires one CPU per `each` units of the parameter, on top of everything else on the host. */
  cpusFor: z.strictObject({ param: z.string().max(200), each: z.number().min(1) }).optional(),
  memory: z.number().min(0).optional(),
  /** Requires memory of `times` × the parameter's value in bytes. */
  memoryFor: z.strictObject({ param: z.string().max(200), times: z.number().min(1).max(64) }).optional(),
  disk: z
    .strictObject({
      path: z.string(),
      size: z.number().min(0),
      /** Requires a dedicated file system, separate from `/`. */
      own: z.boolean().optional(),
      filesystems: z.array(name).max(16).optional(),
      /** Requires a non-rotating disk. */
      solid: z.boolean().optional(),
    })
    .optional(),
  /** Supported families of distributions. If omitted, any host is accepted. */
  families: z.partialRecord(z.enum(OS_FAMILIES), z.enum(['tested', 'untested'])).optional(),
  /** Supported releases, such as `ubuntu 24.04` or `debian 12`. */
  os: z.array(name).max(32).optional(),
  /** Minimum versions of Debian packages, in dpkg's format. */
  packages: z.record(PackageName, text).optional(),
  swap: z.literal('off').optional(),
  /** Restricts the role to this mode. */
  mode: SiteMode.optional(),
  listens: z.array(Listens).max(64).optional(),
  /** Ports of other roles that the hosts must be able to reach, by name or number. */
  reaches: z
    .array(z.strictObject({ role: name, port: z.union([name, port]), transport: Transport }))
    .max(64)
    .optional(),
});
export type Needs = z.infer<typeof Needs>;
