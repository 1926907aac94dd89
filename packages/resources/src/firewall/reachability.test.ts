import { readFileSync } from 'node:fs';
import type { CommandRule } from '../fake-host.ts';
import { allow, legacy, nft, plan, prints } from '../testing/firewall-plan.ts';

/** The listings of ufw, Docker and firewalld were captured on Debian 12. */
const fixture = (name: string): string => readFileSync(new URL(`netfilter/fixtures/${name}`, import.meta.url), 'utf8');

/** nft lists the tables of iptables too, but without the arguments of their extensions. */
function iptables(name: string): readonly CommandRule[] {
  const nftables = ['filter', 'nat'].flatMap((table) => [
    { table: { family: 'ip', name: table } },
    { rule: { family: 'ip', table, chain: 'DOCKER', expr: [{ xt: null }] } },
  ]);
  return [nft(JSON.stringify({ nftables })), prints('iptables-nft-save', fixture(name))];
}

const startingWith = (text: string): unknown => expect.stringMatching(new RegExp(`^${text}`));

describe('published ports', () => {
  const docker = iptables('docker.iptables');

  test('are reported as staying open, not as closed', async () => {
    expect(await plan(docker, allow(22), [80, 8081])).toEqual([
      'closes port 80: app listens there [code: firewall_blocks_traffic]',
      'port 8081 stays open: Docker publishes it, and published ports bypass the ingress rules [code: firewall_bypassed]',
    ]);
  });

  test.each([
    { ingressPolicy: 'accept', ingress: [{ ports: [8081], action: 'drop' }] },
    { ingress: [{ ports: [8081], peers: ['10.0.0.0/8'] }] },
  ])('are reported if a rule restricts them: %j', async (params) => {
    expect(await plan(docker, params, [8081])).toEqual([startingWith('port 8081 stays open')]);
  });

  test.each([allow(8081), { ingressPolicy: 'accept' }, { publishedPorts: 'open' }])(
    'are not reported if they are meant to be open: %j',
    async (params) => {
      expect(await plan(docker, params, [8081])).toEqual([]);
    },
  );

  test('are reported as closed or limited if they are filtered, even without a listener', async () => {
    expect(await plan(docker, { publishedPorts: 'filter' })).toEqual([
      'closes port 8081: Docker publishes it [code: firewall_blocks_traffic]',
    ]);
    const ingress = [{ ports: [8081], peers: ['10.0.0.0/8'] }];
    expect(await plan(docker, { publishedPorts: 'filter', ingress })).toEqual([
      'limits port 8081 to the allowed peers: Docker publishes it [code: firewall_blocks_traffic]',
    ]);
  });

  test('are found in nftables, with ranges and redirects', async () => {
    const ingress = [{ ports: [80] }];
    expect(await plan([nft(fixture('custom.nft-json'))], { ingress })).toEqual([
      startingWith('port 81 stays open: a NAT rule in the nftables table inet custom publishes it'),
      startingWith('ports 8080, 9000-9002/udp stay open: podman publishes them'),
    ]);
  });

  test('include Kubernetes node ports but not service addresses', async () => {
    const kubeProxy = legacy(
      '*nat',
      ':PREROUTING ACCEPT [0:0]',
      ...['SERVICES', 'NODEPORTS', 'SEP-A'].map((chain) => `:KUBE-${chain} - [0:0]`),
      '-A PREROUTING -m comment --comment "not -j DROP" -j KUBE-SERVICES',
      '-A KUBE-SERVICES -d 10.96.0.1/32 -p tcp -m tcp --dport 443 -j KUBE-SEP-A',
      '-A KUBE-SERVICES -m addrtype --dst-type LOCAL -j KUBE-NODEPORTS',
      '-A KUBE-NODEPORTS -p tcp -m tcp --dport 30080 -j KUBE-SEP-A',
      '-A KUBE-SEP-A -p tcp -m tcp -j DNAT --to-destination 10.244.1.5:80',
    );
    expect(await plan([kubeProxy], { publishedPorts: 'filter' })).toEqual([
      'closes port 30080: Kubernetes publishes it [code: firewall_blocks_traffic]',
    ]);
  });

  test('do not hide a listener if NAT takes only some of its connections', async () => {
    const nat = (rule: string) => legacy('*nat', ':PREROUTING ACCEPT [0:0]', ':DOCKER - [0:0]', rule);
    const proxy = nat('-A PREROUTING -i virbr0 -p tcp -j REDIRECT --to-ports 9040');
    expect(await plan([proxy], allow(80), [22])).toEqual([
      'may close port 22: app listens there [code: firewall_blocks_traffic]',
    ]);
    const oneAddress = nat(
      '-A PREROUTING -j DOCKER\n-A DOCKER -d 172.30.3.11/32 -p tcp --dport 8081 -j DNAT --to-destination 172.17.0.2:80',
    );
    expect(await plan([oneAddress], allow(80), [8081])).toEqual([startingWith('port 8081 stays open')]);
  });

  test('are not reported as open if another firewall drops forwarded traffic', async () => {
    const outgoing = ['-A FORWARD -s 172.17.0.0/16 -j ACCEPT', '-A FORWARD -i docker0 -j ACCEPT'];
    const drops = legacy('*filter', ':FORWARD DROP [0:0]', ...outgoing);
    expect(await plan([...docker, drops], allow(22))).toEqual([]);
    expect(await plan([...docker, drops], allow(8081))).toEqual([
      'port 8081 is allowed here, but the iptables table filter blocks it [code: port_blocked]',
    ]);
  });
});

