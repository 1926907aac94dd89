import { type Declared, firewall, type Host } from '@rolecall/roles';
import { endsOf } from './ends.ts';
import { PRIVATE } from './networks.ts';
import type { Params } from './params.ts';

/**
 * Restricts relayed traffic to other clients, the public internet and the networks in `allow`. Any user of the calling
 * service can become a client, while the relay sits in a network that trusts it. Relays keep using `oldRanges` until
 * they restart.
 */
export function egress(
  uid: number,
  peers: readonly Host[],
  params: Params,
  oldRanges: readonly string[] = [],
): Declared {
  const { allow, relay } = params;
  const user = `${uid}`;
  const relays = [...new Set(peers.flatMap((peer) => Object.values(endsOf(peer, params))))];
  const ranges = [`${relay.first}-${relay.last}`, ...oldRanges];
  return firewall('restund', {
    ingressPolicy: 'accept',
    egress: [
      ...ranges.map((range) => ({
        user,
        protocol: 'udp' as const,
        ports: [range],
        peers: ['self', ...relays],
        comment: 'clients of the relays',
      })),
      { user, protocol: 'any', peers: ['self'], action: 'drop', comment: 'services of this host' },
      ...(allow.length === 0 ? [] : [{ user, protocol: 'any', peers: allow, comment: 'allowed' } as const]),
      { user, protocol: 'any', peers: [...PRIVATE], action: 'drop', comment: 'private networks' },
    ],
  });
}
