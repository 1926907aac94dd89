import { etcd } from '@rolecall/etcd';
import { patroni } from '@rolecall/postgresql';
import { defineSite, z } from '@rolecall/roles';

/** Three PostgreSQL members with backups in a shared directory. The client runs on the host of etcd. */
export default defineSite({
  name: 'patroni',
  parameters: z.object({
    etcd: z.string(),
    connections: z.number().default(100),
    access: z.enum(['read', 'write']).default('write'),
  }),
  hosts: {
    'kv-1': {},
    'db-1': { labels: { server: 'a' } },
    'db-2': { labels: { server: 'b' } },
    'db-3': { labels: { server: 'c' } },
  },
  use: ({ host, secret, parameters }) => {
    const store = etcd.on('kv-1', { release: { version: '3.6.16', sha256: parameters.etcd } });
    const login = { password: secret('password'), clients: [host('kv-1').address] };
    patroni.on(['db-1', 'db-2', 'db-3'], {
      ...{ version: 15, etcd: store.cluster, tune: false, metrics: true },
      databases: { shop: login },
      users: { reports: { ...login, databases: { shop: parameters.access } } },
      settings: { max_connections: parameters.connections },
      backups: { path: '/mnt/shared/repository' },
    });
  },
});
