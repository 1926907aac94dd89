import { type HostName, type InstanceId, instanceId, type Listens, type Taken } from '@rolecall/protocol';
import { familyOfOs } from '@rolecall/protocol/os-family';
import { listeningOf, showPort } from './listening.ts';
import { notMeasured } from './not-measured.ts';
import {
  type Check,
  type Found,
  factOf,
  hostsOf,
  isCheckedHost,
  type PlacedUse,
  placeOf,
  type Subject,
  usesOn,
} from './subject.ts';

/** Checks that each port a role listens on is free or already held by that role. */
export const checkPorts: Check = (subject) => {
  const applied = new Set(subject.measured.applied.instances);
  return [
    ...hostsOf(subject).flatMap(([host, known]) => {
      const taken = known?.taken;
      return [
        ...conflictingUses(subject, host),
        ...(taken === undefined || 'unknown' in taken ? [] : takenBy(subject, host, taken, applied)),
      ];
    }),
    ...notMeasured(
      'ports in use',
      hostsOf(subject).flatMap(([host, known]) => (known?.facts != null && isUnmeasured(subject, host) ? [host] : [])),
      'run preflight again once the hosts are connected',
    ),
  ];
};

const isUnmeasured = (subject: Subject, host: HostName): boolean => {
  const taken = subject.measured.hosts[host]?.taken;
  const isKnown = taken !== undefined && !('unknown' in taken);
  return (
    !isKnown &&
    isCheckedHost(subject, host) &&
    usesOn(subject, host).some(({ role }) => (role.needs.listens ?? []).length > 0)
  );
};

function takenBy(subject: Subject, host: HostName, taken: readonly Taken[], applied: ReadonlySet<InstanceId>): Found[] {
  const running = factOf(subject.measured.hosts[host], 'services')?.running ?? [];
  const isRhel = familyOfOs(factOf(subject.measured.hosts[host], 'os')?.id ?? '') === 'rhel';
  return usesOn(subject, host).flatMap((placed) => {
    if (applied.has(instanceId(placed.use, host))) return [];
    return listeningOf(placed).flatMap((wanted): Found[] => {
      const other = taken.find(
        (socket) =>
          socket.port === wanted.port &&
          socket.transport === wanted.transport &&
          !(isRhel && socket.unit === wanted.unitOnRhel) &&
          !isOwn(placed, wanted, socket, running),
      );
      if (other === undefined) return [];
      return [
        {
          code: 'port_taken',
          // A declaration-only role may already be running, installed by other means.
          severity: placed.role.declaredOnly === true ? 'warning' : 'error',
          host,
          use: placed.use,
          what: `port ${showPort(wanted)}`,
          measured: `in use by ${other.unit ?? 'a process outside any systemd unit'}`,
          wanted: `free for ${placed.use}`,
          todo: `stop ${other.unit ?? `the process (ss -lp 'sport = ${wanted.port}')`} on ${host}, or use another port for ${placed.use}`,
          at: placeOf(subject, host),
        },
      ];
    });
  });
}

/**
 * Docker and containerd (for kubelet) run containers outside the unit that started them, and do not record that unit.
 */
const CONTAINER_SCOPE = /^(docker|cri-containerd)-[0-9a-f]{64}\.scope$/;

/**
 * Whether the role itself holds the port, e.g. after a run that started it and then failed. Falls back to matching the
 * role's name.
 */
function isOwn({ role }: PlacedUse, wanted: Listens, { unit }: Taken, running: readonly string[]): boolean {
  if (wanted.takesOver?.some((suffix) => unit?.endsWith(suffix))) return true;
  if (wanted.unit === undefined) return unit?.includes(role.name) === true;
  if (unit === wanted.unit) return true;
  // Containers belong to no unit unless systemd manages their cgroups.
  return (unit === null || CONTAINER_SCOPE.test(unit)) && running.includes(wanted.unit);
}

function conflictingUses(subject: Subject, host: HostName): Found[] {
  const first = new Map<string, string>();
  return usesOn(subject, host).flatMap((placed) =>
    listeningOf(placed).flatMap((wanted): Found[] => {
      const port = showPort(wanted);
      const other = first.get(port);
      first.set(port, other ?? placed.use);
      if (other === undefined || other === placed.use) return [];
      return [
        {
          code: 'port_taken',
          host,
          use: placed.use,
          what: `port ${port}`,
          measured: `also needed by ${other}`,
          wanted: `free for ${placed.use}`,
          todo: `run ${placed.use} and ${other} on different hosts or ports`,
          at: placed.document.source,
        },
      ];
    }),
  );
}
