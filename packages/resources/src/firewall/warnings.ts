import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
import { acceptsPacket, type Chain, chainIn, isOpen, isOpenToAll, splitByRules } from './chain.ts';
import { redirectedPorts, shadowedPorts } from './ineffective-rules.ts';
import type { Analysis, Obstacle } from './netfilter/analysis.ts';
import { ALL_PORTS, EVERY_ADDRESS, familyOf, parseNetwork, parsePorts, splitAt } from './netfilter/ranges.ts';
import { describeGroups, type Ports } from './port-list.ts';
import type { FirewallParams } from './resource.ts';
import { filtersPublished, rulesetOf, withoutReach } from './ruleset.ts';

type IngressRule = FirewallParams['ingress'][number];
/** The other firewalls, for traffic in one direction. */
type OtherFirewalls = Pick<Analysis, 'ports' | 'families' | 'obstacles'>;

const NO_NFT = diagnostic(
  'check_skipped',
  'nft is not installed, so only iptables was checked for published ports and other firewalls',
);

/** Returns warnings about ports that will be more, or less, reachable than the firewall's rules say. */
export function reachabilityWarnings(params: FirewallParams, analysis: Analysis): readonly DiagnosticText[] {
  const ingress = chainIn(rulesetOf(params, undefined), 'ingress');
  const restricts = !ingress.accepts || ingress.rules.some(({ accepts }) => !accepts);
  return [
    ...(params.publishedPorts === undefined && restricts ? unfilteredPorts(ingress, analysis) : []),
    ...blockedPorts(params.ingress, ingress, analysis),
    ...redirectedPorts(ingress, analysis),
    ...shadowedPorts(ingress),
    ...(analysis.netfilter.hasNft ? [] : [NO_NFT]),
  ];
}

/** Describes the ports that an `egress` rule allows but another firewall blocks. */
export function outgoingWarnings(params: FirewallParams, analysis: Analysis): readonly DiagnosticText[] {
  const { ports, families } = analysis;
  const others = { ports, families, obstacles: analysis.outgoingObstacles.bind(analysis) };
  // One user's rules don't shadow another user's.
  const warnings = [...Map.groupBy(params.egress, ({ user }) => user).values()].flatMap((rules) => {
    const egress = rules.map(({ user: _, ...rule }) => ({
      ...rule,
      peers: rule.peers?.filter((peer) => peer !== 'self'),
    }));
    return blockedPorts(egress, chainIn(rulesetOf({ ...params, egress }, undefined), 'egress'), others, 'outgoing ');
  });
  return [...new Set(warnings)];
}

const declaredRules = ({ rules }: Chain): IngressRule[] =>
  rules.map((rule) => ({
    protocol: rule.transport ?? 'any',
    ports: rule.ports?.map(([first, last]) => `${first}-${last}`),
    peers: rule.networks?.slice(),
    action: rule.accepts ? 'accept' : 'drop',
  }));

/**
 * Returns parameters with the rules of a saved ruleset, for a rollback. Rules look the same whether
 * `publishedPorts` was 'open' or omitted, so only `params` can say that open ports are accepted.
 */
export function withRulesOf(ruleset: string, params: FirewallParams): FirewallParams {
  const ingress = chainIn(ruleset, 'ingress');
  const unfiltered = params.publishedPorts === 'open' ? 'open' : undefined;
  return {
    ...params,
    ingressPolicy: ingress.accepts ? 'accept' : 'drop',
    publishedPorts: filtersPublished(ruleset) ? 'filter' : unfiltered,
    ingress: declaredRules(ingress),
    egress: declaredRules(chainIn(withoutReach(ruleset), 'egress')),
  };
}

