import { drain, emptyDirNotes, task as nodeTask, requireCurrentPrograms } from '@rolecall/kubelet';
import {
  act,
  ask,
  type Exchange,
  type Host,
  hostInUrl,
  hostPort,
  type Leaving,
  type Recipe,
  type RecipeContext,
  RoleError,
  type Step,
  step,
} from '@rolecall/roles';
import type { Decision } from './decide.ts';
import type { Params } from './params.ts';
import { ETCD, PROGRAM } from './places.ts';
import { CLEAR_MEMBER_PROGRAM } from './programs.ts';

type Context = RecipeContext<Params, Decision>;

/** Asking all members takes longer than one: those that are down are waited for. */
const ALL_MS = 60_000;
/** What runs on control planes beside them is little: the name service, and what every node has. */
const DRAIN_MS = 900_000;

/** What a program says on its last line is why it does not hold. */
export const saying = (...argv: readonly string[]) =>
  ask.command(argv, {
    reads: 'everything',
    timeoutMs: ALL_MS,
    until: ({ exitCode, stderr }) => exitCode === 0 || (stderr.trim().split('\n').at(-1) ?? false),
  });

/** An etcd of its own is no part of the control planes. */
const ofEtcd = ({ params }: Context, steps: readonly Step[]): readonly Step[] =>
  params.etcd === undefined ? steps : [];

const outlives = (context: Context, leaving: Host, others: readonly Host[]): readonly Step[] =>
  ofEtcd(context, [
    step.require('majority', 'those who stay are a majority of etcd', {
      on: others,
      ask: saying(ETCD, 'outlives', leaving.name),
    }),
  ]);

const hasLeft = (leaving: Host) =>
  ask.command([ETCD, 'has', leaving.name, hostInUrl(leaving.address)], {
    reads: 'everything',
    timeoutMs: ALL_MS,
    until: ({ exitCode }) =>
      exitCode === 1 || (exitCode === 0 ? `${leaving.name} is a member of etcd` : 'etcd does not list its members'),
  });

/**
 * A continued run checks `done` again. For a host that replaces itself, that would find the new member and remove it, so
 * the step then runs only once.
 */
const takeOut = (context: Context, leaving: Host, others: readonly Host[], inPlace = false): readonly Step[] =>
  ofEtcd(context, [
    step.run('take-out', `take ${leaving.name} out of the members of etcd`, {
      on: others,
      run: [act.command([ETCD, 'take-out', leaving.name, hostInUrl(leaving.address)], { deadline: '4m' })],
      ...(inPlace ? {} : { done: hasLeft(leaving) }),
      noReturn: `what ${leaving.name} holds counts for nothing any longer`,
    }),
  ]);

const settle = (context: Context, others: readonly Host[], members: number): readonly Step[] => [
  step.apply('tell those who stay who the others are', others),
  ...ofEtcd(context, [
    step.wait('whole', `all ${members} members of etcd answer and vote`, {
      on: others,
      ask: saying(ETCD, 'whole', `${members}`),
    }),
  ]),
];

const forget = (leaving: Host, others: readonly Host[]): Step =>
  step.run('forget', `take ${leaving.name} out of the nodes`, {
    on: others,
    run: [act.command([PROGRAM, 'forget', leaving.name], { deadline: '2m' })],
  });

/** A control plane that works is emptied first, and then closed before etcd does without it. */
const retire = (context: Context, leaving: Host, others: readonly Host[]): readonly Step[] => [
  step.run('drain', `move the pods of ${leaving.name} to other nodes`, {
    on: leaving,
    run: [drain(DRAIN_MS, context.params.emptyDirs)],
  }),
  step.run('stop', `end the API on ${leaving.name}`, {
    on: leaving,
    run: [act.command([PROGRAM, 'stop'], { deadline: '5m' })],
  }),
  ...takeOut(context, leaving, others),
  step.run('leave', `empty ${leaving.name}`, {
    on: leaving,
    run: [act.command(nodeTask('leave'), { deadline: '10m' })],
  }),
  forget(leaving, others),
];

const clearUp = (leaving: Host): Step => step.remove(`remove the control plane from ${leaving.name}`, leaving);

export function decommission(context: Context & Leaving): Recipe {
  const { leaving, staying } = context;
  const others = someone(staying, 'taken out');
  const even = `${others.length} control planes survive the loss of ${Math.ceil(others.length / 2) - 1}: continue to ${others.length - 1}`;
  return {
    steps: [
      requireCurrentPrograms(leaving),
      ...outlives(context, leaving, others),
      ...retire(context, leaving, others),
      ...settle(context, others, others.length),
      clearUp(leaving),
    ],
    notes: [...(others.length % 2 === 0 ? [even] : []), ...emptyDirNotes(context.params, leaving.name)],
  };
}

/** curl's exit codes for a server that refuses the connection, does not reply in time, or breaks off. */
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
        if (exitCode === 0) return stdout.startsWith('5') || 'its API answers: move it instead';
        return NO_REPLY.includes(exitCode) || `its API could not be queried (curl exited with ${exitCode})`;
      },
    },
  );

const clearMember = (host: Host): Step =>
  step.run('clear', `empty ${host.name}, and move its old etcd data aside`, {
    on: host,
    run: [act.command(['sh', '-c', CLEAR_MEMBER_PROGRAM], { name: 'empty the control plane', deadline: '30m' })],
  });

/** The lost member is removed first, because it counts against the majority while it is in the list. */
export function replace(context: Context & Exchange): Recipe {
  const { leaving, coming, staying } = context;
  const others = someone(staying, 'replaced');
  const inPlace = coming.name === leaving.name;
  return {
    steps: [
      step.require('lost', `${leaving.name} does not answer any more`, { on: others, ask: isLost(leaving) }),
      ...outlives(context, leaving, others),
      ...takeOut(context, leaving, others, inPlace),
      ...(inPlace ? [clearMember(coming)] : []),
      forget(leaving, others),
      step.apply(`take ${coming.name} in`, coming, { params: { replacing: true } }),
      ...settle(context, others, others.length + 1),
      ...(inPlace ? [] : [clearUp(leaving)]),
    ],
  };
}

/** The new member votes before the old one leaves. */
export function move(context: Context & Exchange): Recipe {
  const { leaving, coming, staying } = context;
  const members = [...someone(staying, 'moved'), coming];
  return {
    steps: [
      requireCurrentPrograms(leaving),
      ...outlives(context, leaving, staying),
      step.apply(`take ${coming.name} in`, coming),
      ...retire(context, leaving, members),
      ...settle(context, staying, members.length),
      clearUp(leaving),
    ],
    notes: emptyDirNotes(context.params, leaving.name),
  };
}

function someone(staying: readonly Host[], what: string): readonly Host[] {
  if (staying.length > 0) return staying;
  throw new RoleError(
    'bad_params',
    `the only control plane of a cluster cannot be ${what}: add two more first, or restore a backup on another host`,
  );
}
