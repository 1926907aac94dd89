import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import type { Listener, Network, Outgoing } from '../contract/network.ts';
import { clientsOf } from '../host/clients.ts';
import { acceptsPacket, type Chain, chainIn, isOpen, isOpenToAll, splitByRules } from './chain.ts';
import type { Published } from './netfilter/analysis.ts';
import { contains } from './netfilter/ranges.ts';
import { describeGroups } from './port-list.ts';
import { filtersPublished } from './ruleset.ts';

/** The start of the kernel's ephemeral port range, which client sockets use. */
const FIRST_EPHEMERAL = 32_768;
/** Maximum number of addresses to list. The rest are counted. */
const MAX_NAMED = 3;

/**
 * Describes the listeners, published ports and connections that the new rules would block. `published` is undefined if
 * the host's NAT rules could not be read.
 */
export function closedBy(
  { listeners, outgoing }: Network,
  previous: string,
  next: string,
  published: readonly Published[] | undefined,
): readonly DiagnosticText[] {
  const [before, after] = [previous, next].map((rules) => chainIn(rules, 'ingress')) as [Chain, Chain];
  const isCertain = published !== undefined || filtersPublished(next);
  const closedListeners = listeners.flatMap((listener) => {
    const { transport, port } = listener;
    const diverted = (published ?? []).filter(
      (entry) => entry.transport === transport && contains(entry.ports, [port, port]),
    );
    // Docker and podman listen on the ports that they publish, but NAT diverts the connections before they get there.
    if (diverted.some(({ isPartial }) => !isPartial)) return [];
    return closedTo(listener, before, after, isCertain && diverted.length === 0 ? 'closes' : 'may close') ?? [];
  });
  return [
    ...closedListeners,
    ...closedPublished(published ?? [], chainIn(previous, 'published'), chainIn(next, 'published')),
    ...blockedOutgoing(outgoing, chainIn(previous, 'egress'), chainIn(next, 'egress')),
  ];
}

/** The host has no sockets for the clients of a published port, so they cannot be counted. */
function closedPublished(published: readonly Published[], before: Chain, after: Chain): readonly DiagnosticText[] {
  const affected = splitByRules(published, [before, after]).flatMap((entry) => {
    const port = { transport: entry.transport, port: entry.ports[0] };
    if (isOpen(before, port) && !isOpen(after, port)) return [{ ...entry, isClosed: true }];
    return isOpenToAll(before, port) && !isOpenToAll(after, port) ? [{ ...entry, isClosed: false }] : [];
  });
  return describeGroups(
    affected,
    ({ publisher, isClosed }) => `${publisher} ${isClosed}`,
    ({ text, pronoun }, { publisher, isClosed }) =>
      diagnostic(
        'firewall_blocks_traffic',
        `${isClosed ? `closes ${text}` : `limits ${text} to the allowed peers`}: ${publisher} publishes ${pronoun}`,
      ),
  );
}

function closedTo(listener: Listener, before: Chain, after: Chain, verb: string): DiagnosticText | undefined {
  const { transport, port, isLocal, program, clients } = listener;
  if (isLocal || (transport === 'udp' && port >= FIRST_EPHEMERAL) || !isOpen(before, listener)) return undefined;
  const named = `port ${port}${transport === 'udp' ? '/udp' : ''}`;
  if (!isOpen(after, listener)) {
    const busy = clientsOf([listener]);
    return diagnostic(
      'firewall_blocks_traffic',
      `${verb} ${named}: ${program} listens there${busy === '' ? '' : `, with ${busy}`}`,
    );
  }
  const others = [...clients.keys()].filter((peer) => peer !== '');
  const blocked = others.filter(
    (peer) => acceptsPacket(before, { transport, port, peer }) && !acceptsPacket(after, { transport, port, peer }),
  );
  if (blocked.length === 0) return undefined;
  return diagnostic(
    'firewall_blocks_traffic',
    `${verb} ${named} to ${blocked.length} of ${others.length} connected hosts (${summarize(blocked)}): ${program} listens there`,
  );
}

function blockedOutgoing(outgoing: readonly Outgoing[], before: Chain, after: Chain): readonly DiagnosticText[] {
  const blocked = outgoing.filter(({ address: peer, port }) => {
    const packet = { transport: 'tcp', port, peer } as const;
    return acceptsPacket(before, packet) && !acceptsPacket(after, packet);
  });
  const destinations = blocked.map(({ address, port }) =>
    address.includes(':') ? `[${address}]:${port}` : `${address}:${port}`,
  );
  return destinations.length === 0
    ? []
    : [
        diagnostic(
          'firewall_blocks_traffic',
          `blocks new connections to ${summarize(destinations)}, which this host is using`,
        ),
      ];
}

const summarize = (names: readonly string[]): string => {
  const sorted = names.toSorted();
  const more = sorted.length - MAX_NAMED;
  return more > 0 ? `${sorted.slice(0, MAX_NAMED).join(', ')} and ${more} more` : sorted.join(', ');
};
