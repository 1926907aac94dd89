// This is part of the pack for ansible.task, which has room for only the IPv4 half of the library.
import { Netmask4Impl as Netmask } from 'netmask/dist/netmask4.js';

/** Returns the subnet of an IPv4 address, in dotted notation. */
export function subnetOf(address: string, prefix: number) {
  const { mask, base, broadcast, last } = new Netmask(`${address}/${prefix}`);
  return { netmask: mask, network: base, broadcast: broadcast ?? last };
}
