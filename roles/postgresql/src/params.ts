import { secretParam, z } from '@rolecall/roles';

/** Other names would need quoting in pg_hba.conf. */
const name = z.string().regex(/^[A-Za-z_][\w-]{0,62}$/, 'use at most 63 letters, digits, "_" and "-"');
export const path = z.string().regex(/^(\/[\w.@+-]+)+$/, 'expected an absolute path of letters, digits and "_.@+-"');
const singleLine = z.string().regex(/^[^\n\r]*$/, 'must not contain a line break');
const clients = z.array(z.union([z.ipv4(), z.ipv6(), z.cidrv4(), z.cidrv6()], 'expected an IP address or network'));

const database = z.strictObject({
  /** The password of its owner, a user with the same name. Without it, `owner` applies. */
  password: secretParam().optional(),
  /** Another user that owns it. */
  owner: name.optional(),
  /** Addresses and networks from which the owner may connect. */
  clients: clients.default([]),
  extensions: z.array(z.string()).default([]),
  encoding: z.string().optional(),
  locale: z.string().optional(),
});

const user = z.strictObject({
  password: secretParam(),
  /** The user's access to the tables in the schema `public` of each database. */
  databases: z.record(name, z.enum(['read', 'write'])).default({}),
  /** Addresses and networks from which the user may connect to those databases. */
  clients: clients.default([]),
});

export const backups = z.strictObject({
  /**
   * The directory of the pgBackRest repository.
   * @default '/var/lib/pgbackrest'
   */
  path: path.default('/var/lib/pgbackrest'),
  /**
   * How many full backups to keep, each with all later WAL.
   * @default 2
   */
  keep: z.int().min(1).max(9_999).default(2),
  /**
   * When to take a full backup, as in systemd.time(7).
   * @default 'Sun 01:00'
   */
  full: singleLine.default('Sun 01:00'),
  /**
   * When to take a differential backup.
   * @default 'Mon..Sat 01:00'
   */
  differential: singleLine.default('Mon..Sat 01:00'),
  /** More options for pgBackRest, for example for an S3 repository. They may contain secrets. */
  options: z.record(z.string().regex(/^[a-z0-9-]+$/), z.union([secretParam(), singleLine, z.number()])).default({}),
});
export type Backups = z.output<typeof backups>;

export const restoring = z.strictObject({
  time: z.string(),
  archive: z.string(),
  isDrill: z.boolean(),
  unarchived: z.enum(['keep', 'discard']).optional(),
});

/** These have parameters of their own, or belong to Debian's tools. */
const RESERVED = /^(port|data_directory|config_file|hba_file|ident_file|external_pid_file|include.*)$/;

const shape = {
  /** The major version. Defaults to that of the existing cluster, or else the distribution's. */
  version: z.int().min(13).max(18).optional(),
  /** The name of Debian's cluster. Defaults to the only one on the host, or else `main`. */
  cluster: z
    .string()
    .regex(/^[a-z][a-z0-9_]*$/)
    .optional(),
  /** The data directory. Defaults to that of the existing cluster, or else Debian's. To change it, run the command that the plan prints. */
  data: path.optional(),
  /** Defaults to that of the existing cluster, or else 5432. A change restarts the server. */
  port: z.int().min(1_024).max(65_535).optional(),
  databases: z
    .record(
      name,
      database.refine(({ password, owner }) => !password || !owner, 'set either `password` or `owner`'),
    )
    .default({}),
  users: z.record(name, user).default({}),
  /** Sizes memory and parallelism for a host that runs little else. By default, only new clusters are tuned. */
  tune: z.boolean().optional(),
  /** Settings of postgresql.conf. */
  settings: z
    .record(
      z.string().regex(/^[a-z_][a-z0-9_.]*$/, 'write the name in lowercase'),
      z.union([singleLine, z.number(), z.boolean()]),
    )
    .refine((all) => !Object.keys(all).some((key) => RESERVED.test(key)), 'cannot set the port, paths or includes')
    .default({}),
  /** More lines for pg_hba.conf. */
  hba: z.array(singleLine).default([]),
  /** A pgBackRest repository to use instead of the site's `backups`. `{}` uses the defaults. */
  backups: backups.optional(),
  /** Runs the Prometheus exporter on port 9187. */
  metrics: z.boolean().default(false),
  /** A host that may start with an empty cluster, although the use has had data before. */
  replace: z.array(z.string()).default([]),
  /** Set by `controller upgrade`. */
  upgrading: z.boolean().optional(),
  /** Set by `controller restore` and `drill`. */
  restoring: restoring.optional(),
};

/** The parameters that a single server and a Patroni cluster share. */
export const common = z.object(shape).pick({ databases: true, users: true, settings: true, hba: true, metrics: true });
export type Common = z.output<typeof common>;

export const hasDistinctUsers = ({ databases, users }: Common): boolean =>
  !Object.keys(users).some((key) => databases[key]?.password);
export const DISTINCT_USERS = {
  path: ['users'],
  message: 'a database with a `password` already declares the user of the same name',
};

export const params = z.object(shape).refine(hasDistinctUsers, DISTINCT_USERS);
export type Params = z.output<typeof params>;

/** The local server, or an entry of pg_service.conf that leads to a cluster's primary. */
export type Connection = { readonly port: number } | { readonly service: string };