describe('other firewalls', () => {
  const ufw = iptables('ufw-and-docker.iptables');

  test('ufw is reported for exactly the ports that it blocks', async () => {
    expect(await plan(ufw, allow(22, '80-84', 2222, 5432, '6000-6010', 8081))).toEqual([
      'ports 80, 84, 6008-6010 are allowed here, but ufw blocks them [code: port_blocked]',
      'port 5432 is allowed here, but ufw blocks it for some of the allowed peers [code: port_blocked]',
    ]);
  });

  test.each([
    [['10.1.0.0/16'], []],
    [['192.0.2.1'], [expect.stringContaining('ufw blocks it [code: port_blocked]')]],
    [['10.1.0.0/16', '192.0.2.1'], [expect.stringContaining('for some of the allowed peers')]],
  ])('the peers %j are checked against the ufw rules', async (peers, expected) => {
    expect(await plan(ufw, { publishedPorts: 'open', ingress: [{ ports: [5432], peers }] })).toEqual(expected);
  });

  test('ufw blocks a port of podman for all other machines, although containers can reach it', async () => {
    const forward = '-A FORWARD -j DOCKER-USER';
    const publish = '-A PREROUTING -p tcp -m tcp --dport 8090 -j DNAT --to-destination 10.88.0.2:80';
    const withPodman = fixture('ufw-and-docker.iptables')
      .replace(forward, `-A FORWARD -s 10.88.0.0/16 -j ACCEPT\n${forward}`)
      .replace('-A PREROUTING', `${publish}\n-A PREROUTING`);
    expect(await plan([prints('iptables-nft-save', withPodman), ...ufw], allow(7001, 8081, 8090))).toEqual([
      'ports 7001, 8090 are allowed here, but ufw blocks them [code: port_blocked]',
    ]);
  });

  test('a port that an earlier rule drops is not reported', async () => {
    const ingress = [{ ports: [84], action: 'drop' }, { ports: ['82-84'] }];
    expect(await plan(ufw, { publishedPorts: 'open', ingress })).toEqual([]);
  });

  test('firewalld is reported', async () => {
    const ingress = [{ ports: [22, 80, 443] }, { protocol: 'udp', ports: [443] }];
    expect(await plan([nft(fixture('firewalld.nft-json'))], { ingress })).toEqual([
      'ports 80, 443/udp are allowed here, but firewalld blocks them [code: port_blocked]',
    ]);
  });

  test('a table with sets, verdict maps and an unknown match is evaluated as far as possible', async () => {
    const params = { publishedPorts: 'open', ...allow(22, 25, 26, 53, 80, '90-96', 443, 444, 7000) };
    expect(await plan([nft(fixture('custom.nft-json'))], params)).toEqual([
      startingWith(
        'ports 25, 96, 444 are allowed here, but the nftables table inet custom blocks them \\[code: port_blocked',
      ),
      startingWith('port 53 is allowed here, .* for some of the allowed peers'),
      startingWith('port 7000 is allowed here, .* may block it: its rules could not be fully evaluated'),
    ]);
  });
});

