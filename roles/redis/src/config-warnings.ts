import { type DiagnosticText, diagnostic, type Host, valuesByHost } from '@rolecall/roles';
import type { Observed } from './observed.ts';
import type { Params } from './params.ts';

/** The commands that the role, replication or Sentinel send to a server. */
const NEEDED =
  'acl bgrewriteaof bgsave client config dbsize exec failover info lastsave multi ping psync publish replconf replicaof role save script shutdown slaveof subscribe';

/** Returns warnings about hand-made settings that the role replaces, or that break it. */
export function configWarnings({ maxMemoryPolicy }: Params, answers: Observed): readonly DiagnosticText[] {
  const { server, installation } = answers;
  const evicting = valuesByHost(server).flatMap(([host, { evicts }]) =>
    evicts !== undefined && maxMemoryPolicy === 'noeviction'
      ? diagnostic(
          'redis_stops_evicting',
          `${host} evicts keys when it is full, and will reject writes instead`,
          `to keep evicting, set maxMemoryPolicy: '${evicts}'`,
        )
      : [],
  );
  const restricted = valuesByHost(installation).flatMap(([host, { renamed = [] }]) => {
    const needed = renamed.filter((command) => NEEDED.split(' ').includes(command));
    return needed.length === 0
      ? []
      : diagnostic(
          'redis_commands_renamed',
          `${host} renames ${needed.join(', ').toUpperCase()}, so backups or failovers may fail`,
        );
  });
  const open = valuesByHost(installation).flatMap(([host, { isOpen }]) =>
    isOpen && server[host]?.is === 'value'
      ? diagnostic(
          'clients_locked_out',
          `${host} has no requirepass, and will reject clients that send no password`,
          "give them the site's password",
        )
      : [],
  );
  return [...evicting, ...restricted, ...open, ...unsharedSettingWarnings(answers)];
}

/** Warns about addresses on which a hand-made server listens, and a member does not. */
export function bindWarnings(peers: readonly Host[], { installation, server }: Observed): readonly DiagnosticText[] {
  return valuesByHost(installation).flatMap(([host, { bound = [] }]) => {
    const own = peers.find(({ name }) => name === host)?.address;
    const others = bound.filter((address) => ![own, '127.0.0.1', '::1', 'localhost'].includes(address));
    if (server[host]?.is !== 'value' || others.length === 0) return [];
    return diagnostic(
      'clients_locked_out',
      `${host} listens on ${others.join(' and ')}, and will listen only on ${own} and loopback`,
      'point its clients at that address',
    );
  });
}

/** Warns that a hand-made server's settings are not copied. The package's file lists many, so added ones cannot be told apart. */
function unsharedSettingWarnings({ installation, server }: Observed): readonly DiagnosticText[] {
  const hosts = valuesByHost(installation);
  return hosts.flatMap(([host, { member }]) =>
    hosts.length > 1 && !member && server[host]?.is === 'value'
      ? diagnostic(
          'redis_settings_not_shared',
          `settings that were added by hand on ${host}, such as notify-keyspace-events, do not reach the other members`,
        )
      : [],
  );
}
