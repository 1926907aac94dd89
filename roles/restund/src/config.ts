import { hostPort } from '@rolecall/roles';
import type { Ends } from './ends.ts';
import type { Params } from './params.ts';
import { PEM } from './places.ts';

/** Maximum lifetime of an allocation, in seconds. Clients refresh it before it expires. */
const LIFETIME = 3600;

/** restund reads every line of these settings, but only the first line of any other. */
const REPEATABLE = /^(module|\w+_listen)$/;

const customSettings = ({ settings }: Params, separator: string): readonly string[] =>
  Object.entries(settings).map(([name, value]) => (value === true ? name : `${name}${separator}${value}`));

const text = (lines: readonly string[]): string => ['# Written by Rolecall.', ...lines, ''].join('\n');

/**
 * Renders turnserver.conf. Peer addresses are restricted by the firewall instead, which still holds if coturn is
 * compromised.
 */
export function coturnConfig(params: Params, { own, public: publicAddress }: Ends): string {
  const { port, tls, relay, realm, secret } = params;
  const secure = tls === undefined ? ['no-tls'] : [`tls-listening-port=${tls.port}`, `cert=${PEM}`, `pkey=${PEM}`];
  return text([
    `listening-ip=${own}`,
    `listening-port=${port}`,
    `relay-ip=${own}`,
    ...(publicAddress === own ? [] : [`external-ip=${publicAddress}/${own}`]),
    `min-port=${relay.first}`,
    `max-port=${relay.last}`,
    ...secure,
    'no-dtls',
    `realm=${realm}`,
    `static-auth-secret=${secret}`,
    `max-allocate-lifetime=${LIFETIME}`,
    'no-tcp-relay',
    'no-multicast-peers',
    'no-rfc5780',
    'no-cli',
    'log-file=stdout',
    'simple-log',
    // coturn opens a user database even though authentication uses only the shared secret.
    'userdb=/tmp/turndb',
    'pidfile=/tmp/turnserver.pid',
    ...customSettings(params, '='),
  ]);
}

/** Renders restund.conf. restund takes relay ports from the kernel's ephemeral range, which the role sets. */
export function restundConfig(params: Params, { own, public: publicAddress }: Ends): string {
  const { port, tls, realm, secret } = params;
  const settings: readonly (readonly [name: string, value: string | number])[] = [
    ['daemon', 'no'],
    ['debug', 'no'],
    ['realm', realm],
    ['syncinterval', 600],
    ['udp_listen', hostPort(own, port)],
    ['udp_sockbuf_size', 524_288],
    ['tcp_listen', hostPort(own, port)],
    ...(tls === undefined ? [] : [['tls_listen', `${hostPort(own, tls.port)},${PEM}`] as const]),
    ['module_path', '/usr/local/lib/restund/modules'],
    ...['stat', 'binding', 'auth', 'turn', 'zrest'].map((name) => ['module', `${name}.so`] as const),
    ['auth_nonce_expiry', 3600],
    ['turn_max_allocations', 64_000],
    ['turn_max_lifetime', LIFETIME],
    [own.includes(':') ? 'turn_relay_addr6' : 'turn_relay_addr', own],
    ...(publicAddress === own ? [] : [['turn_public_addr', publicAddress] as const]),
    ['zrest_secret', `${secret}`],
  ];
  const defaults = settings.filter(([name]) => REPEATABLE.test(name) || !(name in params.settings));
  return text([...defaults.map(([name, value]) => `${name} ${value}`), ...customSettings(params, ' ')]);
}
