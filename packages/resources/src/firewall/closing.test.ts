import type { Listener, Network } from '../contract/network.ts';
import { closedBy as closedWith } from './closing.ts';
import { firewall } from './resource.ts';
import { rulesetOf } from './ruleset.ts';

const rules = (params: object) => rulesetOf(firewall.params.parse({ name: 'host', ...params }), undefined);
const closedBy = (host: Network, previous: string, next: string) => closedWith(host, previous, next, []);
const listener = (
  port: number,
  program: string,
  clients: Readonly<Record<string, number>> = {},
  overrides = {},
): Listener => ({
  transport: 'tcp',
  port,
  program,
  unit: `${program}.service`,
  isLocal: false,
  clients: new Map(Object.entries(clients)),
  ...overrides,
});
const network = (listeners: readonly Listener[], outgoing: Network['outgoing'] = []): Network => ({
  listeners,
  outgoing,
});
const web = network([listener(22, 'sshd'), listener(80, 'nginx', { '10.0.0.7': 9, '10.0.0.8': 3 })]);

describe('closedBy', () => {
  test('reports a listener on a closed port, with its connections', () => {
    expect(closedBy(web, '', rules({ ingress: [{ ports: [22] }] }))).toEqual([
      'closes port 80: nginx listens there, with 12 connections from 2 hosts [code: firewall_blocks_traffic]',
    ]);
  });

  test('ignores already closed, local-only and ephemeral ports', () => {
    const closed = rules({ ingress: [{ ports: [22] }] });
    const local = listener(5432, 'postgres', {}, { isLocal: true });
    const ephemeral = listener(40_000, 'resolver', {}, { transport: 'udp' });
    expect(closedBy(web, closed, rules({ ingress: [{ ports: [22], peers: ['10.0.0.0/8'] }] }))).toEqual([]);
    expect(closedBy(network([local, ephemeral]), '', closed)).toEqual([]);
    expect(closedBy(web, '', rules({ ingressPolicy: 'accept' }))).toEqual([]);
  });

  test('reports connected clients that would be blocked', () => {
    const next = rules({
      ingress: [{ ports: [22] }, { ports: ['80-90'], peers: ['10.0.0.8/32', 'fd00::/8'] }, { protocol: 'udp' }],
    });
    expect(closedBy(web, '', next)).toEqual([
      'closes port 80 to 1 of 2 connected hosts (10.0.0.7): nginx listens there [code: firewall_blocks_traffic]',
    ]);
    const ipv6 = network([
      listener(80, 'nginx', { 'fd00::7': 1, 'fe80::1': 1 }),
      listener(53, 'named', {}, { transport: 'udp' }),
    ]);
    expect(closedBy(ipv6, '', next)).toEqual([
      'closes port 80 to 1 of 2 connected hosts (fe80::1): nginx listens there [code: firewall_blocks_traffic]',
    ]);
  });

  test('reports outgoing connections that would be blocked', () => {
    const destinations = ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.4'].map((address) => ({ address, port: 5432 }));
    const next = rules({ ingressPolicy: 'accept', egressPolicy: 'drop', egress: [{ ports: [443] }] });
    expect(closedBy(network([], [...destinations, { address: '192.0.2.1', port: 443 }]), '', next)).toEqual([
      'blocks new connections to 10.0.0.1:5432, 10.0.0.2:5432, 10.0.0.3:5432 and 1 more, which this host is using [code: firewall_blocks_traffic]',
    ]);
  });

  test('applies the first matching rule, even if it rejects', () => {
    const next = rules({ ingress: [{ ports: [80], action: 'reject' }, { ports: [80, 22] }] });
    expect(closedBy(web, '', next)).toEqual([expect.stringMatching(/^closes port 80: nginx/)]);
  });
});

test('always allows DHCP', () => {
  const closed = rules({ egressPolicy: 'drop' });
  expect(closed).toMatch(/hook input(.|\n)*udp sport 67 udp dport 68 accept(.|\n)*hook output/);
  expect(closed).toMatch(/hook output(.|\n)*udp sport 68 udp dport 67 accept/);
});
