import type { Facts, HostName } from '@rolecall/protocol';

/** The value of `like` that selects `typicalFacts`. No host can have this name. */
export const TYPICAL_HOST = '(typical)' as HostName;

const GIB = 1024 ** 3;

/** An Ubuntu 24.04 server on amd64. It has an address in a private and in a public network. */
export const typicalFacts = (name: HostName, address: string, number: number): Partial<Facts> => ({
  hostname: name,
  os: { id: 'ubuntu', name: 'Ubuntu', version: '24.04', codename: 'noble', architecture: 'amd64', machineId: '0' },
  cpu: { model: 'generic', count: 16, sockets: 1, flags: [] },
  mem: { total: 64 * GIB, swap: 0, hugepages: 'madvise' },
  disks: [],
  mounts: [{ path: '/', device: '/dev/vda1', type: 'ext4', options: 'rw', size: 1024 * GIB }],
  net: {
    address,
    gateway: null,
    nameservers: [],
    interfaces: [
      {
        name: 'eth0',
        mac: '',
        mtu: 1500,
        up: true,
        speed: null,
        addresses: [`${address}/24`, `10.0.${Math.floor(number / 254)}.${(number % 254) + 1}/16`],
      },
    ],
  },
});
