import { firewall } from './resource.ts';
import { reachLines, rulesetOf } from './ruleset.ts';

const egress = (rules: readonly object[]): readonly string[] | undefined =>
  rulesetOf(firewall.params.parse({ name: 'host', egress: rules }), undefined)
    .split('chain egress {')[1]
    ?.split('\n')
    .map((line) => line.trim())
    .filter((line) => line.startsWith('meta skuid') || line.startsWith('oif') || line.startsWith('ip'));

describe('per-user egress rules', () => {
  test('come before the loopback rule and the rules for all users', () => {
    const rules = [
      { protocol: 'any', peers: ['169.254.169.254'], action: 'reject' },
      { user: '3478', protocol: 'udp', ports: ['49152-65535'], peers: ['self', '10.0.0.8', 'fd00::8'] },
      { user: 'relay', protocol: 'any', peers: ['self', '10.0.0.0/8'], action: 'drop', comment: 'private' },
    ];
    expect(egress(rules)).toEqual([
      'meta skuid "3478" oif "lo" udp dport { 49152-65535 } accept',
      'meta skuid "3478" ip daddr { 10.0.0.8 } udp dport { 49152-65535 } accept',
      'meta skuid "3478" ip6 daddr { fd00::8 } udp dport { 49152-65535 } accept',
      'meta skuid "relay" oif "lo" drop comment "private"',
      'meta skuid "relay" ip daddr { 10.0.0.0/8 } drop comment "private"',
      'oif "lo" accept',
      'ip daddr { 169.254.169.254 } reject',
    ]);
  });

  test('are the only rules that can use self as a peer', () => {
    const { error } = firewall.params.safeParse({ name: 'host', egress: [{ peers: ['self'], action: 'drop' }] });
    expect(error?.issues[0]?.message).toContain('only allowed in rules with `user`');
    expect(firewall.params.safeParse({ name: 'host', ingress: [{ user: 'relay' }] }).success).toBe(false);
  });
});

test('allows every controller, with the same rules whichever leads', () => {
  const first = { addresses: ['10.0.0.1'], port: 7443 };
  const second = { addresses: ['10.0.0.2'], port: 7444 };
  const both = [...reachLines(first), ...reachLines(second)];
  expect(reachLines({ ...first, standbys: [second] })).toEqual(both);
  expect(reachLines({ ...second, standbys: [first] })).toEqual(both);
});
