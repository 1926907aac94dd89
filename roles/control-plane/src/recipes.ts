import { drain, emptyDirNotes, task as nodeTask, requireCurrentPrograms } from '@rolecall/kubelet';
import {
  act,
  ask,
  type Host,
  hostInUrl,
  hostPort,
  type Leaving,
  type Recipe,
  type RecipeContext,
  type Replacement,
  RoleError,
  type Step,
  step,
} from '@rolecall/roles';
import type { Decision } from './decide.ts';
import type { Params } from './params.ts';
import { ETCD, PROGRAM } from './paths.ts';
import { CLEAR_MEMBER_PROGRAM } from './programs.ts';

type Context = RecipeContext<Params, Decision>;

/** Timeout for querying all members, which includes waiting for those that are down. */
const ALL_MEMBERS_TIMEOUT_MS = 60_000;

/** Runs a check command, and reports the last line of its stderr as the reason if it fails. */
export const checkCommand = (...argv: readonly string[]) =>
  ask.command(argv, {
    reads: 'everything',
    timeoutMs: ALL_MEMBERS_TIMEOUT_MS,
    until: ({ exitCode, stderr }) => exitCode === 0 || (stderr.trim().split('\n').at(-1) ?? false),
  });

/** Returns `steps` only if etcd runs on the control planes. */
const ifLocalEtcd = ({ params }: Context, steps: readonly Step[]): readonly Step[] =>
  params.etcd === undefined ? steps : [];

const requireQuorumWithout = (context: Context, leaving: Host, others: readonly Host[]): readonly Step[] =>
  ifLocalEtcd(context, [
    step.require('majority', 'the remaining etcd members have a quorum', {
      on: others,
      ask: checkCommand(ETCD, 'outlives', leaving.name),
    }),
  ]);

const hasLeft = (leaving: Host) =>
  ask.command([ETCD, 'has', leaving.name, hostInUrl(leaving.address)], {
    reads: 'everything',
    timeoutMs: ALL_MEMBERS_TIMEOUT_MS,
    until: ({ exitCode }) =>
      exitCode === 1 || (exitCode === 0 ? `${leaving.name} is a member of etcd` : 'could not list the etcd members'),
  });

/**
 * A resumed run checks `done` again. In an in-place replacement, that would find the new member and remove it, so the
 * step then runs only once.
 */
const removeEtcdMember = (context: Context, leaving: Host, others: readonly Host[], inPlace = false): readonly Step[] =>
  ifLocalEtcd(context, [
    step.run('take-out', `remove ${leaving.name} from the etcd cluster`, {
      on: others,
      run: [act.command([ETCD, 'take-out', leaving.name, hostInUrl(leaving.address)], { deadline: '4m' })],
      ...(inPlace ? {} : { done: hasLeft(leaving) }),
      noReturn: `the etcd data on ${leaving.name} becomes obsolete`,
    }),
  ]);

const settle = (context: Context, others: readonly Host[], members: number): readonly Step[] => [
  step.apply('update the member list on the remaining control planes', others),
  ...ifLocalEtcd(context, [
    step.wait('whole', `all ${members} etcd members are responding and voting`, {
      on: others,
      ask: checkCommand(ETCD, 'whole', `${members}`),
    }),
  ]),
];

const forget = (leaving: Host, others: readonly Host[]): Step =>
  step.run('forget', `delete the node ${leaving.name} from the cluster`, {
    on: others,
    run: [act.command([PROGRAM, 'forget', leaving.name], { deadline: '2m' })],
  });

/** Retires a working control plane: drains it and stops its API server before removing it from etcd. */
const retire = (context: Context, leaving: Host, others: readonly Host[]): readonly Step[] => [
  step.run('drain', `move the pods of ${leaving.name} to other nodes`, {
    on: leaving,
    run: [drain(context.params.drain, context.params.emptyDirs)],
  }),
  step.run('stop', `stop the API server on ${leaving.name}`, {
    on: leaving,
    run: [act.command([PROGRAM, 'stop'], { deadline: '5m' })],
  }),
  ...removeEtcdMember(context, leaving, others),
  step.run('leave', `reset ${leaving.name}`, {
    on: leaving,
    run: [act.command(nodeTask('leave'), { deadline: '10m' })],
  }),
  forget(leaving, others),
];

