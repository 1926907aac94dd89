import {
  act,
  ask,
  type Host,
  type Leaving,
  type Members,
  type Recipe,
  type Replacement,
  RoleError,
  type Step,
  step,
} from '@rolecall/roles';
import { readAnswering, readMembers } from './answers.ts';
import { clientUrl, peerUrl, task } from './config.ts';
import { AS_CLIENT, etcdctl, etcdctlAt } from './etcdctl.ts';
import type { Params } from './params.ts';
import { MEMBER_SETTINGS } from './paths.ts';
import {
  ALL_MEMBERS_TIMEOUT_MS,
  answering,
  type Context,
  requireHealthy,
  SNAPSHOT_DEADLINE,
  waitUntilHealthy,
} from './steps.ts';
import { majority } from './topology.ts';

const urls = (hosts: readonly Host[], params: Params): readonly string[] =>
  hosts.map((host) => clientUrl(host, params));

/** Requires enough of the remaining members to respond that they keep a quorum after one is removed. */
const majorityStays = ({ params, decided }: Context, staying: readonly Host[]): Step =>
  step.require('majority', 'the remaining members have a quorum and agree on a leader', {
    on: staying,
    ask: ask.command(etcdctlAt(urls(staying, params), 'endpoint', 'status', '-w', 'json'), {
      ...AS_CLIENT,
      timeoutMs: ALL_MEMBERS_TIMEOUT_MS,
      until: (answer) => majority(readAnswering(answer), decided.members.length - 1),
    }),
  });

/**
 * Removes a member. A working one is removed only while all others respond. The command checks that itself, so the
 * check also applies in a resumed recipe.
 */
const removeMember = (context: Context, { leaving, staying }: Leaving, state: 'working' | 'lost'): Step => {
  const { params } = context;
  return step.run('take-out', `remove ${leaving.name} from the member list`, {
    on: answering(context, staying),
    run: [act.command(task('take-out', leaving.name, peerUrl(leaving, params), state), { deadline: '3m' })],
    done: ask.command(etcdctl(params, 'member', 'list', '-w', 'json'), {
      ...AS_CLIENT,
      parse: readMembers,
      until: (members) =>
        !members.some(({ name, peers }) => name === leaving.name || peers.includes(peerUrl(leaving, params))) ||
        `${leaving.name} is still a member`,
    }),
    noReturn: `${leaving.name} leaves the cluster, and its data becomes obsolete`,
  });
};

const transferLeadership = (leaving: Host): Step =>
  step.run('hand-over', `transfer leadership if ${leaving.name} is the leader`, {
    on: leaving,
    run: [act.command(task('step-down'), { deadline: '2m' })],
  });

/** Updates the remaining members after a membership change, and waits for the cluster to be healthy. */
const settle = (context: Context, staying: readonly Host[], members: readonly Host[]): readonly Step[] => [
  step.apply('update the member list on the remaining members', staying),
  waitUntilHealthy(context, members),
];

/** A recipe applies each host only once, so this does what a second apply would. */
const forgetOthers = (host: Host): Step =>
  step.run('alone', `record that ${host.name} is the only member`, {
    on: host,
    run: [act.command(['sed', '-i', 's/^others=.*/others=/', MEMBER_SETTINGS])],
  });

/** Stops a removed member, which would otherwise keep trying to rejoin, and moves its data aside. */
const retire = (leaving: Host): readonly Step[] => [
  step.run('retire', `stop ${leaving.name} and move its data aside`, {
    on: leaving,
    run: [act.command(task('retire'), { deadline: '5m' })],
  }),
  removeRole(leaving),
];

const removeRole = (leaving: Host): Step => step.remove(`remove etcd from ${leaving.name}, keeping its data`, leaving);

/** Replaces a lost member. It is removed first, because it counts against the quorum while it is in the member list. */
export function replace(context: Context & Replacement): Recipe {
  const { params, leaving, joining, staying } = context;
  const others = requireOthers(staying, 'replaced');
  const lost = step.require('lost', `${leaving.name} is no longer responding`, {
    on: others,
    // Unlike `endpoint health`, this also succeeds under an alarm and during an election.
    ask: ask.command(etcdctlAt([clientUrl(leaving, params)], 'endpoint', 'status'), {
      ...AS_CLIENT,
      timeoutMs: ALL_MEMBERS_TIMEOUT_MS,
      until: ({ exitCode }) => exitCode !== 0 || 'it is still responding: move it instead, or stop etcd there first',
    }),
  });
  const members = [...others, joining];
  if (joining.name === leaving.name) {
    const options = { params: { rejoins: true }, noReturn: `the previous data on ${joining.name} is no longer used` };
    const rejoin = step.apply(`rejoin ${joining.name} as an empty member`, joining, options);
    return { steps: [lost, majorityStays(context, others), rejoin, ...settle(context, others, members)] };
  }
  return {
    steps: [
      lost,
      majorityStays(context, others),
      removeMember(context, context, 'lost'),
      step.apply(`add ${joining.name} to the cluster`, joining),
      ...settle(context, others, members),
      removeRole(leaving),
    ],
  };
}

/**
 * Moves a working member. It leaves only after the new one has all data, since a learner does not affect the quorum.
 */
export function move(context: Context & Replacement): Recipe {
  const { leaving, joining, staying, begun } = context;
  const members = [...staying, joining];
  const formerMembers = staying.length === 0 ? [{ name: leaving.name, address: leaving.address }] : [];
  return {
    steps: [
      // Skip the health check when resuming, because there may be an extra member or the old one may be gone.
      ...(begun ? [] : [requireHealthy(context, [leaving, ...staying])]),
      step.apply(`add ${joining.name} to the cluster`, joining, { params: { formerMembers } }),
      transferLeadership(leaving),
      removeMember(context, { leaving, staying: members }, 'working'),
      ...(staying.length === 0
        ? [forgetOthers(joining), waitUntilHealthy(context, members)]
        : settle(context, staying, members)),
      ...retire(leaving),
    ],
  };
}

export function decommission(context: Context & Leaving): Recipe {
  const { leaving, staying } = context;
  const others = requireOthers(staying, 'decommissioned');
  const evenSizeNote = `${others.length} members tolerate the loss of only ${Math.ceil(others.length / 2) - 1}: continue down to ${others.length - 1}`;
  return {
    steps: [
      ...(context.begun ? [] : [requireHealthy(context, [leaving, ...others])]),
      transferLeadership(leaving),
      removeMember(context, context, 'working'),
      ...settle(context, others, others),
      ...retire(leaving),
    ],
    notes: others.length % 2 === 0 ? [evenSizeNote] : [],
  };
}

/** Takes a snapshot, then upgrades one member at a time. */
export function upgrade(context: Context & Members): Recipe {
  const { members } = context;
  return {
    steps: [
      requireHealthy(context, members),
      step.run('snapshot', 'take a snapshot and verify it', {
        on: members,
        run: [act.command(task('snapshot'), { deadline: SNAPSHOT_DEADLINE })],
      }),
      step.apply('upgrade the members to the release in the site, one at a time, the leader last', members, {
        noReturn: 'the cluster cannot be downgraded once all members have run the new release',
      }),
      waitUntilHealthy(context, members),
    ],
  };
}

function requireOthers(staying: readonly Host[], action: string): readonly Host[] {
  if (staying.length > 0) return staying;
  throw new RoleError('bad_params', `the only member of an etcd cluster cannot be ${action}: restore a backup instead`);
}
