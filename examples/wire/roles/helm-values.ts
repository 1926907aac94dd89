import { defineRole, directory, file, hostPort, secretParam, z } from '@rolecall/roles';

const servers = z.array(z.object({ address: z.string(), port: z.int() })).min(1);
const login = z.object({ user: z.string(), password: secretParam() });

const params = z.object({
  cassandra: z.object({ replication: z.int() }),
  postgresql: login.extend({ servers }),
  minio: login,
  rabbitmq: login,
  turn: z.object({ servers, secret: secretParam() }),
  sftUrl: z.url(),
  tls: z.object({ chain: secretParam(), key: secretParam() }),
});
type Params = z.output<typeof params>;

/**
 * Wire passes these keywords to libpq, which finds the primary by trying each host. It would not do that for the
 * addresses of a single name, so the list replaces `postgresql-external-rw`.
 */
const libpqKeywords = ({ servers, user }: Params['postgresql']) => ({
  host: servers.map(({ address }) => address).join(','),
  port: servers.map(({ port }) => port).join(','),
  user,
  dbname: user,
  target_session_attrs: 'read-write',
  // Without these limits, a host that has lost power would block clients for many minutes.
  connect_timeout: '3',
  keepalives_idle: '10',
  keepalives_interval: '5',
  tcp_user_timeout: '20000',
});

const turnUris = ({ servers }: Params['turn']): string[] =>
  servers.map(({ address, port }) => `turn:${hostPort(address, port)}`).flatMap((uri) => [uri, `${uri}?transport=tcp`]);

function wireServerValues(given: Params) {
  const postgresql = libpqKeywords(given.postgresql);
  const pgPassword = `${given.postgresql.password}`;
  const rabbitmq = { username: given.rabbitmq.user, password: `${given.rabbitmq.password}` };
  return {
    'cassandra-migrations': { cassandra: { replicationFactor: given.cassandra.replication } },
    'elasticsearch-index': {
      postgresql,
      // The chart mounts `pgPassword` only together with a login for Elasticsearch, which our servers ignore.
      secrets: { pgPassword, elasticsearch: { username: 'unused', password: 'unused' } },
    },
    brig: {
      config: { postgresql, optSettings: { setSftStaticUrl: given.sftUrl } },
      turnStatic: { v2: turnUris(given.turn) },
      secrets: { pgPassword, rabbitmq, turn: { secret: `${given.turn.secret}` } },
    },
    galley: { config: { postgresql }, secrets: { pgPassword, rabbitmq } },
    'background-worker': { config: { postgresql }, secrets: { pgPassword, rabbitmq } },
    cannon: { secrets: { rabbitmq } },
    gundeck: { secrets: { rabbitmq } },
    cargohold: { secrets: { awsKeyId: given.minio.user, awsSecretKey: `${given.minio.password}` } },
    // kubespray calls this service `coredns`.
    nginz: { nginx_conf: { dns_resolver: 'kube-dns' } },
  };
}

const ingressValues = ({ tls }: Params) => ({
  secrets: { tlsWildcardCert: `${tls.chain}\n`, tlsWildcardKey: `${tls.key}\n` },
});

/** Writes the Helm values that depend on this site. Pass each file to Helm after Wire's own production values. */
export const helmValues = defineRole({
  name: 'helm-values',
  params,
  resources: ({ params }) => [
    directory('/etc/wire', { mode: 0o700 }),
    file('/etc/wire/wire-server.json', { format: 'json', keys: wireServerValues(params), mode: 0o600 }),
    file('/etc/wire/nginx-ingress-services.json', { format: 'json', keys: ingressValues(params), mode: 0o600 }),
  ],
});
