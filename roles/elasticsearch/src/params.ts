import { bytes, duration, releaseParam, secretParam, z } from '@rolecall/roles';
import { ACCOUNT, DATA } from './paths.ts';
import { directoriesOf, type SnapshotParams, snapshotParams } from './snapshots/params.ts';

const port = z.int().min(1).max(65_535);
/** Cluster and index names that both products accept and that never need quoting. */
const clusterName = z
  .string()
  .regex(/^[A-Za-z0-9][A-Za-z0-9._-]{0,99}$/, 'a cluster name may only contain letters, digits and "._-"');
const indexName = z
  .string()
  .regex(/^[a-z0-9][a-z0-9._-]{0,99}$/, 'an index name may only contain lowercase letters, digits and "._-"');
const setting = z
  .string()
  .regex(/^[a-z][A-Za-z0-9_.*-]*$/, 'expected a setting name like indices.query.bool.max_clause_count');

/** Above this size the JVM cannot compress object pointers, so a larger heap holds less. */
export const MAX_HEAP_BYTES = 31 * 2 ** 30;

/** Server release archive. A `version` alone selects Elastic's or OpenSearch's. */
const release = { ...releaseParam.shape, version: z.string().regex(/^[0-9A-Za-z][0-9A-Za-z._+-]*$/) };

const absolutePath = (message: string) => z.string().regex(/^(\/[A-Za-z0-9_][A-Za-z0-9._-]*)+$/, message);
const dataDirectory = absolutePath('the data directory must be an absolute path without spaces');
const heapSize = bytes.pipe(
  z
    .int()
    .min(128 * 2 ** 20, 'must be at least 128 MiB')
    .max(MAX_HEAP_BYTES, 'must be at most 31 GiB'),
);

export const TLS_SETTING = /^xpack\.security\.(http|transport)\.ssl\./;

/** Certificates that are already on the hosts. The role neither issues nor renews them. */
const existingTls = z.strictObject({
  /** The server's TLS settings. */
  settings: z.record(z.string().regex(TLS_SETTING, 'expected a TLS setting'), z.json()),
  /** The CA certificate that verifies the HTTP port, as a PEM file on each host. Defaults to the system's CAs. */
  authorityFile: absolutePath('must be an absolute path without spaces').optional(),
});

/** Enables TLS between nodes and for clients, with `elastic` as the only user and superuser. */
const security = z.object({
  /** Password of `elastic`. If it changes, the next apply changes it in the cluster. */
  password: secretParam(),
  /** CA that signs the node certificates. Defaults to the controller's CA. */
  authority: z.object({ certificate: z.union([secretParam(), z.string()]), key: secretParam() }).optional(),
  /** Keeps the certificates of a cluster that was taken over. */
  tls: existingTls.optional(),
});

/** Settings that this role manages, or that could bootstrap a second cluster. */
export const OWNED =
  /^(cluster\.name|cluster\.initial_.*|node\.name|path\.(?!repo$).*|network\.(?!tcp\.).*|http\.(host|port|publish_host)|transport\.(host|port)|discovery\..*|bootstrap\.memory_lock|node\.store\.allow_mmap|xpack\.security\.(http|transport)\.ssl\..*|xpack\.security\.enabled)$/;

/** The service has a private /tmp, and its unit lists the directories without quoting. */
const REPOSITORY = /^(?!(\/var)?\/tmp(\/|$))(\/[A-Za-z0-9_][A-Za-z0-9._+@-]*)+\/?$/;

interface WithRepositories {
  readonly settings: Readonly<Record<string, unknown>>;
  readonly snapshots?: SnapshotParams;
}

/** Returns the snapshot repository directories. In `path.repo`, the server accepts a list or a comma-separated string. */
export function repositoriesOf({ settings, snapshots }: WithRepositories): string[] {
  const listed = [settings['path.repo'] ?? []]
    .flat()
    .flatMap((paths) => `${paths}`.split(',').map((path) => path.trim()));
  const declared = snapshots === undefined ? [] : directoriesOf(snapshots);
  return [...listed, ...new Set(declared.filter((path) => !listed.includes(path)))];
}

/** Returns `path.repo` if the declared repositories add to it, so that declaring an existing one restarts nothing. */
export function repositorySettings(given: WithRepositories): Readonly<Record<string, readonly string[]>> {
  const all = repositoriesOf(given);
  return all.length === repositoriesOf({ settings: given.settings }).length ? {} : { 'path.repo': all };
}

const extraSettings = z
  .record(setting, z.json())
  .refine(
    (given) => !Object.keys(given).some((name) => OWNED.test(name)),
    'one of these settings is managed by the role and cannot be overridden',
  )
  .refine(
    (settings) => repositoriesOf({ settings }).every((path) => REPOSITORY.test(path)),
    'path.repo must list absolute paths without spaces, outside /tmp and /var/tmp',
  );

export const ROLES = [
  'master',
  'data',
  'data_content',
  'data_hot',
  'data_warm',
  'data_cold',
  'ingest',
  'ml',
  'remote_cluster_client',
  'transform',
] as const;

