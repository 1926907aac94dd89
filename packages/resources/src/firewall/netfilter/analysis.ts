import { Evaluator, type Outcome } from './evaluate.ts';
import type { BaseChain, Netfilter, Packet, Table, Translation, Transport } from './model.ts';
import {
  type AddressRange,
  ALL_PORTS,
  contains,
  EVERY_ADDRESS,
  type Family,
  familyOf,
  overlaps,
  type PortRange,
  splitAt,
} from './ranges.ts';

/** Ports of the host that destination NAT sends elsewhere, usually to a container. */
export interface Published {
  readonly family: Family;
  readonly transport: Transport;
  readonly ports: PortRange;
  /** The program that created the NAT rule, such as `Docker`. */
  readonly publisher: string;
  readonly translation: Translation;
  /** True if the target is this host, so that the packet passes the input hook. */
  readonly isRedirect: boolean;
  /** True if some connections may still reach a program that listens on the port. */
  readonly isPartial: boolean;
  /** True if it applies to an ordinary client that connects through the host's main interface. */
  readonly isTypical: boolean;
}

/** Another firewall that drops connections from `all` clients or from `some`, or whose effect is `unknown`. */
export interface Obstacle {
  readonly owner: string;
  readonly blocks: 'all' | 'some' | 'unknown';
}

/** Destination NAT happens at this priority of the prerouting hook. */
const NAT_PRIORITY = -100;

/** Names the program that manages a table, or else the table. */
function ownerOf({ backend, family, name, chains }: Table): string {
  // Disabling ufw leaves its chains behind, but empty.
  if (['ufw-before-input', 'ufw6-before-input'].some((chain) => chains.get(chain)?.length)) return 'ufw';
  if (name === 'firewalld') return 'firewalld';
  if (backend === 'nftables') return `the nftables table ${family} ${name}`;
  return `the ${family === 'ip' ? 'iptables' : 'ip6tables'} table ${name}`;
}

/** Names the container software that created a NAT rule, if any did. */
function engineOf(table: Table, { chain }: Translation): string | undefined {
  const names = `${table.name} ${chain}`;
  if (/docker/i.test(names)) return 'Docker';
  if (/netavark/i.test(names)) return 'podman';
  if (/kube-/i.test(names)) return 'Kubernetes';
  return /\bcni[-_]/i.test(names) ? 'a container runtime' : undefined;
}

const isOnly = (outcomes: ReadonlySet<Outcome>, outcome: Outcome): boolean =>
  outcomes.size === 1 && outcomes.has(outcome);

/** Predicts how a host's other rules treat connections from other machines. Throws if there are too many rules. */
export class Analysis {
  /** The address families in which the host can be reached. */
  readonly families: readonly Family[];
  /** Every range of destination ports that a rule mentions. */
  readonly ports: readonly PortRange[];
  readonly published: Published[] = [];
  /** The owners of NAT rules that may publish further ports, but could not be evaluated. */
  readonly unknownNat = new Set<string>();
  readonly netfilter: Netfilter;
  readonly #evaluator = new Evaluator();

  constructor(netfilter: Netfilter) {
    this.netfilter = netfilter;
    this.families = [...new Set(netfilter.addresses.map(({ address }) => familyOf(address)))];
    this.ports = netfilter.tables.flatMap(({ ports }) => ports);
    for (const family of this.families) {
      for (const [table, chain] of this.#baseChains(family, 'nat')) {
        if (chain.hook !== 'prerouting') continue;
        for (const transport of ['tcp', 'udp'] as const) this.#findPublished(table, chain, family, transport);
      }
    }
  }

