import {
  type Declared,
  type DiagnosticText,
  diagnostic,
  directory,
  distributionOf,
  file,
  guardedFile,
  type Host,
  programText,
  RoleError,
  selinuxPort,
  service,
  withSelinux,
} from '@rolecall/roles';
import { type Logins, listensAt } from './logins.ts';

/** A port that the role gives to sshd, in place of the host's own. */
export interface Moved {
  readonly port: number;
  /** The files whose `Port` lines must go, because sshd would listen on those ports too. */
  readonly files: readonly string[];
  /** The new addresses of ssh.socket, if the host uses it. */
  readonly sockets: readonly string[];
  /** The ports that this apply closes. */
  readonly closes: readonly number[];
}

/** Named to sort first, because sshd uses the first value it reads and cloud-init also writes to this directory. */
export const SSHD_CONF = '/etc/ssh/sshd_config.d/00-rolecall.conf';
const SOCKET_DIRECTORY = '/etc/systemd/system/ssh.socket.d';
const SOCKET_FILE = `${SOCKET_DIRECTORY}/zz-rolecall.conf`;
const REBIND = ['sh', '-c', programText(new URL('./rebind-socket.sh', import.meta.url))];

/** @throws RoleError if a `ListenAddress` has its own port, which `Port` cannot change */
export function movedPort(host: string, logins: Logins, declared: number | undefined): Moved | undefined {
  const { ownPort, portFiles = [], fixedPorts = [], sockets } = logins;
  const port = declared ?? ownPort;
  if (port === undefined) return undefined;
  if (ownPort === undefined && listensAt(logins).some((place) => place.port === port)) return undefined;
  const fixed = fixedPorts.find((place) => !place.endsWith(`:${port}`));
  if (fixed !== undefined) {
    throw new RoleError(
      'bad_params',
      `sshd on ${host} has "ListenAddress ${fixed}", which overrides \`ssh.port\`: remove the port from that line`,
    );
  }
  const moved = sockets.map((place) => place.replace(/(^|:)\d+$/, `$1${port}`));
  const current = listensAt({ ...logins, after: logins.now }).map((place) => place.port);
  const closes = [...new Set(current)].filter((other) => other !== port);
  return { port, files: portFiles, sockets: [...new Set(moved)], closes };
}

/** Returns the lines for the role's sshd configuration. logins.sh reads them back. */
export const portLines = ({ port, files }: Moved): readonly string[] => [
  ...files.map((path) => `# Replaces the port in ${path}`),
  `Port ${port}`,
];

/** Declares what must be in place before sshd reads its new port. */
export function portResources({ port, sockets }: Moved, host: Host): readonly Declared[] {
  const listens = ['', ...sockets].map((place) => `ListenStream=${place}\n`).join('');
  // A bare port covers IPv4 only with this setting, which newer packages turn off.
  const both = sockets.includes(`${port}`) ? 'BindIPv6Only=both\n' : '';
  const socket = [
    directory(SOCKET_DIRECTORY),
    guardedFile(SOCKET_FILE, { content: `[Socket]\n${listens}${both}`, apply: REBIND }),
  ];
  return [
    ...withSelinux(host, port === 22 ? [] : [selinuxPort(`${port}/tcp`, { type: 'ssh_port_t' })]),
    ...(sockets.length === 0 ? [] : socket),
  ];
}

/** The edits follow the role's own file, so that a rollback restores them before it reloads sshd. */
export function previousPortResources({ files, sockets, closes }: Moved, host: Host): readonly Declared[] {
  const edits = files.map((path) => file(path, { format: 'space', absentKeys: ['Port'] }));
  const announced = closes.length > 0 && { mayStop: closes.map((port) => `tcp/${port}`) };
  const { sshUnit } = distributionOf(host);
  const triggers =
    sockets.length === 0
      ? { reloadOn: [`guardedFile:${SSHD_CONF}`, ...edits] }
      : { reloadOn: [`guardedFile:${SOCKET_FILE}`], reloadCommand: ['systemctl', 'start', sshUnit] };
  return [...edits, service(sockets.length === 0 ? sshUnit : 'ssh.socket', { ...triggers, ...announced })];
}

const OPENS_PORT: Readonly<Record<string, (port: number) => string>> = {
  ufw: (port) => `ufw allow ${port}/tcp`,
  firewalld: (port) => `firewall-cmd --permanent --add-port=${port}/tcp && firewall-cmd --reload`,
};

/** The role does not manage the rules of another firewall. */
export function otherFirewallWarnings(
  moved: Moved | undefined,
  firewall: string | undefined,
): readonly DiagnosticText[] {
  if (!moved?.closes.length || firewall === undefined) return [];
  const name = firewall.replace('customized-', '');
  const command = OPENS_PORT[name]?.(moved.port);
  const hint = command === undefined ? 'allow the port there first' : `first run "${command}" on the host`;
  return [diagnostic('ssh_access_lost', `SSH moves to port ${moved.port}, which ${name} may block`, hint)];
}
