import { kubeObject, type Manifest, object } from '@rolecall/kubernetes-objects';
import { defineRole, z } from '@rolecall/roles';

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
 * Registers the databases in the cluster under the names that Wire's services expect, in place of Wire's
 * `*-external` charts. Apply it to all control planes, so that preflight checks their connections.
 */
export const externalDatabases = defineRole({
  name: 'external-databases',
  kinds: [object],
  params: z.object({
    namespace: z.string().default('default'),
    cassandra: z.array(place),
    elasticsearch: z.array(place),
    minio: z.array(place),
  }),
  needs: {
    reaches: [
      { role: 'cassandra', port: 'client' },
      { role: 'elasticsearch', port: 'http' },
      { role: 'minio', port: 's3' },
      { role: 'patroni', port: 'postgresql' },
      { role: 'asset-host', port: 'http' },
    ],
  },
  resources: ({ params: { namespace, ...databases }, host, peers }) =>
    host.name === peers[0]?.name
      ? Object.entries(databases)
          .flatMap(([name, places]) => external(namespace, `${name}-external`, places))
          .map((one) => kubeObject(one))
      : [],
});
