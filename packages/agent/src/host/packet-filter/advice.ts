import { isIP } from 'node:net';
import type { Endpoint } from './reach.ts';
import type { Table } from './tables.ts';

/** Returns the rules that would keep the connection, for the tool that wrote the `changed` tables. */
export function rulesToAdd(changed: readonly Table[], { host, port }: Endpoint, address: string): string {
  const six = isIP(address) === 6 ? '6' : '';
  const rules = changed.some(({ text }) => /^:ufw6?-/m.test(text))
    ? `"ufw allow out to ${address} port ${port} proto tcp"`
    : changed.some(({ tool }) => tool === 'nft')
      ? `"ip${six} daddr ${address} tcp dport ${port} accept" in the output chain, and "ct state established accept" in the input chain`
      : `"ip${six}tables -I OUTPUT -d ${address} -p tcp --dport ${port} -j ACCEPT" and "ip${six}tables -I INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT"`;
  return isIP(host) === 0 ? `${rules}, and allow DNS so that ${host} resolves` : rules;
}
