import { BlockList, isIP } from 'node:net';
import type { Source } from '@rolecall/protocol';
import type { Host } from './context.ts';
import { RoleError } from './error.ts';

/** Ranges like `10.0.0.0/8`, by the names that the site gives its networks. */
export type NetworksInput = Readonly<Record<string, string | readonly string[]>>;

/** What is known of a host where its address in a network is looked for. */
export type Located = Pick<Host, 'name' | 'address' | 'facts'>;
export type FindAddress = (host: Located, network: string) => string;

interface NetworkedSite {
  readonly networks?: NetworksInput;
  readonly hosts: Readonly<Record<string, { readonly addresses?: Readonly<Record<string, string>> }>>;
}

/** What no other machine elsewhere has: RFC 1918, RFC 6598 and RFC 4193. */
const PRIVATE = ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', '100.64.0.0/10', 'fc00::/7'];
/** What leads nowhere else: a host itself, and its link. */
const NEAR = ['127.0.0.0/8', '169.254.0.0/16', '::1/128', 'fe80::/10'];

interface Network {
  readonly text: string;
  has(address: string): boolean;
}

const familyOf = (address: string): 'ipv4' | 'ipv6' => (isIP(address) === 6 ? 'ipv6' : 'ipv4');

function networkOf(name: string, ranges: readonly string[], at?: Source): Network {
  const list = new BlockList();
  for (const range of ranges) {
    const [first = '', bits = ''] = range.split('/');
    if (isIP(first) === 0 || !/^\d{1,3}$/.test(bits) || Number(bits) > (isIP(first) === 4 ? 32 : 128)) {
      throw new RoleError('bad_site', `networks.${name}: "${range}" is no range, which looks like 10.0.0.0/8`, { at });
    }
    list.addSubnet(first, Number(bits), familyOf(first));
  }
  return { text: ranges.join(', '), has: (address) => list.check(address, familyOf(address)) };
}

/** Built at its first use. Node needs some milliseconds for its first IPv6 address, and most sites ask for none. */
function knownNetwork(name: string, ranges: readonly string[]): Network {
  let network: Network | undefined;
  const has = (address: string): boolean => {
    network ??= networkOf(name, ranges);
    return network.has(address);
  };
  return { text: ranges.join(', '), has };
}

const inside = knownNetwork('private', PRIVATE);
const near = knownNetwork('near', NEAR);

/** Every site has these two, and may say itself what they are. */
const USUAL: Readonly<Record<string, Network>> = {
  private: inside,
  public: { text: 'all but private ranges', has: (address) => !inside.has(address) && !near.has(address) },
};

/** Names of networks by which a site's parameters ask for addresses of hosts: `{ $host: { path: ['addressIn', NAME] } }`. */
function namedIn(value: unknown): readonly string[] {
  if (typeof value !== 'object' || value === null) return [];
  const { $host } = value as { readonly $host?: { readonly path: readonly string[] } };
  const [word, name] = $host?.path ?? [];
  return word === 'addressIn' && name !== undefined ? [name] : Object.values(value).flatMap(namedIn);
}

/** Throws `bad_site` with the place of the first use whose parameters name a network that the site does not have. */
export function refuseUnknownNetworks(
  { networks = {} }: Pick<NetworkedSite, 'networks'>,
  uses: readonly { readonly params: unknown; readonly source: Source }[],
): void {
  const names = [...new Set([...Object.keys(USUAL), ...Object.keys(networks)])];
  for (const { params, source } of uses) {
    const unknown = namedIn(params).find((name) => !names.includes(name));
    if (unknown === undefined) continue;
    throw new RoleError('bad_site', `the site has no network ${unknown}, only ${names.join(', ')}`, { at: source });
  }
}

/** How addresses of hosts are found in the networks of a site. Throws `bad_site` for what cannot be one, with the place of the site. */
export function networksOf({ networks = {}, hosts }: NetworkedSite, at: Source): FindAddress {
  const own = Object.entries(networks).map(([name, ranges]) => {
    return [name, networkOf(name, typeof ranges === 'string' ? [ranges] : ranges, at)] as const;
  });
  const known = new Map([...Object.entries(USUAL), ...own]);
  const names = [...known.keys()].join(', ');
  for (const [host, { addresses = {} }] of Object.entries(hosts)) {
    const odd = Object.keys(addresses).find((name) => !known.has(name));
    if (odd === undefined) continue;
    throw new RoleError('bad_site', `${host} has an address in ${odd}, which is no network of the site (${names})`, {
      at,
    });
  }
  return (host, name) => {
    const written = hosts[host.name]?.addresses?.[name];
    if (written !== undefined) return written;
    const network = known.get(name);
    if (network !== undefined) return addressIn(host, name, network);
    throw new RoleError('no_address', `the site has no network ${name}, only ${names}: name its range in \`networks\``);
  };
}

/** The address by which everybody reaches the host, where that lies in the network; else the only one there. */
function addressIn(host: Located, name: string, network: Network): string {
  if (isIP(host.address) !== 0 && network.has(host.address)) return host.address;
  const all = addressesOf(host);
  const found = preferred(all.filter(({ address }) => network.has(address)));
  const [only, ...others] = found;
  if (only !== undefined && others.length === 0) return only;
  const outside = all.map(({ address }) => address).filter((address) => !near.has(address));
  const has = only === undefined ? 'no address' : 'several addresses';
  const which = only === undefined ? `only ${outside.join(', ') || 'its own loopback'}` : found.join(' and ');
  throw new RoleError(
    'no_address',
    `${host.name} has ${has} in the network ${name} (${network.text}) by its facts, ${which}: ` +
      `write the one that counts at the host, \`addresses: { ${name}: '…' }\``,
  );
}

interface Assigned {
  readonly address: string;
  /** It has its range for itself alone. */
  readonly single: boolean;
}

function addressesOf({ name, facts: { net } }: Located): readonly Assigned[] {
  if (net === undefined || 'unknown' in net) {
    throw new RoleError('no_address', `${name} does not say which addresses it has: ${net?.unknown ?? 'no facts yet'}`);
  }
  return net.interfaces
    .flatMap(({ addresses }) => addresses)
    .map((cidr) => {
      const [address = '', bits] = cidr.split('/');
      return { address, single: Number(bits) === (isIP(address) === 4 ? 32 : 128) };
    })
    .filter(({ address }) => isIP(address) !== 0);
}

/** Of IPv4 before IPv6. One that stands alone may be on another host tomorrow, so it counts only among its likes. */
function preferred(all: readonly Assigned[]): readonly string[] {
  const four = all.filter(({ address }) => isIP(address) === 4);
  const family = four.length > 0 ? four : all;
  const lasting = family.filter(({ single }) => !single);
  return [...new Set((lasting.length > 0 ? lasting : family).map(({ address }) => address))];
}

/**
 * Lets hosts answer `addressIn`, once and for all calls that they are part of. It is no property that counts among the others: a host stays plain
 * data where a role passes it on.
 */
export function locate(peers: readonly unknown[], find: FindAddress): void {
  if (typeof peers[0] !== 'object' || peers[0] === null || 'addressIn' in peers[0]) return;
  for (const peer of peers as readonly Located[]) {
    Object.defineProperty(peer, 'addressIn', { value: (network: string) => find(peer, network) });
  }
}
