import {
  type Answers,
  type DiagnosticText,
  diagnostic,
  type NetworkedHost,
  refuse,
  valuesByHost,
} from '@rolecall/roles';
import type { Params } from './params.ts';

/** The lines that the task `inspect` printed, each split into words. */
export type Found = readonly (readonly string[])[];

export interface Member {
  readonly name: string;
  readonly address: string;
  readonly endpoint: string;
  /** Null if neither the host nor any of its peers reported it. */
  readonly publicKey: string | null;
  readonly responded: boolean;
}

export interface Decision {
  readonly members: readonly Member[];
  /** Decisions that 0.2.0 recorded do not have this. */
  readonly hostsWithApparmor?: readonly string[];
  readonly warnings: readonly DiagnosticText[];
}

const numberOf = (address: string): number => address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);

function isIn(subnet: string, address: string): boolean {
  const [base = '', prefix] = subnet.split('/');
  const blockOf = (text: string): number => Math.floor(numberOf(text) / 2 ** (32 - Number(prefix)));
  return blockOf(base) === blockOf(address);
}

function checkAddresses({ subnet, network, peers }: Params, members: readonly Member[]): void {
  const all = [...members, ...Object.entries(peers).map(([name, peer]) => ({ name, ...peer }))];
  for (const { name, address } of all) {
    if (!isIn(subnet, address))
      refuse(
        `the mesh address of ${name}, ${address}, is not in ${subnet}. For a host, set \`addresses: { ${network}: '…' }\``,
      );
  }
  for (const { name, endpoint } of members) {
    if (isIn(subnet, endpoint))
      refuse(
        `the tunnels to ${name} would end at ${endpoint}, inside the mesh. Set \`underlay\` to another of the site's networks`,
      );
  }
  for (const property of ['address', 'publicKey'] as const) {
    const groups = [...Map.groupBy(all, (member) => member[property] ?? member.name).values()];
    const names = groups.find((group) => group.length > 1)?.map(({ name }) => name);
    if (names === undefined) continue;
    const advice =
      property === 'address'
        ? 'address'
        : 'key. On a cloned host, delete /etc/wireguard/*.rolecall-key and apply with --limit';
    refuse(`${names.join(' and ')} have the same ${advice}`);
  }
}

/** wg-quick cannot take an interface down once its file is gone. */
const removalHint = (name: string): string =>
  `Take ${name} down permanently (with wg-quick, run "systemctl disable --now wg-quick@${name}" on the host) and then move its configuration away`;

/** Collects the public keys. An offline host keeps the key that its peers have, so that its tunnels stay up. */
export function decide(params: Params, hosts: readonly NetworkedHost[], answers: Answers<Found>): Decision {
  const found = new Map(valuesByHost(answers));
  const remembered = new Map(
    [...found.values()].flat().flatMap(([word, name, key]) => (word === 'peer' ? [[name, key]] : [])),
  );
  const members = hosts.map((host): Member => {
    const lineOf = (word: string) =>
      found
        .get(host.name)
        ?.find(([first]) => first === word)
        ?.slice(1);
    const foreign = lineOf('foreign')?.join(' ');
    if (foreign !== undefined)
      refuse(
        `cannot set up WireGuard on ${host.name}, because ${foreign}. ${removalHint(params.interface)}, or choose another \`interface\` and \`port\``,
      );
    return {
      name: host.name,
      address: host.addressIn(params.network),
      endpoint: params.underlay === undefined ? host.address : host.addressIn(params.underlay),
      publicKey: (found.has(host.name) ? lineOf('key')?.[0] : remembered.get(host.name)) ?? null,
      responded: found.has(host.name),
    };
  });
  checkAddresses(params, members);
  const warnings = members.flatMap(({ name, publicKey }) =>
    publicKey === null
      ? diagnostic('wireguard_key_unknown', `the public key of ${name} is not known yet, so its peers cannot reach it`)
      : [],
  );
  const hostsWithApparmor = [...found].flatMap(([name, lines]) =>
    lines.some(([word]) => word === 'apparmor') ? name : [],
  );
  return { members, hostsWithApparmor, warnings };
}
