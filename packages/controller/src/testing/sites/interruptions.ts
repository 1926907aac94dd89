import { act, ask, command, defineRole, defineSite, file, job, reboot, replicasFirst, service } from '@rolecall/roles';

export interface InterruptionSite {
  readonly name?: string;
  /** The hosts of the cluster, and of the role that interrupts it. */
  readonly members?: readonly string[];
  readonly tuned?: readonly string[];
  readonly maxUnavailable?: number;
  readonly version?: number;
  readonly how?: 'reboot' | 'service' | 'command' | 'shutdown' | 'file' | 'job';
  readonly together?: boolean;
}

/** The fake agent restarts a service when its declaration changes. */
function restartedBy(path: string) {
  const config = file(path, { content: '' });
  return [config, service('db', { running: true, restartOn: [config] })];
}

const RESTART = ['systemctl', 'restart', 'db'];

export function interruptionSite(options: InterruptionSite) {
  const { name = 'data', members = ['a', 'b', 'c'], tuned = members, maxUnavailable = 1, version = 1, how } = options;
  const db = defineRole({
    name: 'db',
    cluster: { maxUnavailable },
    order: ({ instances }) => replicasFirst(instances, 'a'),
    drain: ({ record }) => (record?.formed ? [act.command(['drain'])] : []),
    undrain: () => [act.command(['undrain'])],
    resources: () => restartedBy(`/etc/db-${version}`),
    probe: () => ask.tcp(1),
    clusterProbe: () => ask.tcp(2),
  });
  const resources = {
    reboot: () => [reboot('huge pages', { when: 'once' })],
    service: () => restartedBy('/etc/tuning'),
    command: () => [command('restart', { argv: RESTART })],
    shutdown: () => [command('reboot soon', { argv: ['shutdown', '-r', '+1'] })],
    file: () => [file(`/etc/db-${version}`, { content: '' })],
    job: () => [],
  };
  const tuning = defineRole({
    name: 'tuning',
    ...(options.together && { cluster: { change: 'together' as const } }),
    resources: () => resources[how ?? 'job'](),
    jobs: () => (how === 'job' ? [job('restart', { key: '1', run: [act.command(RESTART)] })] : []),
  });
  return defineSite({
    name,
    hosts: Object.fromEntries([...members, ...tuned].map((host) => [host, {}])),
    use: () => {
      if (members.length > 0) db.on([...members]);
      if (how !== undefined) tuning.on([...tuned]);
    },
  });
}
