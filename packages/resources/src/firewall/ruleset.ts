import { isIPv4 } from 'node:net';
import type { FirewallParams } from './resource.ts';

type Rule = FirewallParams['egress'][number];

/** The controller's addresses and port. */
export interface ControllerEndpoint {
  readonly standbys?: readonly ControllerEndpoint[];
  readonly addresses: readonly string[];
  readonly port: number;
}

export const tableOf = (name: string): string => `rolecall_${name}`;

/**
 * Returns a script that deletes the table whether or not it exists. Prepended to a new table, it makes the replacement
 * atomic.
 */
export const deletionOf = (name: string): string => `table inet ${tableOf(name)}\ndelete table inet ${tableOf(name)}\n`;

const setOf = (elements: readonly (string | number)[]): string => `{ ${elements.join(', ')} }`;

/** Renders a rule as one line per address family, or a single line if it names no peers. */
function linesOf({ user, protocol, ports, peers, action, comment }: Rule, side: 'saddr' | 'daddr'): readonly string[] {
  const userMatch = user === undefined ? [] : [`meta skuid "${user}"`];
  const protocolMatch =
    protocol === 'any'
      ? []
      : ports === undefined
        ? [`meta l4proto ${protocol}`]
        : [`${protocol} dport ${setOf(ports)}`];
  const commentPart = comment === undefined ? [] : [`comment "${comment}"`];
  return peerMatches(peers, side).map((end) =>
    [...userMatch, ...end, ...protocolMatch, action, ...commentPart].join(' '),
  );
}

/**
 * Returns the peer matchers. `self` matches the loopback interface, which carries traffic to any of the host's own
 * addresses.
 */
function peerMatches(peers: Rule['peers'], side: 'saddr' | 'daddr'): readonly (readonly string[])[] {
  if (peers === undefined) return [[]];
  const networks = peers.filter((peer) => peer !== 'self');
  const [ipv4, ipv6] = [networks.filter(isV4Peer), networks.filter((peer) => !isV4Peer(peer))];
  return [
    ...(networks.length < peers.length ? [['oif "lo"']] : []),
    ...(ipv4.length === 0 ? [] : [[`ip ${side} ${setOf(ipv4)}`]]),
    ...(ipv6.length === 0 ? [] : [[`ip6 ${side} ${setOf(ipv6)}`]]),
  ];
}

const isV4Peer = (peer: string): boolean => isIPv4(peer.split('/')[0] ?? '');

const CONTROLLER = 'the controller';

/** Returns the rules that let the agent reach its controllers. They are the same whichever controller leads. */
export const reachLines = (leader: ControllerEndpoint): readonly string[] =>
  leader.standbys === undefined
    ? endpointLines(leader)
    : [...new Set([leader, ...leader.standbys].flatMap(endpointLines))].sort();

const endpointLines = ({ addresses, port }: ControllerEndpoint): readonly string[] =>
  addresses.flatMap((address) =>
    linesOf({ protocol: 'tcp', ports: [port], peers: [address], action: 'accept', comment: CONTROLLER }, 'daddr'),
  );

const chain = (name: string, hook: string, policy: string, lines: readonly string[], priority = 0): string =>
  [
    `  chain ${name} {`,
    `    type filter hook ${hook} priority ${priority}; policy ${policy};`,
    ...lines.map((line) => `    ${line}`),
    '  }',
  ].join('\n');

/** Client and server ports for DHCP and DHCPv6. Their replies aren't part of a tracked connection. */
const DHCP_PORTS = [
  { asks: 68, gives: 67 },
  { asks: 546, gives: 547 },
];

const REPLIES = 'ct state established,related accept';

const ALWAYS = (interfaces: 'iif' | 'oif'): readonly string[] => [
  ...DHCP_PORTS.map(({ asks, gives }) =>
    interfaces === 'iif'
      ? `udp sport ${gives} udp dport ${asks} accept`
      : `udp sport ${asks} udp dport ${gives} accept`,
  ),
  `${interfaces} "lo" accept`,
  // ICMP and ICMPv6, by number because a minimal host has no protocol names.
  'meta l4proto { 1, 58 } accept',
];

/** After connection tracking (-200) and before destination NAT (-100). */
const BEFORE_NAT = -110;

/**
 * Applies the ingress rules before destination NAT, while a packet still has the host's address and the published port.
 * Packets for other addresses pass, so routed traffic, Kubernetes service addresses and the outgoing connections of
 * containers are unaffected. In the forward hook, a published port would look like a Kubernetes service.
 */
const publishedChain = (policy: string, incoming: readonly string[]): string =>
  chain('published', 'prerouting', policy, [REPLIES, 'fib daddr type != local accept', ...incoming], BEFORE_NAT);

/** Renders the `nft -f` script that replaces the whole table. */
export function rulesetOf(params: FirewallParams, reach: ControllerEndpoint | undefined): string {
  const { name, ingress, egress, ingressPolicy, egressPolicy } = params;
  const incoming = [...ALWAYS('iif'), ...ingress.flatMap((rule) => linesOf(rule, 'saddr'))];
  const linesFor = (rules: readonly Rule[]) => rules.flatMap((rule) => linesOf(rule, 'daddr'));
  const outgoing = [
    REPLIES,
    ...linesFor(egress.filter(({ user }) => user !== undefined)),
    ...ALWAYS('oif'),
    ...(reach === undefined ? [] : reachLines(reach)),
    ...linesFor(egress.filter(({ user }) => user === undefined)),
  ];
  return [
    `${deletionOf(name)}table inet ${tableOf(name)} {`,
    ...(params.publishedPorts === 'filter' ? [publishedChain(ingressPolicy, incoming)] : []),
    chain('ingress', 'input', ingressPolicy, [REPLIES, ...incoming]),
    chain('egress', 'output', egressPolicy, outgoing),
    '}',
    '',
  ].join('\n');
}

export const filtersPublished = (ruleset: string): boolean => ruleset.includes('chain published {');

const isControllerRule = (line: string): boolean => line.endsWith(`accept comment "${CONTROLLER}"`);

/** Removes the controller's rules from a ruleset, because they depend on the host rather than the site. */
export const withoutReach = (ruleset: string): string =>
  ruleset
    .split('\n')
    .filter((line) => !isControllerRule(line))
    .join('\n');

/** Extracts the controller's rules from a ruleset. */
export const reachIn = (ruleset: string): readonly string[] =>
  ruleset
    .split('\n')
    .filter(isControllerRule)
    .map((line) => line.trim());