/** Describes the published ports that the ingress rules would restrict if they applied. */
function unfilteredPorts(ingress: Chain, analysis: Analysis): readonly DiagnosticText[] {
  const unfiltered = splitByRules(analysis.published, [ingress]).flatMap((published) => {
    const { family, transport, ports, translation, isRedirect } = published;
    const [port] = ports;
    if (isOpenToAll(ingress, { transport, port })) return [];
    if (isRedirect && !isOpen(ingress, { transport, port: translation.port ?? port })) return [];
    const obstacles = analysis.obstacles(transport, port, EVERY_ADDRESS[family]).map(({ blocks }) => blocks);
    return obstacles.includes('all') ? [] : [{ ...published, isCertain: !obstacles.includes('unknown') }];
  });
  const known = describeGroups(
    unfiltered,
    ({ publisher, isCertain }) => `${publisher} ${isCertain}`,
    ({ text, isPlural, pronoun }, { publisher, isCertain }) =>
      diagnostic(
        'firewall_bypassed',
        `${text} ${isCertain ? (isPlural ? 'stay' : 'stays') : 'may stay'} open: ${publisher} publishes ${pronoun}, and published ports bypass the ingress rules`,
      ),
  );
  const unknown = [...analysis.unknownNat].map((owner) =>
    diagnostic(
      'firewall_bypassed',
      `${owner} has NAT rules that could not be evaluated, and any ports that they publish stay open`,
    ),
  );
  return [...known, ...unknown];
}

/** Describes the ports that a rule allows but another firewall blocks. */
function blockedPorts(
  rules: readonly IngressRule[],
  ingress: Chain,
  analysis: OtherFirewalls,
  prefix = '',
): readonly DiagnosticText[] {
  const boundaries = [...analysis.ports, ...ingress.rules.flatMap(({ ports = [] }) => ports)];
  const blocked = rules
    .filter(({ action }) => action === 'accept')
    .flatMap((rule) =>
      portsOf(rule)
        .flatMap(({ transport, ports }) => splitAt(ports, boundaries).map((part) => ({ transport, ports: part })))
        .flatMap((ports) =>
          obstaclesFor(rule, ports, ingress, analysis).map((obstacle) => ({ ...ports, ...obstacle })),
        ),
    );
  return describeGroups(
    blocked,
    ({ owner, blocks }) => `${owner} ${blocks}`,
    ({ text, isPlural, pronoun }, { owner, blocks }) => {
      const effect = {
        all: `blocks ${pronoun}`,
        some: `blocks ${pronoun} for some of the allowed peers`,
        unknown: `may block ${pronoun}: its rules could not be fully evaluated`,
      }[blocks];
      const message = `${prefix}${text} ${isPlural ? 'are' : 'is'} allowed here, but ${owner} ${effect}`;
      return diagnostic(blocks === 'unknown' ? 'check_skipped' : 'port_blocked', message);
    },
  );
}

function portsOf({ protocol, ports }: IngressRule): readonly Ports[] {
  const ranges = ports?.map((port) => parsePorts(String(port))).filter((range) => range !== undefined) ?? [ALL_PORTS];
  const transports = protocol === 'any' ? (['tcp', 'udp'] as const) : [protocol];
  return transports.flatMap((transport) => ranges.map((range) => ({ transport, ports: range })));
}

/** Returns one obstacle per firewall, combined over the rule's peers. Peers that an earlier rule drops are skipped. */
function obstaclesFor(
  { peers }: IngressRule,
  { transport, ports: [port] }: Ports,
  ingress: Chain,
  analysis: OtherFirewalls,
): readonly Obstacle[] {
  const sources =
    peers === undefined
      ? analysis.families.filter(() => isOpen(ingress, { transport, port })).map((family) => EVERY_ADDRESS[family])
      : peers
          .filter((peer) => acceptsPacket(ingress, { transport, port, peer: peer.split('/')[0] ?? peer }))
          .map(parseNetwork)
          .filter((source) => source !== undefined)
          .filter((source) => analysis.families.includes(familyOf(source)));
  const perSource = sources.map((source) => analysis.obstacles(transport, port, source));
  return [...Map.groupBy(perSource.flat(), ({ owner }) => owner)].map(([owner, found]): Obstacle => {
    const blocksAll = (obstacles: readonly Obstacle[]): boolean =>
      obstacles.some((obstacle) => obstacle.owner === owner && obstacle.blocks === 'all');
    if (perSource.every(blocksAll)) return { owner, blocks: 'all' };
    return { owner, blocks: found.every(({ blocks }) => blocks === 'unknown') ? 'unknown' : 'some' };
  });
}
