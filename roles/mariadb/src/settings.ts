import { requireFact } from '@rolecall/roles';
import { hasRemoteClients, type Server } from './decide.ts';
import type { Settings } from './params.ts';

export const OPTION_FILE = '/etc/mysql/mariadb.conf.d/zz-rolecall.cnf';
const MIB = 1024 ** 2;

/** Memory is rounded, because the kernel reports slightly different totals, and a new value means a restart. */
const bufferPoolOf = ({ host }: Server): string =>
  `${Math.max(1, Math.round(requireFact(host.facts.mem).total / (512 * MIB))) * 256}M`;

export function settingsOf(server: Server): Settings {
  const { params, decided } = server;
  return {
    ...(decided.isOurs && { datadir: decided.data, port: decided.port }),
    ...(decided.setsPort && { port: decided.port }),
    ...(decided.isTuned && { innodb_buffer_pool_size: bufferPoolOf(server) }),
    ...(hasRemoteClients(params) && !decided.isReachable && { bind_address: '*' }),
    ...params.settings,
  };
}

export function settingLines(server: Server): readonly string[] {
  const textOf = (value: string | number | boolean): string =>
    typeof value === 'string' ? `"${value.replace(/["\\]/g, '\\$&')}"` : `${Number(value)}`;
  return [
    ...(server.decided.isTuned ? ['# tuned'] : []),
    ...Object.entries(settingsOf(server)).map(([name, value]) =>
      // This option takes a file name, so 0 would turn the log on.
      name === 'log_bin' && typeof value === 'boolean'
        ? `${value ? '' : 'skip_'}log_bin`
        : `${name} = ${textOf(value)}`,
    ),
  ];
}
