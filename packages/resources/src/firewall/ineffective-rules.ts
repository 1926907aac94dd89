import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { appliesTo, type Chain, type Packet, type Rule, splitByRules } from './chain.ts';
import type { Analysis } from './netfilter/analysis.ts';
import {
  type AddressRange,
  ALL_PORTS,
  contains,
  EVERY_ADDRESS,
  type Family,
  mergeRanges,
  parseNetwork,
} from './netfilter/ranges.ts';
import { describeGroups, type Ports } from './port-list.ts';

const peersOf = ({ networks }: Rule): readonly AddressRange[] =>
  networks?.map(parseNetwork).filter((range) => range !== undefined) ?? Object.values(EVERY_ADDRESS);

/**
 * Describes the allowed ports that NAT redirects to a blocked port of this host. The input hook comes after NAT, so the
 * ingress rules see the new port.
 */
export function redirectedPorts(ingress: Chain, analysis: Analysis): readonly DiagnosticText[] {
  const redirects = analysis.published.filter(({ isRedirect, isTypical }) => isRedirect && isTypical);
  const blocked = splitByRules(redirects, [ingress]).flatMap((redirect) => {
    const { family, transport, ports, translation } = redirect;
    if (translation.port === undefined) return [];
    const target = { transport, port: translation.port };
    const blocks = lostPeers(ingress, { transport, port: ports[0] }, target, family, analysis);
    const to = `port ${target.port}${transport === 'udp' ? '/udp' : ''}`;
    return blocks === undefined ? [] : [{ ...redirect, to, blocks }];
  });
  return describeGroups(
    blocked,
    ({ publisher, to, blocks }) => `${publisher} ${to} ${blocks}`,
    ({ text, isPlural, pronoun }, { publisher, to, blocks }) =>
      diagnostic(
        'port_blocked',
        `${text} ${isPlural ? 'are' : 'is'} allowed here, but ${publisher} redirects ${pronoun} to ${to}, which this firewall blocks${blocks === 'some' ? ' for some of the allowed peers' : ''}`,
        `allow ${to} too`,
      ),
  );
}

type Port = Omit<Packet, 'peer'>;

/** Returns how many of the peers that may reach `port` cannot reach `target`, or undefined if all can. */
function lostPeers(chain: Chain, port: Port, target: Port, family: Family, analysis: Analysis) {
  const rules = chain.rules
    .filter((rule) => appliesTo(rule, port) || appliesTo(rule, target))
    .map((rule) => ({ rule, ranges: peersOf(rule) }));
  // The verdict only changes at the edge of a network, so those addresses stand for all others.
  const edges = [EVERY_ADDRESS[family], ...rules.flatMap(({ ranges }) => ranges)]
    .flatMap(([first, last]) => [first, last + 1n])
    .filter((address) => contains(EVERY_ADDRESS[family], [address, address]));
  analysis.spend(edges.length * rules.reduce((sum, { ranges }) => sum + ranges.length, 1));
  const accepts = (to: Port, address: bigint): boolean =>
    rules.find(({ rule, ranges }) => appliesTo(rule, to) && ranges.some((range) => contains(range, [address, address])))
      ?.rule.accepts ?? chain.accepts;
  const allowed = edges.filter((address) => accepts(port, address));
  const lost = allowed.filter((address) => !accepts(target, address));
  if (lost.length === 0) return undefined;
  return lost.length === allowed.length ? 'all' : 'some';
}

/**
 * Describes the ports that a rule drops or rejects in vain, because an earlier rule accepts them from all of its peers.
 * A rule that is only partly covered is the usual way to write an exception, and is not reported.
 */
export function shadowedPorts({ rules }: Chain): readonly DiagnosticText[] {
  const shadowed = rules.flatMap((rule, index): readonly Ports[] => {
    if (rule.accepts) return [];
    const earlier = rules
      .slice(0, index)
      .filter(({ accepts, transport }) => accepts && (transport === undefined || transport === rule.transport));
    return (rule.ports ?? [ALL_PORTS])
      .filter((ports) =>
        earlier.some(
          (other) =>
            mergeRanges(other.ports ?? [ALL_PORTS]).some((range) => contains(range, ports)) && coversPeers(other, rule),
        ),
      )
      .map((ports) => ({ transport: rule.transport ?? 'tcp', ports }));
  });
  return describeGroups(
    shadowed,
    () => '',
    ({ text, pronoun }) =>
      diagnostic(
        'firewall_rule_shadowed',
        `the rule that blocks ${text} has no effect, because an earlier rule allows ${pronoun}`,
      ),
  );
}

function coversPeers(outer: Rule, inner: Rule): boolean {
  const ranges = peersOf(outer);
  return peersOf(inner).every((peer) => ranges.some((range) => contains(range, peer)));
}
