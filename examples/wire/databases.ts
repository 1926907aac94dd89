import { cassandra } from '@rolecall/cassandra';
import { elasticsearch } from '@rolecall/elasticsearch';
import { etcd } from '@rolecall/etcd';
import { java } from '@rolecall/java';
import { minio } from '@rolecall/minio';
import { patroni, postgresql } from '@rolecall/postgresql';
import type { SiteContext } from '@rolecall/roles';
import { podAddresses, protect } from './firewalls.ts';
import { type Layout, SAMPLES, withSpares } from './layout.ts';
import { POSTGRESQL, RELEASES } from './releases.ts';
import { postgresqlPackages } from './roles/postgresql-packages.ts';

type Java = ReturnType<typeof java.on>;
type Etcd = ReturnType<typeof etcd.on>;

function useCassandra(context: SiteContext, layout: Layout, jre: Java) {
  const { name, hosts, heap } = layout;
  const replication = Math.min(3, hosts.cassandra.length);
  const keyspace = { replication };
  const { outputs } = cassandra.on(
    hosts.cassandra,
    {
      release: RELEASES.cassandra,
      java: jre.cluster,
      cluster: name,
      rackLabel: 'server',
      ...(heap === undefined ? {} : { heap }),
      // Wire cannot log in to Cassandra.
      authenticator: 'AllowAllAuthenticator',
      authorizer: 'AllowAllAuthorizer',
      replication,
      keyspaces: { gundeck: keyspace, brig: keyspace, galley: keyspace, spar: keyspace },
    },
    { after: [protect(context, layout, 'cassandra')] },
  );
  return { servers: outputs, replication };
}

/** Declares no index, because Wire defines the analysers for its search only if it creates the index itself. */
function useElasticsearch(context: SiteContext, layout: Layout, jre: Java) {
  const { outputs } = elasticsearch.on(
    layout.hosts.elasticsearch,
    {
      server: { product: 'elasticsearch', ...RELEASES.elasticsearch },
      java: jre.cluster,
      cluster: layout.name,
      heap: '1GiB',
      plugins: layout.backsUpToS3 ? { 'repository-s3': RELEASES.s3Plugin } : {},
    },
    { after: [protect(context, layout, 'elasticsearch')] },
  );
  return { servers: outputs };
}

const ASSETS_POLICY = {
  Statement: [
    {
      Effect: 'Allow' as const,
      Action: ['s3:GetObject', 's3:PutObject', 's3:DeleteObject', 's3:AbortMultipartUpload', 's3:ListBucket'],
      Resource: ['arn:aws:s3:::assets', 'arn:aws:s3:::assets/*'],
    },
  ],
};

function useMinio(context: SiteContext, layout: Layout) {
  const { secret } = context;
  const login = { user: 'cargohold', password: secret('minio/cargohold', { generate: 32 }) };
  const { outputs } = minio.on(
    layout.hosts.minio,
    {
      release: RELEASES.minio,
      client: RELEASES.mc,
      root: {
        user: secret('minio/access-key', { minLength: 3, samples: SAMPLES }),
        password: secret('minio/secret-key', { minLength: 8, samples: SAMPLES }),
      },
      // Wire's charts can neither give cargohold a CA, nor make the ingress for downloads use TLS.
      tls: false,
      // One drive per host, as in Wire's implementation plan.
      drives: ['/var/lib/minio'],
      onSystemDisk: layout.onSystemDisk,
      buckets: [{ name: 'assets' }, { name: 'public', anonymous: 'download' }],
      policies: { assets: ASSETS_POLICY },
      users: [{ name: login.user, password: login.password, policies: ['assets'] }],
    },
    { after: [protect(context, layout, 'minio')] },
  );
  return { servers: outputs, login };
}

function usePostgresql(context: SiteContext, layout: Layout, store: Etcd) {
  const hosts = layout.hosts.postgresql;
  const { version, repository } = POSTGRESQL;
  const after =
    repository === undefined
      ? layout.after
      : [postgresqlPackages.on(withSpares(layout, hosts), { repository }, { after: layout.after })];
  const user = 'wire-server';
  const password = context.secret('postgresql/wire-server', { generate: 32, samples: SAMPLES });
  const params = {
    version,
    databases: { [user]: { password, clients: podAddresses(context, layout) } },
    // The hosts are shared. Wire's pools can exceed the default of 100 connections during an upgrade.
    tune: false,
    settings: { shared_buffers: '512MB', max_connections: 200 },
  };
  const { outputs } =
    hosts.length === 1
      ? postgresql.on(hosts, params, { after })
      : patroni.on(hosts, { ...params, etcd: store.cluster }, { after });
  return { servers: outputs, user, password };
}

/** Sets up the databases that run outside Kubernetes. Wire's charts create the tables and the index. */
export function useDatabases(context: SiteContext, layout: Layout) {
  const { name, hosts, after } = layout;
  const javaHosts = withSpares(layout, [...hosts.cassandra, ...hosts.elasticsearch]);
  const jre = java.on(javaHosts, { version: 11, release: RELEASES.java }, { after });
  const store = etcd.on(hosts.etcd, { release: RELEASES.etcd, token: name }, { after });
  return {
    etcd: store,
    cassandra: useCassandra(context, layout, jre),
    elasticsearch: useElasticsearch(context, layout, jre),
    minio: useMinio(context, layout),
    postgresql: usePostgresql(context, layout, store),
  };
}
export type Databases = ReturnType<typeof useDatabases>;
