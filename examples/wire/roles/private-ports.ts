import { defineRole, firewall, pkg, z } from '@rolecall/roles';

/**
 * Protects a service that has no login, or no TLS. Other ports are left alone, so it works next to any other firewall.
 */
export const privatePorts = defineRole({
  name: 'private-ports',
  params: z.object({
    /** The port for `clients` and the role's own hosts. */
    port: z.int(),
    /** Addresses and networks. */
    clients: z.array(z.string()).min(1),
    /** Ports for the role's own hosts only. */
    memberPorts: z.array(z.int()).default([]),
  }),
  resources: ({ use, peers, params: { port, clients, memberPorts } }) => [
    pkg('nftables'),
    firewall(use.replaceAll('-', '_'), {
      ingressPolicy: 'accept',
      ingress: [
        { ports: [port, ...memberPorts], peers: peers.map(({ address }) => address), comment: 'members' },
        { ports: [port], peers: clients, comment: 'clients' },
        { ports: [port, ...memberPorts], action: 'reject' },
      ],
    }),
  ],
});
