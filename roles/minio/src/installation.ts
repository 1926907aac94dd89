import {
  artifact,
  ask,
  type Declared,
  directory,
  file,
  fromUpstream,
  type Host,
  link,
  servicesAuthority,
  user,
} from '@rolecall/roles';
import { clientKeys } from './config.ts';
import type { Params } from './params.ts';
import { ACCOUNT, CLIENT, CLIENT_CONFIG, CLIENT_FOLDER, SERVER } from './paths.ts';
import type { Decision } from './topology.ts';
import { upstream } from './upstream.ts';

/** Readable only by the server and root. */
export const SERVER_READABLE = { owner: 'root', group: ACCOUNT, mode: 0o640 } as const;
const SERVER_READABLE_DIR = { group: ACCOUNT, mode: 0o750 } as const;

/** The home cannot change while old servers run under this account, so `retireOldServers` sets it. */
export const account = (host: Host, { retires }: Decision): Declared =>
  user(ACCOUNT, { system: true, ...(retires?.[host.name] === undefined && { home: '/var/lib/minio' }) });

/** Declares the server and client binaries. If `current` is set, they replace the ones in use. */
export function programs(host: Host, given: Params, current: boolean): readonly [server: Declared, client: Declared] {
  const server = fromUpstream(given.release, (version) => upstream('minio', version, host));
  const mc = fromUpstream(given.client, (version) => upstream('mc', version, host));
  const layout = { format: 'file', link: current } as const;
  return [artifact(SERVER, { ...server, ...layout }), artifact(CLIENT, { ...mc, ...layout })];
}

/** Declares mc's configuration directory, including everything that mc would otherwise create itself. */
export function client(given: Params): readonly Declared[] {
  const directories = ['', '/certs', '/certs/CAs', '/share'].map((path) =>
    directory(`${CLIENT_FOLDER}${path}`, SERVER_READABLE_DIR),
  );
  return [
    ...directories,
    file(`${CLIENT_FOLDER}/certs/CAs/authority.crt`, { content: given.authority?.certificate ?? servicesAuthority }),
    file(CLIENT_CONFIG, { seed: '{}\n', keys: clientKeys(given), format: 'json', ...SERVER_READABLE }),
  ];
}

const CLIENT_LINK = '/usr/local/bin/mc';

/** Has a value if the host has an mc that was installed by other means. */
export const askForeignClient = () =>
  ask.command(['find', CLIENT_LINK, '-type', 'f'], { parse: ({ stdout }) => stdout !== '' || undefined });

/** Puts mc on the PATH, unless the host has its own, which scripts may depend on. The role never uses the link. */
export const clientLink = (host: Host, { keepsClient }: Decision): readonly Declared[] =>
  keepsClient?.includes(host.name) ? [] : [link(CLIENT_LINK, { target: `${CLIENT}/current/mc` })];
