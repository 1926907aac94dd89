import type { SiteContext } from '@rolecall/roles';
import { useConferences, useRelays } from './calls.ts';
import { useCharts, useKubernetes } from './cluster.ts';
import { useDatabases } from './databases.ts';
import type { Layout } from './layout.ts';
import { helmValues } from './roles/helm-values.ts';

/** Sets up everything that Wire's services connect to, and writes the Helm values that tell them how. */
export function useInfrastructure(context: SiteContext, layout: Layout): void {
  const tls = { chain: context.secret('tls/chain'), key: context.secret('tls/key') };
  const helmHost = layout.hosts.controlPlanes.slice(0, 1);
  const databases = useDatabases(context, layout);
  const turn = useRelays(context, layout);
  const sftUrl = useConferences(context, layout, tls);
  const cluster = useKubernetes(layout, databases);
  const rabbitmq = useCharts(context, helmHost, [cluster]);
  helmValues.on(helmHost, {
    cassandra: { replication: databases.cassandra.replication },
    postgresql: databases.postgresql,
    minio: databases.minio.login,
    rabbitmq,
    turn,
    sftUrl,
    tls,
  });
}
