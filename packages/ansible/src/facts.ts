import { isIPv4 } from 'node:net';
import { familyOfOs } from '@rolecall/protocol/os-family';
import type { Host } from '@rolecall/roles';
import { subnetOf } from './ipv4-subnet.ts';

type Facts = Host['facts'];

/** Returns the fact, or undefined if the host couldn't determine it. */
function knownFact<Fact>(fact: Fact): Exclude<Fact, undefined | { readonly unknown: string }> | undefined {
  const isUnknown = typeof fact === 'object' && fact !== null && 'unknown' in fact;
  return fact === undefined || isUnknown
    ? undefined
    : (fact as Exclude<Fact, undefined | { readonly unknown: string }>);
}

/** Ansible's name for each `ID` in /etc/os-release. */
export const DISTRIBUTIONS: Readonly<Record<string, string>> = {
  debian: 'Debian',
  ubuntu: 'Ubuntu',
  rhel: 'RedHat',
  rocky: 'Rocky',
  almalinux: 'AlmaLinux',
  centos: 'CentOS',
  ol: 'OracleLinux',
};
/** The Python version of each release, which modules and templates often check. */
const PYTHONS: Readonly<Record<string, string>> = {
  bullseye: '3.9.2',
  bookworm: '3.11.2',
  trixie: '3.13.5',
  focal: '3.8.10',
  jammy: '3.10.12',
  noble: '3.12.3',
  plucky: '3.13',
  questing: '3.13',
  resolute: '3.14',
  el8: '3.6.8',
  el9: '3.9',
  el10: '3.12',
};
const MACHINES: Readonly<Record<string, string>> = { x64: 'x86_64', amd64: 'x86_64', arm64: 'aarch64' };
const MIB = 1024 * 1024;

const megabytes = (bytes: number): number => Math.floor(bytes / MIB);

export const familyFacts = (id: string): Readonly<Record<'os_family' | 'pkg_mgr', string>> =>
  familyOfOs(id) === 'rhel' ? { os_family: 'RedHat', pkg_mgr: 'dnf' } : { os_family: 'Debian', pkg_mgr: 'apt' };

function apparmorStatus(isEnabled: boolean | undefined): string {
  if (isEnabled === undefined) return 'unknown';
  return isEnabled ? 'enabled' : 'disabled';
}

function system({ os, kernel }: Facts): Record<string, unknown> {
  const known = knownFact(os);
  const distribution = DISTRIBUTIONS[known?.id ?? ''] ?? known?.name;
  const { os_family, pkg_mgr } = familyFacts(known?.id ?? '');
  const isRhel = os_family === 'RedHat';
  const python = PYTHONS[isRhel ? `el${known?.version.split('.')[0]}` : (known?.codename ?? '')];
  const { mode = 'disabled', configuredMode, policy } = known?.selinux ?? {};
  return {
    system: 'Linux',
    os_family,
    distribution,
    distribution_version: known?.version,
    distribution_major_version: known?.version.split('.')[0],
    distribution_release: known?.codename,
    lsb: {
      id: distribution,
      release: known?.version,
      codename: known?.codename,
      major_release: known?.version.split('.')[0],
    },
    architecture: MACHINES[known?.architecture ?? ''] ?? known?.architecture,
    machine: MACHINES[known?.architecture ?? ''] ?? known?.architecture,
    machine_id: known?.machineId,
    kernel: knownFact(kernel)?.release,
    pkg_mgr,
    service_mgr: 'systemd',
    fips: isRhel && /\bfips=1\b/.test(knownFact(kernel)?.commandLine ?? ''),
    selinux:
      mode === 'disabled' ? { status: mode } : { status: 'enabled', mode, config_mode: configuredMode, type: policy },
    apparmor: { status: apparmorStatus(isRhel ? false : known?.apparmor) },
    selinux_python_present: isRhel,
    python: { version: { major: 3, ...(python && { minor: Number(python.split('.')[1]) }) } },
    python_version: python,
    distribution_file_variety: os_family,
    distribution_file_path: isRhel ? '/etc/redhat-release' : '/etc/os-release',
    user_id: 'root',
    user_dir: '/root',
    env: {},
  };
}

function machine({ cpu, mem, virtualisation }: Facts): Record<string, unknown> {
  const [processor, memory, virtual] = [knownFact(cpu), knownFact(mem), knownFact(virtualisation)];
  const perSocket = processor && Math.max(1, Math.floor(processor.count / processor.sockets));
  return {
    processor_vcpus: processor?.count,
    processor_nproc: processor?.count,
    processor_count: processor?.sockets,
    processor_cores: perSocket,
    memtotal_mb: memory && megabytes(memory.total),
    swaptotal_mb: memory && megabytes(memory.swap),
    virtualization_type: virtual?.kind ?? 'NA',
    virtualization_role: virtual === undefined || ['none', ''].includes(virtual.kind) ? 'host' : 'guest',
  };
}

function network({ net }: Facts): Record<string, unknown> {
  const known = knownFact(net);
  if (known === undefined) return {};
  const interfaces = known.interfaces.map(({ name, mac, mtu, up, addresses }) => {
    const all = addresses.map((cidr) => cidr.split('/'));
    const [address, prefix = '32'] = all.find(([ip = '']) => isIPv4(ip)) ?? [];
    const ipv4 = address === undefined ? {} : { ipv4: ipv4Of(address, Number(prefix)) };
    const ipv6 = all.filter(([ip = '']) => !isIPv4(ip)).map(([ip, length]) => ({ address: ip, prefix: length }));
    return { name, all, about: { device: name, active: up, macaddress: mac, mtu, ipv6, ...ipv4 } };
  });
  const main = interfaces.find(({ all }) => all.some(([ip]) => ip === known.address));
  const addresses = interfaces.filter(({ name }) => name !== 'lo').flatMap(({ all }) => all.map(([ip = '']) => ip));
  return {
    ...Object.fromEntries(interfaces.map(({ name, about }) => [name.replaceAll(/[-.:]/g, '_'), about])),
    interfaces: interfaces.map(({ name }) => name),
    default_ipv4: main && {
      interface: main.name,
      ...main.about.ipv4,
      address: known.address,
      gateway: known.gateway,
      macaddress: main.about.macaddress,
      alias: main.name,
    },
    default_ipv6: {},
    all_ipv4_addresses: addresses.filter(isIPv4),
    all_ipv6_addresses: addresses.filter((ip) => !isIPv4(ip)),
    dns: { nameservers: known.nameservers },
  };
}

const ipv4Of = (address: string, prefix: number) => ({ address, ...subnetOf(address, prefix), prefix: String(prefix) });

function names(hostname: string): Record<string, unknown> {
  const [short = '', ...domain] = hostname.split('.');
  return { hostname: short, nodename: hostname, fqdn: hostname, domain: domain.join('.') };
}

/**
 * Translates the agent's facts to those of Ansible's `setup` module. Volatile values, such as times and free space, are
 * omitted.
 */
export function ansibleFacts({ facts, name }: Pick<Host, 'facts' | 'name'>): Readonly<Record<string, unknown>> {
  const all = { ...system(facts), ...machine(facts), ...network(facts), ...names(facts.hostname ?? name) };
  const known = Object.fromEntries(Object.entries(all).filter(([, value]) => value !== undefined));
  const prefixed = Object.entries(known).map(([fact, value]) => [`ansible_${fact}`, value]);
  return { ansible_facts: known, ...Object.fromEntries(prefixed) };
}