const node = z.strictObject({
  /** The node's roles. An empty list gives a node that only routes requests. Defaults to all roles. */
  roles: z.array(z.enum(ROLES)).optional(),
  heap: heapSize.optional(),
  data: dataDirectory.optional(),
  /** Added to the cluster's `settings`. */
  settings: extraSettings.optional(),
});

/** Parameters of the `elasticsearch` role, which also runs OpenSearch. */
export const params = z.object({
  server: z.discriminatedUnion('product', [
    z.object({ product: z.literal('elasticsearch'), ...release, security: security.optional() }),
    // OpenSearch's security is a plugin, which the role disables if the archive includes it.
    z.object({ product: z.literal('opensearch'), ...release }),
  ]),
  /**
   * Java home on the host, and optionally a package that provides it, or the `cluster` output of the `java` role. Defaults
   * to the JDK bundled in the archive. `version` lets a plan check a runtime that is not installed yet.
   */
  java: z
    .object({ home: z.string().startsWith('/'), package: z.string().optional(), version: z.int().optional() })
    .optional(),
  /**
   * Cluster name, which separates clusters on the same network. Cannot be changed after the first start.
   * @default 'elasticsearch'
   */
  cluster: clusterName.default('elasticsearch'),
  /** JVM heap size. At most 31 GiB and at most half of the host's memory, which is also the default. */
  heap: heapSize.optional(),
  /**
   * Data directory. Cannot be changed after the first start.
   * @default '/var/lib/elasticsearch'
   */
  data: dataDirectory.default(DATA),
  /**
   * The account that the server runs as, and that owns its data.
   * @default 'elasticsearch'
   */
  user: z
    .string()
    .regex(/^(?!root$)[a-z_][a-z0-9_-]{0,31}$/, 'expected the name of an account other than root')
    .default(ACCOUNT),
  /**
   * Overrides for individual nodes, by host name.
   * @example { 'search-1': { roles: ['master'], heap: '1GiB' } }
   */
  nodes: z.record(z.string(), node).default({}),
  /**
   * Plugins by name: a zip file for exactly this server version, or `'bundled'` if the server's archive includes it.
   * @example { 'analysis-icu': { url: 'https://artifacts.elastic.co/downloads/elasticsearch-plugins/analysis-icu/analysis-icu-8.19.21.zip' } }
   */
  plugins: z
    .record(
      z.string().regex(/^[a-z0-9][a-z0-9._-]{0,99}$/, 'expected a plugin name like analysis-icu'),
      z.union([z.literal('bundled'), releaseParam.pick({ sha256: true, url: true, checksums: true }).strict()]),
    )
    .default({}),
  ports: z.object({ http: port.default(9200), transport: port.default(9300) }).prefault({}),
  /**
   * Whether to memory-map indexes. Set to `false` if `vm.max_map_count` cannot be raised.
   * @default true
   */
  mmap: z.boolean().default(true),
  /**
   * Locks the heap in memory. Useful on hosts with swap.
   * @default false
   */
  lockMemory: z.boolean().default(false),
  openFiles: z.int().min(65_535).default(65_535),
  /** Additional server settings. */
  settings: extraSettings.default({}),
  /** Additional JVM options. */
  jvmOptions: z.array(z.string().regex(/^-\S+$/)).default([]),
  /** Additional environment variables. Every user on the host can read them. */
  environment: z.record(z.string().regex(/^[A-Z_][A-Z0-9_]*$/), z.string()).default({}),
  /** Indexes to create if they are missing. Existing indexes are never changed. */
  indices: z
    .record(
      indexName,
      z.object({
        shards: z.int().min(1).max(1024).default(1),
        /**
         * Number of replicas in addition to the primary. With 2, the index survives the loss of two nodes.
         * @default 1
         */
        replicas: z.int().min(0).max(100).default(1),
        settings: z.record(z.string(), z.json()).default({}),
        mappings: z.record(z.string(), z.json()).default({}),
      }),
    )
    .default({}),
  /** Snapshot repositories, and how `controller backup` uses them. */
  snapshots: snapshotParams,
  /**
   * How long to wait for all shard copies, both before stopping a node and after starting it.
   * @default '1h'
   */
  recovery: duration.prefault('1h'),
  /**
   * How long a node may be down for a change before the others rebuild its shard copies.
   * @default '15m'
   */
  absence: duration.prefault('15m'),
  /**
   * How long to wait for shards to move off a node that is leaving.
   * @default '1d'
   */
  moving: duration.prefault('1d'),
  /** Hosts whose data is permanently lost, and which may rejoin empty. They do not start unless listed here. */
  replace: z.array(z.string()).default([]),
  /**
   * Reinstalled hosts that may start with the data on their disks, although the role does not recognise it.
   * @default []
   * @example reinstalled: ['search-2']
   */
  reinstalled: z.array(z.string()).default([]),
});
export type Params = z.output<typeof params>;
