import { bytes, duration, releaseParam, type Secret, secretParam, z } from '@rolecall/roles';
import { DATA } from './paths.ts';
import { anyOf, findSeries, SERIES } from './versions.ts';

const port = z.int().min(1).max(65_535);
/** A calendar expression, as in systemd.time(7). */
const calendar = z.string().min(1).max(200);
/** A name that needs no quoting in CQL or in a properties file. */
const plainName = z.string().regex(/^[a-zA-Z][a-zA-Z0-9_]{0,47}$/, 'a name may only contain letters, digits and "_"');
const keyspaceName = z
  .string()
  .regex(/^[a-z][a-z0-9_]{0,47}$/, 'a keyspace name may only contain lowercase letters, digits and "_"');

/** The unit hides or write-protects the rejected directories. */
const dataPath = z
  .string()
  .regex(/^(\/[\w.+@-]+)+$/, 'must be an absolute path without spaces or a trailing slash')
  .refine((path) => !/^\/(home|root|tmp|var\/tmp|usr|etc|boot)(\/|$)/.test(path), {
    error: 'must not be in /home, /root, /tmp, /var/tmp, /usr, /etc or /boot',
  });
export const DEFAULT_DIRECTORIES = {
  data: [`${DATA}/data`],
  commitlog: `${DATA}/commitlog`,
  hints: `${DATA}/hints`,
  savedCaches: `${DATA}/saved_caches`,
  cdc: `${DATA}/cdc_raw`,
};

/** A value in cassandra.yaml. */
type Setting = string | number | boolean | null | Secret | Setting[] | { [key: string]: Setting };
const setting: z.ZodType<Setting, Setting> = z.lazy(() =>
  z.union([
    secretParam(),
    z.string(),
    z.number(),
    z.boolean(),
    z.null(),
    z.array(setting),
    z.record(z.string(), setting),
  ]),
);

/** Above this size the JVM cannot compress object pointers, so they take twice the space. */
const LARGEST_HEAP = 31 * 2 ** 30;
const SMALLEST_HEAP = 256 * 2 ** 20;

