import { lookup } from 'node:dns/promises';
import type { HostName, HostRow } from '@rolecall/protocol';
import { ControllerError } from '@rolecall/protocol/controller-error';
import { type DiagnosticText, diagnostic } from '@rolecall/protocol/diagnostic';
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

export interface ResolverOptions {
  list(): Promise<readonly Host[]>;
  warn(text: DiagnosticText): void;
  /** Accept a matching name even if the address differs. */
  readonly matchNames?: boolean | undefined;
}

/** Ansible reports such a host as unreachable. Any other doubt about a host stops the run. */
export class NotEnrolled extends Error {}

const HINT = 'Set rolecall_host to its name in `controller hosts`.';
/** A playbook may enroll hosts, so the list is read again for an unknown host, at most this often. */
const REFRESH_MS = 2_000;

const ambiguous = (problem: string): ControllerError => new ControllerError('usage', `${problem}. ${HINT}`);

/** Returns a function that finds the enrolled host for an inventory host. The answer never changes during a run. */
export function hostResolver({ list, warn, matchNames }: ResolverOptions): (target: Target) => Promise<HostName> {
  const resolved = new Map<string, HostName>();
  const machines = new Map<HostName, string>();
  let hosts: Promise<readonly Host[]> | undefined;
  let listedAt = 0;
  return async (target) => {
    const { enrolledName, name, address, port } = target;
    const key = JSON.stringify([enrolledName, name, address, port]);
    const known = resolved.get(key);
    if (known !== undefined) return known;
    if (hosts === undefined || performance.now() - listedAt > REFRESH_MS) {
      listedAt = performance.now();
      hosts = list().then((all) => all.filter(({ revoked }) => !revoked));
    }
    const host = findHost(await hosts, target);
    if (enrolledName === null) {
      const isConfirmed = await hasAddress(host, address);
      // A staging inventory often has the same names as production.
      if (!isConfirmed && !matchNames)
        throw ambiguous(
          `${name} is at ${address}, but the enrolled host ${host.name} is at ${host.address}, and --match-names is not set`,
        );
      const machine = isConfirmed ? host.address : `${address}:${port ?? 22}`;
      const earlier = machines.get(host.name) ?? machine;
      if (earlier !== machine) throw ambiguous(`both ${earlier} and ${machine} match the enrolled host ${host.name}`);
      machines.set(host.name, machine);
      if (![address, ...enrolledNames(name ?? address)].includes(host.name))
        warn(diagnostic('host_guessed', `using the enrolled host ${host.name} for ${name} (${address})`));
    }
    resolved.set(key, host.name);
    return host.name;
  };
}

async function hasAddress(host: Host, address: string): Promise<boolean> {
  if (address === host.name || address === host.address) return true;
  const found = await lookup(address, { all: true }).catch(() => []);
  return found.some((entry) => entry.address === host.address);
}

/** The names that `enroll` may have given to an inventory host, most specific first. */
const enrolledNames = (name: string): readonly (string | undefined)[] => [
  name,
  name.toLowerCase().replace(/[^a-z0-9-]+/g, '-'),
  nameOf(name),
];

function findHost(hosts: readonly Host[], { enrolledName, name, address, port }: Target): Host {
  const wanted = enrolledName ?? name ?? address;
  const names = enrolledName === null ? enrolledNames(wanted) : [enrolledName];
  const [named] = names.flatMap((candidate) => hosts.filter((host) => host.name === candidate));
  const isAtAddress = (host: Host) => host.name === address || host.address === address;
  if (named !== undefined && (enrolledName !== null || isAtAddress(named))) return named;
  // Another port may be forwarded to a different machine.
  const atAddress = enrolledName === null && (port ?? 22) === 22 ? hosts.filter(isAtAddress) : [];
  const [host, other] = named === undefined ? atAddress : [named, ...atAddress];
  if (host === undefined) throw new NotEnrolled(`${wanted} is not enrolled, or your token does not cover it. ${HINT}`);
  if (other !== undefined) throw ambiguous(`${wanted} (${address}) could be ${host.name} or ${other.name}`);
  return host;
}
