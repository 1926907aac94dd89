import { ownersOf, type Socket } from '../../host/sockets.ts';
import type { Activity, OpenPort, RunningService } from '../../state/activity.ts';
import { isLoopback, listeningSockets } from './sampling.ts';

export interface ClosedPort extends OpenPort {
  /** Set if it is only closed to other hosts. */
  readonly isOnLoopback?: true;
}

/** These forward a port for a container or a session, and close it when that ends. */
const FORWARDER = /^(docker-proxy|dockerd|kubectl|conmon|rootlessport|rootlesskit|ssh|sshd|sshd-session)$/;
const SSH_SERVICE = /^sshd?\.service$/;
const DHCP_CLIENT = /^udp\/(68|546)$/;
/** The scope of systemd itself, or of a program that someone started by hand. Other scopes are containers. */
const WATCHED_SCOPE = /^(init|session-\w+)\.scope$/;

const nameOf = ({ transport, local }: Socket): string => `${transport}/${local.port}`;

/** Lists the ports of these services, of socket units, and of programs that were started by hand. */
export function readPorts(services: readonly RunningService[]): readonly OpenPort[] {
  const sockets = listeningSockets();
  const owners = ownersOf(new Set(sockets.map(({ inode }) => inode)));
  return sockets.flatMap((socket): readonly OpenPort[] => {
    const name = nameOf(socket);
    const { program = '', unit = '' } = owners.get(socket.inode) ?? {};
    if (DHCP_CLIENT.test(name) || (FORWARDER.test(program) && !SSH_SERVICE.test(unit))) return [];
    const port = { name, program, isReachable: !isLoopback(socket) };
    if (services.some((service) => service.name === unit)) return [{ ...port, unit }];
    return WATCHED_SCOPE.test(unit) ? [port] : [];
  });
}

/** A service that has opened as many ports as it has closed has moved them, and lost none. */
export function findClosedPorts({ ports, services }: Activity): readonly ClosedPort[] {
  const sockets = listeningSockets();
  const open = new Set(sockets.map(nameOf));
  const onLoopback = new Set(sockets.filter(isLoopback).map(nameOf));
  const narrowed = ports
    .filter(({ name, isReachable }) => isReachable && onLoopback.has(name))
    .map((port): ClosedPort => ({ ...port, isOnLoopback: true }));
  const closed = ports.filter(({ name }) => !open.has(name));
  if (closed.length === 0) return narrowed;
  const now = readPorts(services);
  const count = (all: readonly OpenPort[], { unit, program }: OpenPort): number =>
    all.filter((other) => other.unit === unit && (unit !== undefined || other.program === program)).length;
  return [...closed.filter((port) => count(now, port) < count(ports, port)), ...narrowed];
}
