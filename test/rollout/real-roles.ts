import { acme } from '@rolecall/acme';
import { app } from '@rolecall/app';
import { base } from '@rolecall/base';
import { cassandra } from '@rolecall/cassandra';
import { controlPlane } from '@rolecall/control-plane';
import { debconf } from '@rolecall/debconf';
import { docker } from '@rolecall/docker';
import { elasticsearch } from '@rolecall/elasticsearch';
import { etcd } from '@rolecall/etcd';
import { java } from '@rolecall/java';
import { kubelet } from '@rolecall/kubelet';
import { kubernetesObjects } from '@rolecall/kubernetes-objects';
import { loadBalancer } from '@rolecall/load-balancer';
import { logShipping } from '@rolecall/log-shipping';
import { mariadb } from '@rolecall/mariadb';
import { minio } from '@rolecall/minio';
import { nginx } from '@rolecall/nginx';
import { nodeExporter } from '@rolecall/node-exporter';
import { postgresql } from '@rolecall/postgresql';
import { prometheus } from '@rolecall/prometheus';
import { redis } from '@rolecall/redis';
import { restund } from '@rolecall/restund';
import { defineSite, z } from '@rolecall/roles';
import { defineServiceSet } from '@rolecall/service-set';
import { sft } from '@rolecall/sft';
import { timeSync } from '@rolecall/time-sync';
import { waku } from '@rolecall/waku';
import { wireguard } from '@rolecall/wireguard';

const serviceSet = defineServiceSet({ name: 'service-set', settings: z.object({}), services: { api: {} } } as never);

const ROLES = {
  ...{ base, cassandra, debconf, elasticsearch, etcd, java, kubelet, minio, prometheus, redis, restund, sft, waku },
  ...{ acme, app, docker, mariadb, nginx, postgresql, wireguard },
  'control-plane': controlPlane,
  'kubernetes-objects': kubernetesObjects,
  'load-balancer': loadBalancer,
  'log-shipping': logShipping,
  'node-exporter': nodeExporter,
  'service-set': serviceSet,
  'time-sync': timeSync,
};

/**
 * Uses every role under the name of its directory. Only the roles' declarations are read, so no parameters are needed.
 */
export default defineSite({
  name: 'real-roles',
  hosts: { a: {} },
  use: () => {
    for (const [folder, role] of Object.entries(ROLES)) role.on(['a'], {} as never, { as: folder });
  },
});
