import type { ServerInput, SizeInput } from '@rolecall/roles';

/**
 * Production host sizes, per host. They come from Wire's implementation plan, which is unchanged in the
 * wire-server-deploy documentation (2026-06). The plan gives no CPU count for Kubernetes, so it gets the six that
 * remain of a server's eleven. Conference calls need one more CPU on each Kubernetes host per 100 participants, which
 * the `sft` role adds automatically.
 */
export const PRODUCTION: Readonly<Record<string, SizeInput>> = {
  cassandra: { hosts: 3, cpus: 2, memory: '4GB', disk: '80GB', ownDisk: true },
  minio: { hosts: 3, cpus: 1, memory: '2GB', disk: '400GB', ownDisk: true, filesystems: ['xfs'] },
  elasticsearch: { hosts: 3, cpus: 1, memory: '2GB', disk: '60GB' },
  // The minimum in wire-server-deploy's page about PostgreSQL. Its memory and disk add to Elasticsearch's.
  patroni: { hosts: 3, cpus: 2, memory: '2GB', disk: '50GB' },
  // Includes etcd and SFT, which share these hosts.
  kubernetes: { hosts: 3, cpus: 6, memory: '8GB', disk: '40GB' },
  etcd: { hosts: 3, cpus: 0, memory: 0, disk: 0 },
  sft: { hosts: 3, memory: 0, disk: 0 },
  restund: { hosts: 2, cpus: 1, memory: '2GB', disk: '10GB' },
  'admin-host': { hosts: 1, cpus: 1, memory: '4GB', disk: '40GB' },
  'asset-host': { hosts: 1, cpus: 1, memory: '4GB', disk: '100GB' },
};

const WITHOUT: ServerInput = { cpus: 13, memory: '20GB', disk: '640GB' };

/**
 * Capacity of each physical server, for these hosts and 100 conference call participants. The first server also
 * runs the admin and asset hosts.
 */
export const SERVERS: Readonly<Record<string, ServerInput>> = {
  'server-1': { cpus: 15, memory: '28GB', disk: '780GB' },
  'server-2': WITHOUT,
  'server-3': WITHOUT,
};

/** Sizes for a single-host demo, from the wire-server-deploy documentation (2026-06) for Ubuntu 24.04. */
export const DEMO: Readonly<Record<string, SizeInput>> = {
  kubernetes: { hosts: 1, cpus: 16, memory: '16GB', disk: '200GB' },
  // These share the Kubernetes host.
  cassandra: { hosts: 1, cpus: 0, memory: 0, disk: 0 },
  elasticsearch: { hosts: 1, cpus: 0, memory: 0, disk: 0 },
  minio: { hosts: 1, cpus: 0, memory: 0, disk: 0 },
  etcd: { hosts: 1, cpus: 0, memory: 0, disk: 0 },
  postgresql: { hosts: 1, cpus: 0, memory: 0, disk: 0 },
  sft: { hosts: 1, memory: 0, disk: 0 },
  restund: { hosts: 1, cpus: 0, memory: 0, disk: 0 },
};
