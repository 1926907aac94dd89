import ipaddr from 'ipaddr.js';

/** Returns the subnet of an IPv4 address, in dotted notation. */
export const subnetOf = (address: string, prefix: number) => ({
  netmask: ipaddr.IPv4.subnetMaskFromPrefixLength(prefix).toString(),
  network: ipaddr.IPv4.networkAddressFromCIDR(`${address}/${prefix}`).toString(),
  broadcast: ipaddr.IPv4.broadcastAddressFromCIDR(`${address}/${prefix}`).toString(),
});
