import { z } from 'zod';
import { defineKind, type ParamsOf } from '../contract/kind.ts';
import { accountName } from '../contract/schema.ts';

const port = z.union([
  z.int().min(1).max(65_535),
  z.string().regex(/^\d{1,5}-\d{1,5}$/, 'must be a port range such as 32768-61000'),
]);

const address = z
  .string()
  .regex(
    /^(\d{1,3}(\.\d{1,3}){3}|[0-9a-fA-F:]*:[0-9a-fA-F:.]*)(\/\d{1,3})?$/,
    'must be an IPv4 or IPv6 address or network, such as 10.0.0.0/8',
  );

const rule = z.strictObject({
  protocol: z.enum(['tcp', 'udp', 'any']).default('tcp').describe('The protocol; `any` means all.'),
  ports: z.array(port).min(1).max(100).optional().describe('Destination ports and port ranges. Default: all.'),
  peers: z
    .array(address)
    .min(1)
    .max(1_000)
    .optional()
    .describe('Addresses and networks of the remote side. Default: any.'),
  action: z.enum(['accept', 'drop', 'reject']).default('accept').describe('What to do with matching traffic.'),
  comment: z
    .string()
    .max(100)
    .regex(/^[\w .,:()/-]+$/, 'may contain only letters, digits, spaces and ".,:()/-"')
    .optional()
    .describe('A comment in the list of rules.'),
});

const outgoing = rule.extend({
  peers: z
    .array(z.union([address, z.literal('self')]))
    .min(1)
    .max(1_000)
    .optional()
    .describe(
      'Addresses and networks of the remote side. `self` means any address of this host, in rules with `user`. Default: any.',
    ),
  user: accountName
    .optional()
    .describe(
      'Applies only to programs of this user, given by name or ID. Such rules come before all others, and before loopback is allowed. Default: all users.',
    ),
});

const rules = z.array(rule).max(1_000);

const withSelf = (all: readonly z.infer<typeof outgoing>[]): boolean =>
  all.every(({ user, peers }) => user !== undefined || peers?.includes('self') !== true);
const withPorts = (all: z.infer<typeof rules>): boolean =>
  all.every(({ protocol, ports }) => protocol !== 'any' || ports === undefined);
const policy = z.enum(['accept', 'drop']);

export const firewall = defineKind({
  kind: 'firewall',
  summary:
    'Rules for incoming and outgoing traffic, in a separate nftables table. The host undoes them if they cut it off.',
  params: z.strictObject({
    name: z
      .string()
      .regex(
        /^[a-z][a-z0-9_]{0,30}$/,
        'must start with a lowercase letter and have at most 31 lowercase letters, digits and "_"',
      )
      .describe('The table is `inet rolecall_NAME`. This is its key.'),
    ingress: rules
      .default([])
      .refine(withPorts, '`ports` requires the protocol tcp or udp')
      .describe('Rules for incoming traffic, in order. The first match decides.'),
    egress: z
      .array(outgoing)
      .max(1_000)
      .default([])
      .refine(withPorts, '`ports` requires the protocol tcp or udp')
      .refine(withSelf, 'the peer `self` is only allowed in rules with `user`')
      .describe('Rules for outgoing traffic, in order. The first match decides.'),
    ingressPolicy: policy.default('drop').describe('What to do with incoming traffic that matches no rule.'),
    publishedPorts: z
      .enum(['filter', 'open'])
      .optional()
      .describe(
        'Whether `ingress` and `ingressPolicy` apply to ports that Docker or podman publish (`filter`) or not (`open`). If omitted, those ports stay open and plans warn about them.',
      ),
    egressPolicy: policy.default('accept').describe('What to do with outgoing traffic that matches no rule.'),
    allowController: z.boolean().default(true).describe('Lets the agent reach its controller, whatever the rules say.'),
    undoAfterMs: z
      .int()
      .min(10_000)
      .max(600_000)
      .default(60_000)
      .describe(
        'How long the agent may take to reconnect to its controller before the rules are undone, in milliseconds.',
      ),
  }),
  key: ({ name }) => name,
  example: `firewall('host', {
  ingress: [
    { ports: [22], peers: ['10.0.0.0/8'], comment: 'ssh' },
    { ports: [80, 443] },
    { protocol: 'udp', ports: ['32768-61000'] },
  ],
  publishedPorts: 'filter',
  egress: [{ protocol: 'any', peers: ['169.254.169.254'], action: 'reject', comment: 'cloud metadata' }],
})`,
  disturbs: ({ action }) => (action === 'remove' ? undefined : 'may cut off'),
  holdsData: false,
  notes: [
    'It needs the package nftables. Replies to allowed traffic, loopback, ICMP, ICMPv6 and DHCP are always allowed.',
    "Ports that Docker or podman publish bypass `ingress` unless `publishedPorts` is `filter`. The rules then apply to the host's port: 8080 for `-p 8080:80`. They also apply to every other port that the host forwards with NAT, such as Kubernetes node ports and host ports.",
    "Traffic that is not addressed to the host is never filtered: outgoing connections of containers, traffic between pods, Kubernetes service addresses, and packets that a neighbouring machine routes directly to a container's address. kube-proxy's IPVS mode is an exception: it assigns service addresses to the host, so `ingress` applies to them and to node ports.",
    "A container that connects to one of the host's addresses is a peer like any other. Allow its network if it needs a service on the host, such as podman's DNS server on port 53.",
    'On the RHEL family, an active firewalld also gets a rich rule for everything that `ingress` accepts. See [firewalld](../../how-to/hosts/rhel.md#firewalld).',
    "Apart from that, other tables are never changed, and a packet must pass all of them. Plans warn if ufw, firewalld, iptables or another nftables table blocks a port that an `ingress` or `egress` rule allows, or has rules that cannot be evaluated. They use the host's current rules, so they miss containers and firewalls that the same apply sets up or removes.",
    'If a NAT rule redirects a port to another port of this host, `ingress` must allow the target too. Plans warn if it does not, and if an earlier rule accepts everything that a `drop` or `reject` rule names. The plan of a rollback checks the restored rules in the same way.',
    'Plans also show who is affected: programs that listen on closed ports, their clients, published ports, and outgoing connections. Open connections are not interrupted.',
    "A rule with `user` keeps a program that serves untrusted clients, such as a relay, from reaching what the host can reach, including loopback. It also applies to containers on the host's network, by their user ID on the host.",
    'The rules are validated (`nft -c`) and replaced atomically. Then the agent reconnects to its controller. If it cannot within `undoAfterMs`, a systemd timer restores the old rules, even without the agent, and the step fails with "firewall undone". Rollbacks are protected in the same way.',
    'Plans warn that any change may cut off the host. Members of a cluster change one at a time.',
    'The rules are saved in /etc/rolecall-firewall only after the agent has reconnected, so a power loss before that restores the old ones.',
    'The saved rules are loaded at boot, and immediately after nftables.service starts, reloads or stops, because it flushes all tables. After any other change to the table, such as `nft flush ruleset`, plans show a difference and the next apply restores it.',
  ],
});

export type FirewallParams = ParamsOf<typeof firewall>;
