import type { Later, SiteContext } from '@rolecall/roles';
import { type Layout, nodesOf, RANGES, withSpares } from './layout.ts';
import { privatePorts } from './roles/private-ports.ts';

export const SFT_PORT = 8585;

const PORTS = {
  cassandra: { port: 9042, memberPorts: [7000] },
  elasticsearch: { port: 9200, memberPorts: [9300] },
  minio: { port: 9000 },
  // Pods may read the metrics. Requests come through the proxies on the same hosts.
  sft: { port: 49_090, memberPorts: [SFT_PORT] },
};

/** A pod's connections come from its node's address, or from its own if the service runs on that node. */
export const podAddresses = ({ host }: SiteContext, layout: Layout): Later<string>[] => [
  ...nodesOf(layout).map((name) => host(name).address),
  RANGES.pods,
];

/** Admits only Kubernetes and the service's own hosts. Apply the service after it, so that it is never exposed. */
export const protect = (context: SiteContext, layout: Layout, service: keyof typeof PORTS) =>
  privatePorts.on(
    withSpares(layout, layout.hosts[service]),
    { ...PORTS[service], clients: podAddresses(context, layout) },
    { as: `${service}-ports`, after: layout.after },
  );
