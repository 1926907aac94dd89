import type { HostName, HostRow } from '@rolecall/protocol';
import { nameOf } from '../enroll/targets.ts';

/** How Ansible's inventory describes a host. */
export interface Target {
  /** `rolecall_host` */
  readonly enrolledName: string | null;
  readonly name: string | null;
  /** `ansible_host`, which defaults to the name. */
  readonly address: string;
  readonly port: number | null;
}

type Host = Pick<HostRow, 'name' | 'address' | 'revoked'>;
type Warn = (text: string) => void;

const HINT = 'Set rolecall_host to its name in `controller hosts`.';
/** A playbook may enrol hosts, so the list is read again for an unknown host, at most this often. */
const REFRESH_MS = 2_000;

/** Returns a function that finds the enrolled host for an inventory host. The answer never changes during a run. */
export function hostResolver(list: () => Promise<readonly Host[]>, warn: Warn): (target: Target) => Promise<HostName> {
  const resolved = new Map<string, HostName>();
  const addresses = new Map<HostName, string>();
  let hosts: Promise<readonly Host[]> | undefined;
  let listedAt = 0;
  return async (target) => {
    const key = JSON.stringify(target);
    const known = resolved.get(key);
    if (known !== undefined) return known;
    if (hosts === undefined || performance.now() - listedAt > REFRESH_MS) {
      listedAt = performance.now();
      hosts = list().then((all) => all.filter(({ revoked }) => !revoked));
    }
    const { host, isCertain } = findHost(await hosts, target);
    const { name, address } = target;
    if (!isCertain) {
      const earlier = addresses.get(host.name) ?? address;
      if (earlier !== address && address !== host.address)
        throw new Error(`both ${earlier} and ${address} match the enrolled host ${host.name}. ${HINT}`);
      warn(
        `using the enrolled host ${host.name} (${host.address}) for ${name} (${address}); set rolecall_host to confirm`,
      );
    }
    addresses.set(host.name, address);
    resolved.set(key, host.name);
    return host.name;
  };
}

/** The names that `enroll` may have given to an inventory host, most specific first. */
const enrolledNames = (name: string): readonly (string | undefined)[] => [
  name,
  name.toLowerCase().replace(/[^a-z0-9-]+/g, '-'),
  nameOf(name),
];

function findHost(
  hosts: readonly Host[],
  { enrolledName, name, address, port }: Target,
): { readonly host: Host; readonly isCertain: boolean } {
  const wanted = enrolledName ?? name ?? address;
  const names = enrolledName === null ? enrolledNames(wanted) : [enrolledName];
  const [named] = names.flatMap((candidate) => hosts.filter((host) => host.name === candidate));
  const isAtAddress = (host: Host) => host.name === address || host.address === address;
  if (named !== undefined && (enrolledName !== null || isAtAddress(named))) return { host: named, isCertain: true };
  // Another port may be forwarded to a different machine.
  const atAddress = enrolledName === null && (port ?? 22) === 22 ? hosts.filter(isAtAddress) : [];
  const [host, other] = named === undefined ? atAddress : [named, ...atAddress];
  if (host === undefined) throw new Error(`${wanted} is not enrolled, or your token does not cover it. ${HINT}`);
  if (other !== undefined) throw new Error(`${wanted} (${address}) could be ${host.name} or ${other.name}. ${HINT}`);
  return { host, isCertain: host.name === address };
}
