import { ask, type Host, hostPort, programText, type RawAnswers, RoleError } from '@rolecall/roles';
import { endsOf } from './ends.ts';
import type { Params } from './params.ts';

/** The address settings of a relay from ansible-restund, and the kernel's port `range`. */
export type Existing = Readonly<Record<string, string>>;

const OLD_CONFIG = '/etc/restund.conf';
const EXISTING = programText(new URL('./existing.sh', import.meta.url));
const CHECK_SECRET = programText(new URL('./check-secret.sh', import.meta.url));

/** Validates the first configuration file. A plan cannot compare the secrets, because observations are stored. */
export const KEEPS_SECRET = ['sh', '-c', CHECK_SECRET, 'check-secret', OLD_CONFIG, '{}'];

const parse = ({ stdout }: RawAnswers['command']): Existing | undefined =>
  stdout === ''
    ? undefined
    : Object.fromEntries(
        stdout
          .trim()
          .split('\n')
          .map((line) => line.split(' ')),
      );

export const askExisting = () => ask.command(['sh', '-c', EXISTING], { reads: 'everything', parse });

/**
 * Refuses to move an existing relay's addresses and ports, which no diff would show. The port range matters at once:
 * ansible-restund opens only that range in ufw, and a drain would miss the calls outside the new one.
 */
export function refuseMovedPorts(host: Host, found: Existing, params: Params): void {
  // Without a public address, restund advertises its relay address.
  const existing: Existing = { ...(found.turn_relay_addr && { turn_public_addr: found.turn_relay_addr }), ...found };
  const { port, tls, relay } = params;
  const ends = endsOf(host, params);
  const [first, last] = existing.range?.split('-') ?? [];
  const addresses = `addresses['${host.name}']`;
  const listener = `\`port\` and \`${addresses}.private\``;
  const declared = [
    ['range', `${relay.first}-${relay.last}`, `\`relay: { first: ${first}, last: ${last} }\``],
    ['udp_listen', hostPort(ends.own, port), listener],
    ['tcp_listen', hostPort(ends.own, port), listener],
    ['tls_listen', tls && hostPort(ends.own, tls.port), '`tls`'],
    ['turn_public_addr', ends.public, `\`${addresses}.public\``],
  ] as const;
  const fixes = declared
    .filter(([name, value]) => name in existing && ![value, params.settings[name]].includes(existing[name]))
    .map(([name, , fix]) => `set ${fix} to keep ${name === 'range' ? 'its relay ports' : `${name} ${existing[name]}`}`);
  if (fixes.length === 0) return;
  throw new RoleError('bad_params', `taking over restund on ${host.name} would break calls: ${fixes.join('; ')}`);
}