const removeRole = (leaving: Host): Step => step.remove(`remove the control plane from ${leaving.name}`, leaving);

export function decommission(context: Context & Leaving): Recipe {
  const { leaving, staying } = context;
  const others = requireOthers(staying, 'decommissioned');
  const evenSizeNote = `${others.length} control planes tolerate the loss of only ${Math.ceil(others.length / 2) - 1}: continue down to ${others.length - 1}`;
  return {
    steps: [
      requireCurrentPrograms(leaving),
      ...requireQuorumWithout(context, leaving, others),
      ...retire(context, leaving, others),
      ...settle(context, others, others.length),
      removeRole(leaving),
    ],
    notes: [...(others.length % 2 === 0 ? [evenSizeNote] : []), ...emptyDirNotes(context.params, leaving.name)],
  };
}

/** curl's exit codes for a connection that is refused, times out or is dropped. */
const NO_REPLY = [7, 28, 35, 52, 56];

/** An API server that replies with a server error has lost its etcd. */
const isLost = ({ address }: Host) =>
  ask.command(
    [
      'curl',
      '-sk',
      '-o',
      '/dev/null',
      '-w',
      '%{http_code}',
      '--max-time',
      '5',
      `https://${hostPort(address, 6443)}/livez`,
    ],
    {
      timeoutMs: 15_000,
      until: ({ exitCode, stdout }) => {
        if (exitCode === 0) return stdout.startsWith('5') || 'its API server is still responding: move it instead';
        return NO_REPLY.includes(exitCode) || `its API could not be queried (curl exited with ${exitCode})`;
      },
    },
  );

const clearMember = (host: Host): Step =>
  step.run('clear', `reset ${host.name} and move its old etcd data aside`, {
    on: host,
    run: [act.command(['sh', '-c', CLEAR_MEMBER_PROGRAM], { name: 'empty the control plane', deadline: '30m' })],
  });

/** The lost member is removed first, because it counts against the majority while it is in the list. */
export function replace(context: Context & Replacement): Recipe {
  const { leaving, joining, staying } = context;
  const others = requireOthers(staying, 'replaced');
  const inPlace = joining.name === leaving.name;
  return {
    steps: [
      step.require('lost', `${leaving.name} is no longer responding`, { on: others, ask: isLost(leaving) }),
      ...requireQuorumWithout(context, leaving, others),
      ...removeEtcdMember(context, leaving, others, inPlace),
      ...(inPlace ? [clearMember(joining)] : []),
      forget(leaving, others),
      step.apply(`add ${joining.name} to the cluster`, joining, { params: { replacing: true } }),
      ...settle(context, others, others.length + 1),
      ...(inPlace ? [] : [removeRole(leaving)]),
    ],
  };
}

/** The new member becomes a voter before the old one leaves. */
export function move(context: Context & Replacement): Recipe {
  const { leaving, joining, staying } = context;
  const members = [...requireOthers(staying, 'moved'), joining];
  return {
    steps: [
      requireCurrentPrograms(leaving),
      ...requireQuorumWithout(context, leaving, staying),
      step.apply(`add ${joining.name} to the cluster`, joining),
      ...retire(context, leaving, members),
      ...settle(context, staying, members.length),
      removeRole(leaving),
    ],
    notes: emptyDirNotes(context.params, leaving.name),
  };
}

function requireOthers(staying: readonly Host[], action: string): readonly Host[] {
  if (staying.length > 0) return staying;
  throw new RoleError(
    'bad_params',
    `the only control plane of a cluster cannot be ${action}: add two more first, or restore a backup on another host`,
  );
}