/** Parameters of the `cassandra` role. */
export const params = z.object({
  /** Release archive that contains Cassandra's `lib`. A `version` alone selects Apache's. */
  release: releaseParam.extend({
    version: z.string().refine((version) => /^\d+\.\d+\.\d+$/.test(version) && findSeries(version) !== undefined, {
      error: `the version must be ${anyOf(SERIES.map(({ name }) => `${name}.x`))}`,
    }),
  }),
  /** Java runtime, from the outputs of the `java` role. The role's README lists the versions that each release needs. */
  java: z.object({ home: z.string(), version: z.int() }),
  /**
   * Cluster name. Cannot be changed later.
   * @default 'cassandra'
   */
  cluster: z
    .string()
    .regex(/^(?! )\P{C}{1,100}(?<! )$/u, 'must be one line of at most 100 characters, without spaces at its ends')
    .default('cassandra'),
  datacenter: z
    .string()
    .regex(/^[a-zA-Z0-9][\w.-]{0,47}$/, 'a name may only contain letters, digits and "._-"')
    .default('dc1'),
  /**
   * Host label that holds the rack name. If no member has this label, all are in `rack1`.
   * @default 'rack'
   */
  rackLabel: z.string().min(1).max(63).default('rack'),
  /**
   * Number of tokens per member. Cannot be changed later.
   * @default 16
   */
  tokens: z.int().min(1).max(1536).default(16),
  /** Cassandra's directories. `data`, `commitlog` and `hints` cannot be changed later. */
  directories: z
    .strictObject({
      data: z.array(dataPath).min(1).default(DEFAULT_DIRECTORIES.data),
      commitlog: dataPath.default(DEFAULT_DIRECTORIES.commitlog),
      hints: dataPath.default(DEFAULT_DIRECTORIES.hints),
      savedCaches: dataPath.default(DEFAULT_DIRECTORIES.savedCaches),
      cdc: dataPath.default(DEFAULT_DIRECTORIES.cdc),
    })
    .prefault({}),
  /**
   * One of Cassandra's snitches. Only the default uses `datacenter` and the rack label. With another, set `datacenter`
   * to the name that the snitch reports. Cannot be changed later.
   * @default 'GossipingPropertyFileSnitch'
   */
  snitch: z
    .string()
    .regex(/^[A-Z]\w*Snitch$/, "must be the name of one of Cassandra's snitches")
    .default('GossipingPropertyFileSnitch'),
  /** Additional lines for cassandra-rackdc.properties, such as `{ prefer_local: 'true' }`. */
  snitchProperties: z.record(z.string().regex(/^(?!(dc|rack)$)\w+$/), z.string().regex(/^[^\n\\]*$/)).default({}),
  /** Cannot be changed later. */
  partitioner: z
    .enum(['Murmur3Partitioner', 'RandomPartitioner', 'ByteOrderedPartitioner'])
    .default('Murmur3Partitioner'),
  /**
   * With `AllowAllAuthenticator`, clients need no password. Cannot be changed later.
   * @default 'PasswordAuthenticator'
   */
  authenticator: z.enum(['PasswordAuthenticator', 'AllowAllAuthenticator']).default('PasswordAuthenticator'),
  authorizer: z.enum(['CassandraAuthorizer', 'AllowAllAuthorizer']).default('CassandraAuthorizer'),
  /**
   * Whether the role encrypts traffic between members with its own certificates. If false, that is up to
   * `settings.server_encryption_options`. Cannot be changed later.
   * @default true
   */
  internodeTls: z.boolean().default(true),
  /**
   * Whether a member accepts clients on its `address` only, or on `all` interfaces.
   * @default 'address'
   */
  clientsOn: z.enum(['address', 'all']).default('address'),
  /** Seed hosts. Defaults to the first three members by name. */
  seeds: z.array(z.string()).min(1).optional(),
  /**
   * Name of the superuser. It replaces Cassandra's default superuser before the cluster becomes reachable.
   * @default 'admin'
   */
  user: plainName.default('admin'),
  /** The superuser's password. An apply changes it without a restart. Required with `PasswordAuthenticator`. */
  password: secretParam().optional(),
  /**
   * JVM heap size. Defaults to a quarter of the memory, but at least 1 GiB (or half the memory, if less) and at most 8
   * GiB.
   */
  heap: bytes
    .pipe(z.int().min(SMALLEST_HEAP, 'must be at least 256 MiB').max(LARGEST_HEAP, 'must be at most 31 GiB'))
    .optional(),
  /** Additional JVM options, appended after all others. */
  jvm: z
    .array(z.string().regex(/^-[DX][^\s"'\\]+$/, 'a JVM option must start with -D or -X and contain no spaces'))
    .default([]),
  /** Additional settings for cassandra.yaml. Settings that the role manages are rejected. */
  settings: z.record(z.string().regex(/^[a-z][a-z0-9_]*$/), setting).default({}),
  ports: z.object({ client: port.default(9042), peer: port.default(7000), jmx: port.default(7199) }).prefault({}),
  /** CA that signs the internode certificates. Defaults to the controller's CA. */
  authority: z.object({ certificate: z.union([secretParam(), z.string()]), key: secretParam() }).optional(),
  /**
   * Makes the role verify the certificates in `settings.client_encryption_options` before it logs in.
   * @example { ca: secret('cassandra/client-ca') }
   */
  clientTls: z
    .strictObject({
      /** The CA certificates, in PEM format. */
      ca: z.union([secretParam(), z.string().min(1)]),
      /**
       * Whether a certificate must contain its member's address or host name.
       * @default true
       */
      verifyHostname: z.boolean().default(true),
    })
    .nullish(),
  /**
   * Replication factor of the system keyspaces, which hold users and view build status. Capped at the number of
   * members. If omitted, a cluster that was taken over keeps its own.
   * @default 3
   */
  replication: z.int().min(1).max(9).optional(),
  /** Keyspaces and their replication factors. They are created or altered under the schema lock, and never dropped. */
  keyspaces: z.record(keyspaceName, z.object({ replication: z.int().min(1).max(9).default(3) })).default({}),
  /**
   * `weekly` makes each member repair its primary ranges in its own time slot. Use `never` if another tool runs
   * repairs.
   * @default 'weekly'
   */
  repair: z.enum(['weekly', 'never']).default('weekly'),
  /** Local snapshots. Each member takes one at a different time within an hour after `calendar`. */
  snapshots: z
    .object({ calendar: calendar.default('*-*-* 02:00'), keep: z.int().min(1).max(100).default(7) })
    .prefault({}),
  /**
   * Enables the Prometheus JMX exporter, whose port is unauthenticated. Without `url`, the exporter is fetched from the
   * controller.
   */
  metrics: z
    .object({
      exporter: releaseParam.omit({ format: true, strip: true }),
      port: port.default(8081),
      /** jmx_exporter configuration. The default exports server-wide metrics but none per table. */
      config: z.record(z.string(), z.json()).optional(),
    })
    .optional(),
  /**
   * How long a member may be idle while starting with existing data. At most 14 minutes.
   * @default '10m'
   */
  startWithin: duration.pipe(z.int().max(840_000, 'must be at most 14 minutes')).prefault('10m'),
  /**
   * How long a joining member may go without streaming progress.
   * @default '2h'
   */
  joinWithin: duration.prefault('2h'),
  openFiles: z.int().min(1024).default(100_000),
  /**
   * Maps each replacement host to the address of the dead member: `{ 'db-4': '10.0.0.12' }`. Use the host's own address
   * if it lost its data.
   */
  replace: z.record(z.string(), z.string()).default({}),
});
export type Params = z.output<typeof params>;

/** Extra parameters that a recipe passes to one step. A site cannot set these. */
export interface Overrides {
  /** The upgrade recipe has made its preparations, so the release series may change. */
  readonly upgrading?: true;
  /** The data comes from a backup, so the start guard forgets what the host had before. */
  readonly restoring?: true;
  /** A file with the tokens for the member's first start. If it is empty, Cassandra chooses them. */
  readonly tokensFile?: string;
  /** The member replaces itself, so its data is set aside even if it looks intact. */
  readonly rebuilding?: true;
  /** The address of a member that is about to leave, for a successor that has no other seed. */
  readonly extraSeed?: string;
}
