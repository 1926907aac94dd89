import { kubeObject, type Manifest, object } from '@rolecall/kubernetes-objects';
import { defineRole, placeholderRole, z } from '@rolecall/roles';

/*
 * Wire-specific roles. The connectivity requirements follow wire-linter's matrix, and the in-cluster names follow the
 * charts of wire-server-deploy 5.32 (2026-06).
 */

const place = z.object({ address: z.string(), port: z.int() });
type Place = z.output<typeof place>;
/** Returns a Service without a selector, and an EndpointSlice with its addresses. */
function external(namespace: string, name: string, places: readonly Place[]): readonly Manifest[] {
  const ports = places.slice(0, 1).map(({ port }) => ({ port }));
  const labels = { 'kubernetes.io/service-name': name };
  return [
    { apiVersion: 'v1', kind: 'Service', metadata: { name, namespace }, spec: { clusterIP: 'None', ports } },
    {
      apiVersion: 'discovery.k8s.io/v1',
      kind: 'EndpointSlice',
      metadata: { name, namespace, labels },
      addressType: 'IPv4',
      endpoints: places.map(({ address }) => ({ addresses: [address] })),
      ports,
    },
  ];
}

/**
 * Registers the databases in the cluster under the names that Wire's services expect. Apply it to all Kubernetes hosts,
 * because those services can run on any of them.
 */
export const externalDatabases = defineRole({
  name: 'external-databases',
  kinds: [object],
  params: z.object({
    namespace: z.string().default('default'),
    cassandra: z.array(place),
    elasticsearch: z.array(place),
    minio: z.array(place),
    /** The Redis primary. */
    redis: place,
  }),
  needs: {
    reaches: [
      { role: 'redis', port: 6379 },
      { role: 'cassandra', port: 'client' },
      { role: 'elasticsearch', port: 'http' },
      { role: 'minio', port: 's3' },
      { role: 'asset-host', port: 'http' },
    ],
  },
  resources: ({ params: { namespace, redis, ...many }, host, peers }) =>
    host.name === peers[0]?.name
      ? Object.entries({ ...many, redis: [redis] })
          .flatMap(([name, places]) => external(namespace, `${name}-external`, places))
          .map((one) => kubeObject(one))
      : [],
});

/** The host that operators work from. */
export const adminHost = placeholderRole({ name: 'admin-host' });

/** The host that serves downloads in an offline installation. */
export const assetHost = placeholderRole({
  name: 'asset-host',
  needs: {
    listens: [{ name: 'http', port: 8080, from: ['cassandra', 'elasticsearch', 'minio', 'restund', 'admin-host'] }],
  },
});