  /** Returns the other firewalls that keep clients in `source` from connecting to a port of this host. */
  obstacles(transport: Transport, port: number, source: AddressRange): readonly Obstacle[] {
    const family = familyOf(source);
    this.#evaluator.spend(this.published.length + 1);
    const published = this.published.find(
      (entry) => entry.family === family && entry.transport === transport && contains(entry.ports, [port, port]),
    );
    const lastHook = published === undefined || published.isRedirect ? 'input' : 'forward';
    return this.#baseChains(family, 'filter').flatMap(([table, chain]): readonly Obstacle[] => {
      if (chain.hook !== 'prerouting' && chain.hook !== lastHook) return [];
      const isAfterNat = chain.hook !== 'prerouting' || chain.priority > NAT_PRIORITY;
      const outcomesFor = (isTypical: boolean): ReadonlySet<Outcome> => {
        const packet = this.#packet(transport, port, source, isTypical);
        return this.#evaluator.outcomes(
          table,
          chain,
          isAfterNat && published ? this.#translate(packet, published) : packet,
        );
      };
      const typical = outcomesFor(true);
      if (isOnly(typical, 'accept')) return [];
      if (!isOnly(typical, 'drop')) return [{ owner: ownerOf(table), blocks: 'unknown' }];
      return [{ owner: ownerOf(table), blocks: isOnly(outcomesFor(false), 'drop') ? 'all' : 'some' }];
    });
  }

  /** Returns the other firewalls that keep this host from connecting to a port of a typical server in `peer`. */
  outgoingObstacles(transport: Transport, port: number, peer: AddressRange): readonly Obstacle[] {
    const family = familyOf(peer);
    const addresses = this.netfilter.addresses.filter(({ address }) => familyOf(address) === family);
    const output = addresses.find(({ subnet }) => contains(subnet, peer)) ?? addresses[0];
    if (output === undefined) return [];
    const packet = {
      ...this.#packet(transport, port, output.address, true),
      destinations: [peer],
      input: '',
      output,
      isOutgoing: true,
    };
    return this.#baseChains(family, 'filter').flatMap(([table, chain]): readonly Obstacle[] => {
      if (chain.hook !== 'output' && chain.hook !== 'postrouting') return [];
      const outcomes = this.#evaluator.outcomes(table, chain, packet);
      return isOnly(outcomes, 'accept')
        ? []
        : [{ owner: ownerOf(table), blocks: isOnly(outcomes, 'drop') ? 'all' : 'unknown' }];
    });
  }

  /** Returns true if the firewall's own table, as it is in the kernel, certainly drops all connections to a port. */
  isClosedByOwnTable(transport: Transport, port: number): boolean {
    const { own } = this.netfilter;
    const chains = own?.baseChains.filter(({ type, hook }) => type === 'filter' && hook === 'input') ?? [];
    if (own === undefined || this.families.length === 0) return false;
    return this.families.every((family) => {
      const packet = this.#packet(transport, port, EVERY_ADDRESS[family], false);
      return chains.some((chain) => isOnly(this.#evaluator.outcomes(own, chain, packet), 'drop'));
    });
  }

  /** Counts other work towards the limit on an analysis. Throws once it is used up. */
  spend(steps: number): void {
    this.#evaluator.spend(steps);
  }

  #baseChains(family: Family, type: 'nat' | 'filter'): readonly (readonly [Table, BaseChain])[] {
    return this.netfilter.tables
      .filter((table) => table.family === 'inet' || table.family === (family === 'ipv4' ? 'ip' : 'ip6'))
      .flatMap((table) =>
        table.baseChains.filter((chain) => chain.type === type).map((chain) => [table, chain] as const),
      );
  }

  /** A typical client calls the host's address in its own network, or else the address on the default route. */
  #packet(transport: Transport, port: number, source: AddressRange, isTypical: boolean): Packet {
    const family = familyOf(source);
    const addresses = this.netfilter.addresses.filter(({ address }) => familyOf(address) === family);
    const entry = isTypical ? (addresses.find(({ subnet }) => overlaps(subnet, source)) ?? addresses[0]) : undefined;
    const destinations = (entry === undefined ? addresses : [entry]).map(({ address }) => address);
    return { family, transport, port, source, destinations, input: entry?.interface, isTranslated: false, isTypical };
  }

  #translate(packet: Packet, { translation: { address, port = packet.port } }: Published): Packet {
    if (address === undefined) return { ...packet, port, isTranslated: true };
    const output = this.netfilter.addresses.find(({ subnet }) => contains(subnet, address));
    return { ...packet, port, destinations: [address], output, isTranslated: true };
  }

  #findPublished(table: Table, chain: BaseChain, family: Family, transport: Transport): void {
    for (const ports of splitAt(ALL_PORTS, table.ports)) {
      const packet = this.#packet(transport, ports[0], EVERY_ADDRESS[family], false);
      const outcomes = this.#evaluator.outcomes(table, chain, packet);
      const translation = [...outcomes].find((outcome) => typeof outcome === 'object');
      if (outcomes.has('unknown')) this.unknownNat.add(ownerOf(table));
      if (translation === undefined) continue;
      const { address } = translation;
      const isRedirect = address === undefined || packet.destinations.some((own) => contains(own, address));
      const engine = engineOf(table, translation);
      const publisher = engine ?? `a NAT rule in ${ownerOf(table)}`;
      // If an engine publishes a port on only one address, the listener on that port is the engine itself.
      const isPartial = engine === undefined && [...outcomes].some((outcome) => typeof outcome !== 'object');
      const typical = this.#packet(transport, ports[0], EVERY_ADDRESS[family], true);
      const isTypical = !isPartial || this.#evaluator.outcomes(table, chain, typical).has(translation);
      this.published.push({ family, transport, ports, publisher, translation, isRedirect, isPartial, isTypical });
    }
  }
}
