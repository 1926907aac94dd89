import type { Listener } from '../contract/network.ts';
import type { PlannedWrite } from '../contract/provider.ts';
import { type CommandRule, FakeHost } from '../fake-host.ts';
import { type FirewallState, firewallProvider } from '../firewall/provider.ts';
import { type FirewallParams, firewall } from '../firewall/resource.ts';

const link = (ifname: string, local: string, prefixlen: number, scope = 'global') => ({
  ifname,
  addr_info: [{ local, prefixlen, scope }],
});
const LINKS = [
  link('lo', '127.0.0.1', 8, 'host'),
  link('docker0', '172.17.0.1', 16),
  link('podman0', '10.88.0.1', 16),
  link('host0', '172.30.3.11', 24),
];

export const prints = (command: string, output: string): CommandRule => ({
  argv: command.split(' '),
  stdout: [output],
});
export const nft = (output: string): CommandRule => prints('nft --json list ruleset', output);
export const legacy = (...lines: readonly string[]): CommandRule => prints('iptables-legacy-save', lines.join('\n'));

/** Returns the warnings in the plan for a firewall. It is new unless `change` has a state. */
export async function plan(
  rules: readonly CommandRule[],
  given: object,
  ports: readonly number[] = [],
  change: Partial<PlannedWrite<FirewallParams, FirewallState>> = {},
) {
  const missing = ['iptables', 'ip6tables'].flatMap((program) => [`${program}-legacy-save`, `${program}-nft-save`]);
  const commands = [
    ...rules,
    nft('{"nftables": []}'),
    prints('ip -json address show', JSON.stringify(LINKS)),
    prints('ip -json route show default', '[{"dev": "host0"}]'),
    ...missing.map((program) => ({ argv: [program], exitCode: 127 })),
  ];
  const listeners = ports.map(
    (port): Listener => ({
      transport: 'tcp',
      port,
      program: 'app',
      unit: undefined,
      isLocal: false,
      clients: new Map(),
    }),
  );
  const host = Object.assign(new FakeHost({ commands }), { network: async () => ({ listeners, outgoing: [] }) });
  const params = firewall.params.parse({ name: 'host', ...given });
  return firewallProvider.affects?.(host, { params, state: undefined, going: false, ...change });
}

export const allow = (...ports: readonly (number | string)[]) => ({ ingress: [{ ports }] });
