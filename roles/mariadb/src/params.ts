import { secretParam, z } from '@rolecall/roles';

const name = z.string().regex(/^\w[\w-]{0,63}$/, 'use at most 64 letters, digits, "_" and "-"');
const path = z.string().regex(/^(\/[\w.@+-]+)+$/, 'expected an absolute path of letters, digits and "_.@+-"');
const singleLine = z.string().regex(/^[^\n\r]*$/, 'must not contain a line break');
const clients = z
  .array(
    z.union(
      [z.literal('localhost'), z.ipv4(), z.ipv6(), z.cidrv4()],
      'expected localhost, an IP address or an IPv4 network',
    ),
  )
  .min(1)
  .default(['localhost']);

const database = z.strictObject({
  /** The password of a user with the same name, who gets all privileges on it. */
  password: secretParam().optional(),
  /**
   * The addresses that this user may connect from.
   * @default ['localhost']
   */
  clients,
  characterSet: z.string().optional(),
  collation: z.string().optional(),
});

const user = z.strictObject({
  password: secretParam(),
  /** The user's access to the tables of each database. */
  databases: z.record(name, z.enum(['read', 'write'])).default({}),
  /** @default ['localhost'] */
  clients,
});

const backups = z.strictObject({
  /** @default '/var/backups/mariadb' */
  path: path.default('/var/backups/mariadb'),
  /** @default 7 */
  keep: z.int().min(1).max(9_999).default(7),
  /**
   * When to take a backup, as in systemd.time(7).
   * @default '01:00'
   */
  calendar: singleLine.default('01:00'),
});

export const params = z
  .object({
    /** The data directory. Defaults to that of the existing server, or else /var/lib/mysql. To change it, run the command that the plan prints. */
    data: path.optional(),
    /** Defaults to that of the existing server, or else 3306. A change restarts the server. */
    port: z.int().min(1_024).max(65_535).optional(),
    databases: z.record(name, database).default({}),
    users: z.record(name, user).default({}),
    /** Sizes the buffer pool for a host that runs little else. By default, only new servers are tuned. */
    tune: z.boolean().optional(),
    /** Options of the server. */
    settings: z
      .record(
        z.string().regex(/^[a-z][a-z0-9_]*$/, 'write the name in lowercase, with underscores'),
        z.union([singleLine, z.number(), z.boolean()]),
      )
      .refine((all) => !['port', 'datadir'].some((key) => key in all), 'use the parameters `port` and `data`')
      .default({}),
    /** Takes backups on a schedule. `{}` uses the defaults. */
    backups: backups.optional(),
    /** Runs the Prometheus exporter on port 9104. */
    metrics: z.boolean().default(false),
    /** A host that may start without data, although the use has had data before. */
    replace: z.array(z.string()).default([]),
    /** Set by `controller restore` and `drill`. */
    restoring: z.enum(['restore', 'relocate', 'drill']).optional(),
  })
  .refine(({ databases, users }) => !Object.keys(users).some((key) => databases[key]?.password), {
    path: ['users'],
    message: 'a database with a `password` already declares the user of the same name',
  });
export type Params = z.output<typeof params>;
export type Settings = Readonly<Params['settings']>;
