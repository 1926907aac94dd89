import { allow, legacy, nft, plan } from '../testing/firewall-plan.ts';
import type { FirewallState } from './provider.ts';
import { firewall } from './resource.ts';
import { rulesetOf } from './ruleset.ts';
import { rulesPath } from './systemd.ts';

const nat = (rule: string) => legacy('*nat', ':PREROUTING ACCEPT [0:0]', `-A PREROUTING ${rule}`);
const rulesOf = (given: object): string => rulesetOf(firewall.params.parse({ name: 'host', ...given }), undefined);
const stateOf = (given: object, live = true) => ({ rules: rulesOf(given), live }) as FirewallState;

const REDIRECT = nat('-i host0 -p tcp --dport 80 -j REDIRECT --to-ports 8082');
const REDIRECTED =
  'port 80 is allowed here, but a NAT rule in the iptables table nat redirects it to port 8082, which this firewall blocks [hint: allow port 8082 too] [code: port_blocked]';

describe('a port that is redirected to another', () => {
  const from = (port: number, peer: string) => ({ ports: [port], peers: [peer] });

  test.each([
    allow(80),
    { ...allow(80), publishedPorts: 'filter' },
    { ingressPolicy: 'accept', ingress: [{ ports: [8082], action: 'drop' }] },
    { ingress: [from(80, '10.0.0.0/8'), from(8082, '192.0.2.1')], publishedPorts: 'open' },
  ])('is reported if the target is blocked: %j', async (params) => {
    expect(await plan([REDIRECT], params)).toEqual([REDIRECTED]);
  });

  test('is reported if fewer peers may reach the target', async () => {
    const ingress = [from(80, '10.0.0.0/8'), from(8082, '10.0.0.0/24')];
    expect(await plan([REDIRECT], { ingress, publishedPorts: 'open' })).toEqual([
      expect.stringContaining('blocks for some of the allowed peers'),
    ]);
  });

  test.each([allow(80, 8082), allow(22), { ingress: [from(80, '10.0.0.0/24'), from(8082, '10.0.0.0/8')] }])(
    'is not reported if no allowed peer is blocked: %j',
    async (params) => {
      expect(await plan([REDIRECT], { ...params, publishedPorts: 'open' })).toEqual([]);
    },
  );
});

describe('a drop rule that an earlier accept rule shadows', () => {
  test('is reported', async () => {
    const ingress = [{ ports: ['8000-8100'] }, { ports: [8081, 9000], peers: ['10.0.0.0/8'], action: 'reject' }];
    expect(await plan([], { ingress })).toEqual([
      expect.stringMatching(/^the rule that blocks port 8081 has no effect/),
    ]);
  });

  test.each([
    [{ ports: [22], peers: ['10.0.0.0/8'] }, { ports: [22] }],
    [{ ports: [22] }, { ports: ['1-1024'] }],
    [{ ports: [22] }, { protocol: 'any' }],
    [{ ports: [53] }, { protocol: 'udp', ports: [53] }],
  ])('is not reported if %j is an exception to %j', async (accept, drop) => {
    expect(await plan([], { ingress: [accept, { ...drop, action: 'drop' }] })).toEqual([]);
  });
});

describe('a rollback', () => {
  const PUBLISH = nat('-p tcp --dport 8080 -j DNAT --to-destination 10.88.0.2:80');
  const FILTERED = { ...allow(22), publishedPorts: 'filter' };

  function rollback(rule: typeof PUBLISH, current: object, restored: object) {
    const content = { kept: true, base64: Buffer.from(rulesOf(restored)).toString('base64') };
    const back = { paths: { [rulesPath('host')]: { type: 'file', content } } } as never;
    return plan([rule], current, [], { state: stateOf(current), back });
  }

  test('reports a published port that is no longer filtered', async () => {
    expect(await rollback(PUBLISH, FILTERED, allow(22))).toEqual([expect.stringMatching(/^port 8080 stays open/)]);
  });

  test('does not report a published port that the restored rules allow or filter', async () => {
    expect(await rollback(PUBLISH, FILTERED, allow('8000-8100'))).toEqual([]);
    expect(await rollback(PUBLISH, allow(22), FILTERED)).toEqual([expect.stringMatching(/^closes port 8080/)]);
  });

  test('checks the restored rules against redirects and other firewalls', async () => {
    expect(await rollback(REDIRECT, allow(80, 8082), allow(80))).toEqual([REDIRECTED]);
    const restored = { ingress: [{ ports: [443], peers: ['10.0.0.0/8'] }] };
    expect(await rollback(legacy('*filter', ':INPUT DROP [0:0]'), allow(22), restored)).toEqual([
      expect.stringMatching(/^port 443 is allowed here, but the iptables table filter blocks it/),
    ]);
  });
});

test('after a manual edit, only the ports that the edit opened are reported as closing', async () => {
  const table = { family: 'inet', table: 'rolecall_host' };
  const match = { op: '==', left: { payload: { protocol: 'tcp', field: 'dport' } }, right: 8082 };
  const nftables = [
    { table: { family: 'inet', name: 'rolecall_host' } },
    { chain: { ...table, name: 'ingress', type: 'filter', hook: 'input', prio: 0, policy: 'drop' } },
    { rule: { ...table, chain: 'ingress', expr: [{ match }, { accept: null }] } },
  ];
  const change = { state: stateOf(allow(80), false) };
  expect(await plan([nft(JSON.stringify({ nftables }))], allow(80), [22, 8082], change)).toEqual([
    'closes port 8082: app listens there [code: firewall_blocks_traffic]',
  ]);
});