describe('large rulesets', () => {
  const TOO_MANY = [expect.stringMatching(/^could not check .*too many rules/)];

  /** Returns a table with `uses` rules that drop a set of `size` addresses. */
  function blockList(size: number, uses: number): CommandRule {
    const table = { family: 'inet', table: 'guard' };
    const elem = Array.from({ length: size }, (_, index) => `11.${index >> 16}.${(index >> 8) & 255}.${index & 255}`);
    const match = { op: '==', left: { payload: { protocol: 'ip', field: 'saddr' } }, right: '@blocked' };
    const nftables = [
      { table: { family: 'inet', name: 'guard' } },
      { chain: { ...table, name: 'input', type: 'filter', hook: 'input', prio: 0 } },
      { set: { ...table, name: 'blocked', elem } },
      ...Array.from({ length: uses }, () => ({
        rule: { ...table, chain: 'input', expr: [{ match }, { drop: null }] },
      })),
    ];
    return nft(JSON.stringify({ nftables }));
  }

  test('a long block list is assumed not to match ordinary clients', async () => {
    expect(await plan([blockList(50_000, 4)], allow(22))).toEqual([]);
  });

  test('sets that would fill the heap are reported instead of parsed', async () => {
    expect(await plan([blockList(1_000, 41)], allow(22))).toEqual(TOO_MANY);
  });

  test('so are too many iptables rules', async () => {
    const rules = '-A INPUT -s 192.0.2.1/32 -j DROP\n'.repeat(15_001);
    expect(await plan([legacy('*filter', ':INPUT ACCEPT [0:0]', rules)], allow(22))).toEqual(TOO_MANY);
  });
});

describe('rules that cannot be read', () => {
  test('are not reported if the firewall only filters outgoing traffic', async () => {
    expect(await plan([{ argv: ['nft', '--json', '…'], exitCode: 1 }], { ingressPolicy: 'accept' })).toEqual([]);
  });

  test.each([
    [{ argv: ['nft', '--json', '…'], exitCode: 1 }, 'exited with code 1'],
    [nft('{"nftables": [{"table": '), 'JSON'],
    [nft(' '.repeat(3_000_000)), 'more than 2 MiB'],
  ])('are reported, and no port is promised to close (%#)', async (failure, reason) => {
    expect(await plan([failure], allow(22), [8081])).toEqual([
      'may close port 8081: app listens there [code: firewall_blocks_traffic]',
      startingWith(`could not check for published ports and other firewalls: .*${reason}`),
    ]);
  });

  test('iptables is still checked before nft is installed', async () => {
    const rules = [{ argv: ['nft', '…'], exitCode: 127 }, ...iptables('docker.iptables')];
    expect(await plan(rules, allow(22), [8081])).toEqual([
      startingWith('port 8081 stays open'),
      startingWith('nft is not installed'),
    ]);
  });
});

describe('outgoing traffic', () => {
  const other = legacy(
    '*filter',
    ':OUTPUT DROP [0:0]',
    '-A OUTPUT -o lo -j ACCEPT',
    '-A OUTPUT -m addrtype --dst-type LOCAL -j ACCEPT',
    '-A OUTPUT -d 10.0.0.0/8 -j ACCEPT',
    '-A OUTPUT -p tcp --dport 443 -j ACCEPT',
  );
  const sending = (rule: object) => ({ ingressPolicy: 'accept', egress: [{ ports: [25, 443], ...rule }] });

  test.each([{}, { user: 'relay', peers: ['self', '192.0.2.1'] }])(
    'is reported if another table blocks it: %j',
    async (rule) => {
      expect(await plan([other], sending(rule))).toEqual([
        'outgoing port 25 is allowed here, but the iptables table filter blocks it [code: port_blocked]',
      ]);
    },
  );

  test('is not reported if the other firewalls allow it', async () => {
    expect(await plan([other], sending({ peers: ['10.1.0.0/16'] }))).toEqual([]);
    expect(await plan(iptables('ufw-and-docker.iptables'), sending({}))).toEqual([]);
    expect(await plan([nft(fixture('firewalld.nft-json'))], sending({}))).toEqual([]);
  });
});
