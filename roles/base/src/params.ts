import { bytes, duration, z } from '@rolecall/roles';

const port = z.int().min(1).max(65_535);
const seconds = (least: string) => duration.refine((ms) => ms >= 1_000, `at least ${least}`);

/** Somebody who works on the hosts with an account of their own. */
const admin = z
  .strictObject({
    name: z
      .string()
      .regex(/^[A-Za-z_][A-Za-z0-9_.-]{0,31}$/, 'an account is named with letters, digits, "_", "-" and "."'),
    /** Public keys, as in `.pub` files. */
    keys: z.array(z.string()).default([]),
    /** Removes every other key of the account, also those that the person added. */
    exclusiveKeys: z.boolean().default(false),
    /** What they may do as root: all of it, with the password of their account or without, or nothing. */
    sudo: z.enum(['without-password', 'with-password', 'none']).default('without-password'),
  })
  .refine(({ keys, exclusiveKeys }) => !exclusiveKeys || keys.length > 0, '`exclusiveKeys` needs at least one key');
export type Admin = z.output<typeof admin>;

const ssh = z.object({
  /** Where sshd listens, as a promise: it is not moved from here. What the host says where left out. */
  port: port.optional(),
  /** Whether a password lets anybody in. Left out: only those who get in by it already and have no key. */
  passwords: z.boolean().optional(),
  /** How root may log in: with a key, or not at all. Left out: with a key, and by a password where that is the only way it has. */
  root: z.enum(['key', 'no']).optional(),
  /** Only these accounts may log in; all where left out. */
  users: z.array(z.string().regex(/^[^\s#]+$/)).optional(),
  /** Whether ports may be forwarded, as a host that others are reached through needs it. Left out: no, and the plan says so where they were. */
  forwarding: z.boolean().optional(),
  maxAuthTries: z.int().min(1).max(20).default(4),
  loginGrace: seconds('1s').prefault('30s'),
  /** A session that does not answer for three times this long is ended. */
  aliveEvery: seconds('1s').prefault('5m'),
});
export type Ssh = z.output<typeof ssh>;

const rule = z.strictObject({
  protocol: z.enum(['tcp', 'udp', 'any']).default('tcp'),
  /** Numbers, and ranges such as `32768-61000`. */
  ports: z.array(z.union([port, z.string()])).optional(),
  /** Addresses and networks; everybody where left out. */
  peers: z.array(z.string()).optional(),
  comment: z.string().optional(),
});

/** Everything that a site may say about what all of its hosts have in common. */
export const params = z.object({
  admins: z.array(admin).default([]),
  /** Accounts that are not locked when they are removed from `admins`, for example because another role uses them. */
  keepUnlocked: z.array(z.string()).default([]),
  ssh: ssh.prefault({}),
  upgrades: z
    .object({
      /** What Debian's or Ubuntu's security team publishes is installed by itself, or nothing is. Left out: security, unless somebody switched it off. */
      automatic: z.enum(['security', 'none']).optional(),
      /** Packages that are never upgraded by themselves, as patterns of Python: `redis-`. */
      except: z.array(z.string().regex(/^[^"\\\n]+$/, 'a pattern has no quotes and no backslash')).default([]),
    })
    .prefault({}),
  /**
   * What journald keeps at most: so much, and so long. Left out: 1 GiB and three days on a host whose journal holds no more yet, and elsewhere what
   * is set there.
   */
  journal: z
    .object({
      size: bytes.prefault('1GiB'),
      keep: duration.refine((ms) => ms >= 3_600_000, 'at least 1h').prefault('3d'),
    })
    .optional(),
  /** What a session of a person may have open. Services have their limits from their units. Left out: 65536 at least. */
  openFiles: z.int().min(1024).optional(),
  /** Values of the kernel in addition to the role's own, or in their place; `null` leaves one of them alone. */
  sysctl: z.record(z.string(), z.union([z.string(), z.number(), z.null()])).default({}),
  /** Databases must not wait for memory that lies on a disk; Kubernetes refuses to run beside swap. Left out: off where no swap is used yet. */
  swap: z.enum(['off', 'keep']).optional(),
  /** Left alone where left out. */
  timezone: z.string().optional(),
  /** Generated, and the `LANG` of the host; left alone where left out. */
  locale: z.string().optional(),
  /** What may come in beside ssh; without it no firewall is managed. */
  firewall: z
    .object({
      /** From where people log in; from everywhere where left out. */
      sshFrom: z.array(z.string()).optional(),
      ingress: z.array(rule).default([]),
    })
    .optional(),
});
export type Params = z.output<typeof params>;

/** Of journals, where the site says nothing and nothing is lost by it. */
export const JOURNAL = { size: 1024 ** 3, keep: 3 * 86_400_000 };
