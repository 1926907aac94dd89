import {
  assert,
  type ClusterBackups,
  type DataSet,
  type Declared,
  type Host,
  hostInUrl,
  installStartGuards,
  service,
  startGuardProgram,
  unit,
} from '@rolecall/roles';
import { LOCAL_COPIES } from './backups.ts';
import { type Decision, restoreCommand } from './decide.ts';
import type { Restoring } from './params.ts';
import { BACKUPS, DATA, ETCD, KEEPING_RESET } from './paths.ts';
import { HOLDS_CLUSTER_PROGRAM } from './programs.ts';

const GUARD = 'control-plane';
const WATCH = 'kubernetes-etcd-data';

interface GuardInput {
  readonly use: string;
  readonly host: Host;
  readonly peers: readonly Host[];
  readonly params: Restoring;
  readonly decided: Decision;
  readonly backups?: ClusterBackups | undefined;
}

const isGuarded = ({ params }: GuardInput): boolean => params.etcd === undefined && params.tries !== true;

/** Whether the only control plane is rebuilt around the data on its disk. */
export const reusesData = ({ params, decided }: Pick<GuardInput, 'params' | 'decided'>): boolean =>
  params.keepsData === true || decided.reusesData === true;

const isInRecipe = ({ params }: GuardInput): boolean => params.restoring !== undefined || params.replacing === true;

/** Whether the host is about to join or be restored, so that its previous data no longer matters. */
const startsAfresh = (input: GuardInput): boolean =>
  !reusesData(input) && (isInRecipe(input) || input.decided.emptied?.includes(input.host.name) === true);

function adviceFor({ use, host, peers, backups }: GuardInput): string {
  const restore = `run "${KEEPING_RESET}" and move ${DATA}/member out of ${DATA} on every control plane, and then "${restoreCommand({ use, backups }, '.')}" next to site.ts, with any --set that the site needs`;
  const mount = `Mount the right disk on ${DATA} again.`;
  const copies = `${BACKUPS} may have a newer copy (see controller backups ${use}).`;
  if (peers.length === 1) return `${mount} If the data is lost, ${restore}. ${copies}`;
  return `${mount} If the data is lost, run "controller replace ${use}@${host.name}". If most control planes have lost theirs, ${restore}. ${copies}`;
}

/** Stops kubelet as soon as the data disappears, because kubelet restarts a crashed etcd without running the guard. */
const watchData = (guard: string): readonly Declared[] => [
  unit(`${WATCH}.service`, {
    content: `[Unit]
Description=Stop kubelet if the data of etcd is gone
StartLimitIntervalSec=0

[Service]
Type=oneshot
# The second check sees the end of a deletion that had only started.
ExecStart=/bin/sh -c '${guard} check && sleep 1 && ${guard} check || systemctl try-restart --no-block kubelet'
`,
  }),
  unit(`${WATCH}.path`, {
    content: `[Unit]
Description=Watch the data of etcd

[Path]
PathChanged=${DATA}/member

[Install]
WantedBy=multi-user.target
`,
  }),
  service(`${WATCH}.path`, { enabled: true, running: true }),
];

/**
 * Declares the data of the etcd on a control plane. It is a static pod, and would create a new cluster in a blank
 * directory, so the guard keeps kubelet from starting.
 */
export function etcdData(input: GuardInput): DataSet | null {
  if (!isGuarded(input)) return null;
  const others = input.peers.filter(({ name }) => name !== input.host.name).map(({ address }) => hostInUrl(address));
  return {
    name: GUARD,
    unit: 'kubelet.service',
    paths: [DATA, `${DATA}/member/wal`, `${DATA}/member/snap`],
    hasData: [ETCD, 'has-data'],
    isMember: [ETCD, 'is-counted', ...others],
    advice: adviceFor(input),
    reset: startsAfresh(input),
    identify: [ETCD, 'identify'],
    position: [ETCD, 'position'],
    count: [ETCD, 'count'],
    localCopies: input.params.etcdRelease && LOCAL_COPIES,
  };
}

const assertBlank = ({ use, host, decided }: GuardInput): Declared =>
  assert('a new control plane has no etcd data', {
    command: ['test', '!', '-e', `${DATA}/member`],
    hint: decided.founds
      ? `${DATA} has the data of an earlier cluster. To create a new one, move ${DATA}/member out of ${DATA}.`
      : `If ${host.name} was reinstalled, run "controller replace ${use}@${host.name}". Otherwise move ${DATA}/member out of ${DATA}.`,
  });

/** Catches an etcd that was started empty before the guard was installed. */
const assertHoldsCluster = (input: GuardInput): Declared =>
  assert("etcd has the cluster's objects", {
    command: ['sh', '-c', HOLDS_CLUSTER_PROGRAM, 'holds-cluster', 'or-unknown'],
    hint: adviceFor(input),
  });

/** Returns the start guard and the role's own checks, which must precede kubeadm. */
export function etcdGuard(input: GuardInput): readonly Declared[] {
  if (!isGuarded(input)) return [];
  const guard = [installStartGuards(), ...watchData(startGuardProgram(GUARD))];
  if (!startsAfresh(input)) return [assertHoldsCluster(input), ...guard];
  const hasOldData = !isInRecipe(input) && input.decided.reinstalled?.includes(input.host.name) === true;
  return hasOldData ? [assertBlank(input), ...guard] : guard;
}
