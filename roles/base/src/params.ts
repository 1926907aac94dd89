import { bytes, duration, z } from '@rolecall/roles';

const port = z.int().min(1).max(65_535);
const seconds = (minimum: string) => duration.refine((ms) => ms >= 1_000, `must be at least ${minimum}`);

/** An administrator with a personal account on the hosts. */
const admin = z
  .strictObject({
    name: z
      .string()
      .regex(/^[A-Za-z_][A-Za-z0-9_.-]{0,31}$/, 'an account name may only contain letters, digits, "_", "-" and "."'),
    /**
     * Public keys, in the format of `.pub` files.
     * @default []
     */
    keys: z.array(z.string()).default([]),
    /**
     * Removes all other keys from the account, including those that its owner added.
     * @default false
     */
    exclusiveKeys: z.boolean().default(false),
    /**
     * Root access through sudo: without a password, with the account's password, or none.
     * @default 'without-password'
     */
    sudo: z.enum(['without-password', 'with-password', 'none']).default('without-password'),
  })
  .refine(({ keys, exclusiveKeys }) => !exclusiveKeys || keys.length > 0, '`exclusiveKeys` needs at least one key');
export type Admin = z.output<typeof admin>;

const ssh = z.object({
  /** The port on which sshd listens. If omitted, it stays as it is. */
  port: port.optional(),
  /**
   * Whether password logins are allowed. If omitted, they are allowed only for users who already depend on them and
   * have no key.
   */
  passwords: z.boolean().optional(),
  /**
   * How root may log in: with a key, or not at all. If omitted, root may use a key, or a password if it has no other
   * way in.
   */
  root: z.enum(['key', 'no']).optional(),
  /** The only accounts that may log in. The role adds no restriction if omitted. */
  users: z.array(z.string().regex(/^[^\s#]+$/)).optional(),
  /**
   * Whether port forwarding is allowed, which jump hosts need. If omitted, it is disabled, and the plan warns if it was
   * enabled before.
   */
  forwarding: z.boolean().optional(),
  maxAuthTries: z.int().min(1).max(20).default(4),
  loginGrace: seconds('1s').prefault('30s'),
  /**
   * Keepalive interval. A session that does not respond for three intervals is closed.
   * @default '5m'
   */
  aliveEvery: seconds('1s').prefault('5m'),
});
export type Ssh = z.output<typeof ssh>;

const rule = z.strictObject({
  protocol: z.enum(['tcp', 'udp', 'any']).default('tcp'),
  /** Port numbers, or ranges such as `32768-61000`. */
  ports: z.array(z.union([port, z.string()])).optional(),
  /** Allowed source addresses and networks. Any source if omitted. */
  peers: z.array(z.string()).optional(),
  comment: z.string().optional(),
});

/** Parameters of the base role, which configures what all of a site's hosts have in common. */
export const params = z.object({
  admins: z.array(admin).default([]),
  /**
   * Accounts that are not locked when they are removed from `admins`, for example because another role uses them.
   * @default []
   */
  keepUnlocked: z.array(z.string()).default([]),
  ssh: ssh.prefault({}),
  upgrades: z
    .object({
      /**
       * Whether Debian's or Ubuntu's security updates are installed automatically. If omitted, they are, unless
       * automatic upgrades were disabled on the host.
       */
      automatic: z.enum(['security', 'none']).optional(),
      /**
       * Packages to exclude from automatic upgrades, as Python regular expressions such as `redis-`.
       * @default []
       */
      except: z.array(z.string().regex(/^[^"\\\n]+$/, 'a pattern must not contain quotes or backslashes')).default([]),
    })
    .prefault({}),
  /**
   * Maximum size and age of the journal. An omitted limit is 1 GiB or three days, unless that would delete
   * existing entries or override the host's own settings.
   */
  journal: z
    .object({
      size: bytes.optional(),
      keep: duration.refine((ms) => ms >= 3_600_000, 'must be at least 1h').optional(),
    })
    .optional(),
  /**
   * Open file limit for login sessions. Services get their limits from their units. If omitted, the limit is at least
   * 65536.
   */
  openFiles: z.int().min(1024).optional(),
  /**
   * Kernel parameters that add to or override the role's defaults. `null` leaves a parameter unmanaged.
   * @default {}
   */
  sysctl: z.record(z.string(), z.union([z.string(), z.number(), z.null()])).default({}),
  /**
   * Whether to disable swap. Swapping stalls databases, and Kubernetes refuses to run with swap enabled. If omitted,
   * swap is disabled only on hosts that don't use any yet.
   */
  swap: z.enum(['off', 'keep']).optional(),
  /** The host's time zone. Unmanaged if omitted. */
  timezone: z.string().optional(),
  /** A locale to generate and set as the host's `LANG`. Unmanaged if omitted. */
  locale: z.string().optional(),
  /** Incoming traffic to allow in addition to SSH. If omitted, the firewall is unmanaged. */
  firewall: z
    .object({
      /** Addresses and networks that may connect over SSH. Any source if omitted. */
      sshFrom: z.array(z.string()).optional(),
      ingress: z.array(rule).default([]),
      /** Whether the rules apply to ports that containers publish. If omitted, they stay open and plans warn. */
      publishedPorts: z.enum(['filter', 'open']).optional(),
      /** Confirms that `ingress` covers everything that was opened in firewalld, on a host of the RHEL family. */
      overFirewalld: z.boolean().optional(),
    })
    .optional(),
});
export type Params = z.output<typeof params>;

/** Default journal limits, used if the site sets none and no entries would be lost. */
export const JOURNAL = { size: 1024 ** 3, keep: 3 * 86_400_000 };
