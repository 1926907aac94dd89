import { controlPlane } from '@rolecall/control-plane';
import { kubelet } from '@rolecall/kubelet';
import { helmReleases } from '@rolecall/kubernetes-objects';
import type { SiteContext } from '@rolecall/roles';
import type { Databases } from './databases.ts';
import { type Layout, RANGES } from './layout.ts';
import { CHARTS, CONTROL_PLANE, NODE, RELEASES } from './releases.ts';
import { externalDatabases } from './roles/external-databases.ts';
import { helm } from './roles/helm.ts';

/** Sets up Kubernetes on the site's etcd, and gives the databases their names in it. */
export function useKubernetes({ hosts, after }: Layout, { etcd, cassandra, elasticsearch, minio }: Databases) {
  const hasWorkers = hosts.workers.length > 0;
  const planes = controlPlane.on(
    hosts.controlPlanes,
    { ...CONTROL_PLANE, ...RANGES, ...(hasWorkers ? {} : { taints: [] }), etcd: { endpoints: etcd.cluster.endpoints } },
    // The backups of etcd contain its objects.
    { as: 'kubernetes', after, backups: false },
  );
  const nodes = hasWorkers ? kubelet.on(hosts.workers, { ...NODE, join: planes.cluster }) : planes;
  return externalDatabases.on(
    hosts.controlPlanes,
    { cassandra: cassandra.servers, elasticsearch: elasticsearch.servers, minio: minio.servers },
    { after: [nodes] },
  );
}

/** Installs Wire's charts for Redis and RabbitMQ, and returns the login for RabbitMQ. */
export function useCharts({ secret }: SiteContext, hosts: readonly string[], after: Layout['after']) {
  const login = { user: 'wire-server', password: secret('rabbitmq/wire-server', { generate: 32 }) };
  const rabbitmq = {
    // The name in Wire's production values.
    fullnameOverride: 'rabbitmq-external',
    auth: { username: login.user, password: login.password },
    // Queued messages are lost with the pod. Enable this once the cluster has a storage class.
    persistence: { enabled: false },
    ulimitNofiles: '',
  };
  const onlyRedis = { tags: { 'cassandra-ephemeral': false, 'elasticsearch-ephemeral': false } };
  const releases = [
    { name: 'databases-ephemeral', namespace: 'default', ...CHARTS.redis, values: onlyRedis },
    { name: 'rabbitmq', namespace: 'default', ...CHARTS.rabbitmq, values: { rabbitmq } },
  ];
  helmReleases.on(hosts, { releases }, { after: [helm.on(hosts, { release: RELEASES.helm }, { after })] });
  return login;
}
