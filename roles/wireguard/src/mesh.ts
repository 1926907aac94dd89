import {
  act,
  apparmorRules,
  ask,
  assert,
  command,
  type Declared,
  defineRole,
  directory,
  file,
  type HostContext,
  hostPort,
  type Job,
  job,
  pkg,
  service,
  timer,
  unit,
  z,
} from '@rolecall/roles';
import { digestOf } from './keys.ts';
import { type Decision, decide, type Found, type Member } from './members.ts';
import { type Params, params } from './params.ts';
import { HEADER, HOOK_RULES, PROGRAM_TEXT, task } from './program.ts';

type Context = HostContext<Params> & { readonly decided: Decision };

const METRICS = '/var/lib/prometheus/node-exporter';
/** Keeps the tunnel open through NAT and stateful firewalls. */
const KEEPALIVE_SECONDS = 25;

const textOf = (lines: readonly string[]): string => `${[HEADER, ...lines].join('\n')}\n`;
const selfOf = ({ host, decided }: Context): Member => decided.members.find(({ name }) => name === host.name) as Member;

/** One route covers the subnet, so peers come and go without a restart. */
function interfaceText(context: Context): string {
  const { subnet, port, mtu, raw } = context.params;
  return textOf([
    '[Interface]',
    `Address = ${selfOf(context).address}/${subnet.split('/')[1]}`,
    `ListenPort = ${port}`,
    ...(mtu === undefined ? [] : [`MTU = ${mtu}`]),
    `PostUp = ${task('%i', 'load').join(' ')}`,
    ...raw,
  ]);
}

function peersText({ params: { port, peers }, host, decided }: Context): string {
  const section = (
    title: string,
    publicKey: string,
    address: string,
    endpoint: string | undefined,
  ): readonly string[] => [
    ...[`# ${title}`, '[Peer]', `PublicKey = ${publicKey}`, `AllowedIPs = ${address}/32`],
    ...(endpoint === undefined ? [] : [`Endpoint = ${endpoint}`, `PersistentKeepalive = ${KEEPALIVE_SECONDS}`]),
  ];
  return textOf([
    ...decided.members.flatMap(({ name, publicKey, address, endpoint }) =>
      name === host.name || publicKey === null
        ? []
        : section(`member ${name}`, publicKey, address, hostPort(endpoint, port)),
    ),
    ...Object.entries(peers).flatMap(([name, peer]) =>
      section(`device ${name}`, peer.publicKey, peer.address, peer.endpoint),
    ),
  ]);
}

function resources(context: Context): readonly Declared[] {
  const {
    use,
    host,
    decided,
    params: { interface: name, userspace, metrics },
  } = context;
  if (!selfOf(context).responded) {
    const hint = 'The host did not respond during planning. Apply again.';
    return [assert(`${name} was inspected during planning`, { command: ['false'], hint })];
  }
  const settings = file(`/etc/wireguard/${name}.conf`, { content: interfaceText(context), mode: 0o600 });
  const peers = file(`/etc/wireguard/${name}.peers`, { content: peersText(context), mode: 0o600 });
  const collect = { argv: task(name, 'metrics', `${METRICS}/${use}.prom`), calendar: 'minutely' };
  return [
    pkg('iproute2', { remove: 'keep' }),
    ...(userspace ? [pkg('wireguard-go')] : []),
    ...(decided.hostsWithApparmor?.includes(host.name)
      ? apparmorRules('wg-quick', { name: use, rules: HOOK_RULES })
      : []),
    peers,
    settings,
    // The package's reload would unset the peers and the key, because they are not in the interface's own file.
    unit(`wg-quick@${name}.service`, {
      dropIn: 'rolecall',
      content: `[Service]\nExecReload=\nExecReload=${task(name, 'load').join(' ')}\n`,
    }),
    service(`wg-quick@${name}`, {
      ...{ enabled: true, running: true, restartOn: [settings], reloadOn: [peers] },
      reloadCommand: task(name, 'load'),
    }),
    command(`load the peers of ${name}`, { argv: task(name, 'load'), unless: task(name, 'is-loaded') }),
    ...(metrics ? [directory('/var/lib/prometheus'), directory(METRICS), timer(`${use}-metrics`, collect)] : []),
  ];
}

/** The links can only be tested once both ends are up. Each host tests all of its links whenever its peers change. */
function jobs({ params: { interface: name, port }, decided: { members } }: Context): readonly Job[] {
  return members.map((member, index) => {
    const others = members.filter((other) => other !== member && other.responded);
    const run = [
      act.command(task(name, 'reach', ...others.map((peer) => `${peer.name}=${peer.address}`)), {
        name: 'wait for a handshake with each peer',
      }),
    ];
    return job(`links-${index + 1}`, {
      key: digestOf([name, port, member, others]),
      on: { host: member.name },
      after: [],
      run,
    });
  });
}

/** Configures the interface of each host with the public keys of the others. */
export const wireguardMesh = defineRole({
  name: 'wireguard',
  needs: { families: { debian: 'tested' } },
  params: params.extend({ keysAreReady: z.boolean() }),
  observe: {
    setup: ({ params: options }) =>
      ask.command(['bash', '-c', PROGRAM_TEXT, 'wireguard', options.interface, 'inspect', HEADER], {
        ...{ reads: 'everything', timeoutMs: 30_000 },
        parse: ({ exitCode, stdout }): Found | undefined =>
          exitCode === 0 ? stdout.split('\n').map((line) => line.split(' ')) : undefined,
      }),
  },
  whenBlank: () => ({ setup: [] }),
  decide: ({ params: options, peers, answers }) => decide(options, peers, answers.setup),
  resources,
  probe: ({ params: options }) => ask.command(['test', '-e', `/sys/class/net/${options.interface}`]),
  jobs,
  outputs: (context) => ({
    address: selfOf(context).address,
    publicKey: selfOf(context).publicKey,
    port: context.params.port,
  }),
});
