import type { Facts, HostName, Measured, MeasuredHost } from '@rolecall/protocol';
import { requiredConnections } from '../connections.ts';
import { hostsResolving } from '../names.ts';
import { requiredCpus, requiredSize, sumOf } from '../required-size.ts';
import { type Subject, usesOn } from '../subject.ts';

const DAY_MS = 86_400_000;
const AT = Date.UTC(2026, 5, 1);
/** Ratio of reported to advertised memory. A machine sold as N GB has N GiB, minus what the kernel reserves. */
const MEMORY_RATIO = 1.04;
/** Usable fraction of a disk after file system overhead. */
const USABLE_DISK_RATIO = 0.98;

/**
 * Returns measurements for a fleet that just meets its site's requirements. This is the baseline for injected faults.
 */
export function healthyMeasurements(subject: Subject): Measured {
  const { site } = subject;
  const hosts = Object.keys(site.hosts) as HostName[];
  return {
    schema: 'rolecall/measured/1',
    at: AT,
    hosts: Object.fromEntries(hosts.map((host, i) => [host, healthyHost(subject, host, `192.168.7.${i + 11}`)])),
    reached: requiredConnections(subject).map(({ from, to, transport, port }) => ({
      from,
      to,
      transport,
      port,
      is: 'open',
      why: '',
    })),
    secrets: Object.fromEntries(site.secrets.map(({ name }) => [name, { length: 40, sample: false }])),
    certificates: Object.fromEntries(
      Object.entries(site.wants?.certificates ?? {}).map(([name, { names }]) => [
        name,
        { names, end: AT + 80 * DAY_MS, keyFits: true, chained: true },
      ]),
    ),
    applied: { mode: null, instances: [] },
  };
}

function healthyHost(subject: Subject, host: HostName, address: string): MeasuredHost {
  const names = Object.entries(subject.site.wants?.names ?? {}).filter(([, name]) =>
    hostsResolving(subject, name).includes(host),
  );
  return {
    enrolled: true,
    linked: true,
    address,
    labels: {},
    facts: healthyFacts(subject, host, address),
    clock: { aheadMs: 3, withinMs: 2 },
    taken: [],
    packages: Object.fromEntries(
      usesOn(subject, host).flatMap(({ role }) => Object.entries(role.needs.packages ?? {})),
    ),
    names: Object.fromEntries(names.map(([name, { addresses }]) => [name, [...(addresses ?? ['192.0.2.1'])]])),
  };
}

function healthyFacts(subject: Subject, host: HostName, address: string): Partial<Facts> {
  const placed = usesOn(subject, host);
  const sizes = placed.map((use) => requiredSize(subject, use));
  const own = sizes.filter(({ ownDisk }) => ownDisk);
  const shared = sizes.filter(({ ownDisk }) => !ownDisk).reduce((sum, { disk }) => sum + disk, 0);
  const disks = [Math.max(shared, 4e9), ...own.map(({ disk }) => disk)];
  return {
    hostname: host,
    os: {
      id: 'ubuntu',
      name: 'Ubuntu',
      version: subject.site.wants?.os?.[0]?.split(' ')[1] ?? '22.04',
      codename: 'jammy',
      architecture: 'x86_64',
      machineId: `${host}-id`,
    },
    cpu: { model: 'a processor', count: Math.max(1, sumOf(requiredCpus(subject, placed))), sockets: 1, flags: [] },
    mem: { total: sizes.reduce((sum, { memory }) => sum + memory, 0) * MEMORY_RATIO, swap: 0, hugepages: 'madvise' },
    disks: disks.map((size, i) => ({ name: `vd${'abcdef'[i]}`, size, rotational: false, model: '' })),
    mounts: disks.map((size, i) => ({
      path: i === 0 ? '/' : (own[i - 1]?.path ?? ''),
      device: `/dev/vd${'abcdef'[i]}1`,
      type: i === 0 ? 'ext4' : (own[i - 1]?.filesystems?.[0] ?? 'ext4'),
      options: 'rw',
      size: size * USABLE_DISK_RATIO,
    })),
    net: {
      interfaces: [
        { name: 'lo', mac: '', mtu: 65_536, up: true, speed: null, addresses: ['127.0.0.1/8'] },
        { name: 'ens3', mac: '', mtu: 1500, up: true, speed: 10_000, addresses: [`${address}/24`] },
      ],
      address,
      gateway: '192.168.7.1',
      nameservers: ['192.168.7.1'],
    },
    time: { zone: 'UTC', synchronised: true, service: 'chronyd' },
  };
}
