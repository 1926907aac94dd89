import type { AddressRange, Family, PortRange } from './ranges.ts';

export type Transport = 'tcp' | 'udp';

/** The first packet of a connection from or to another machine. */
export interface Packet {
  /** Set if this host is the client. */
  readonly isOutgoing?: boolean;
  readonly family: Family;
  readonly transport: Transport;
  readonly port: number;
  /** The client has one of these addresses. */
  readonly source: AddressRange;
  /** The packet is sent to one of these addresses. */
  readonly destinations: readonly AddressRange[];
  /** The interface that it arrives on, if known. */
  readonly input: string | undefined;
  /** The network that it is forwarded to, if known. The client is outside that network. */
  readonly output?: HostAddress | undefined;
  /** True after destination NAT. */
  readonly isTranslated: boolean;
  /**
   * True for an ordinary client, which no rule singles out and which is within all rate limits. If false, the packet
   * stands for every client in `source`.
   */
  readonly isTypical: boolean;
}

/** Tests a packet. Returns undefined if it may or may not match. */
export type Condition = (packet: Packet) => boolean | undefined;

/** Destination NAT. Without an address, it redirects to this host. Without a port, it keeps the packet's. */
export interface Translation {
  readonly do: 'translate';
  readonly address: AddressRange | undefined;
  readonly port: number | undefined;
  /** The chain that holds the rule, which shows what created it. */
  readonly chain: string;
}

export type Action =
  | { readonly do: 'accept' | 'drop' | 'return' | 'unknown' }
  | { readonly do: 'jump' | 'goto'; readonly chain: string }
  | Translation;

/** A rule that can decide what happens to a packet. Rules that only count, log or mark are omitted. */
export interface Rule {
  readonly conditions: readonly Condition[];
  readonly action: Action;
}

/** A chain that the kernel calls. */
export interface BaseChain {
  readonly name: string;
  readonly type: string;
  readonly hook: string;
  readonly priority: number;
  readonly policy: 'accept' | 'drop';
}

/** A table of nftables or iptables. */
export interface Table {
  readonly backend: 'nftables' | 'iptables';
  readonly family: 'ip' | 'ip6' | 'inet';
  readonly name: string;
  readonly baseChains: readonly BaseChain[];
  readonly chains: ReadonlyMap<string, readonly Rule[]>;
  /** Every range of destination ports that its rules mention. */
  readonly ports: readonly PortRange[];
}

/** An address of the host that other machines can connect to. */
export interface HostAddress {
  readonly interface: string;
  readonly address: AddressRange;
  readonly subnet: AddressRange;
}

/** The packet filter rules of a host. */
export interface Netfilter {
  /** All tables except `own`. */
  readonly tables: readonly Table[];
  /** The table of the firewall that is being planned, if it is active. */
  readonly own: Table | undefined;
  /** Addresses on the interface of the default route come first. */
  readonly addresses: readonly HostAddress[];
  /** False if the nft program is missing, so that only the rules of iptables could be read. */
  readonly hasNft: boolean;
}
