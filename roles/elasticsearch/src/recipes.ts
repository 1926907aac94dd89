import {
  act,
  ask,
  type Host,
  type Leaving,
  type RawAnswers,
  type Recipe,
  type RecipeContext,
  type Replacement,
  RoleError,
  refuse,
  type Step,
  step,
} from '@rolecall/roles';
import { isWhole } from './answers.ts';
import { task, urlOf } from './config.ts';
import { requireJava } from './java.ts';
import { evidence } from './member-program.ts';
import { holdsData, isMasterEligible, mastersOf } from './nodes.ts';
import type { Params } from './params.ts';
import { ACCOUNT, LONGEST_MS } from './paths.ts';
import { type Decision, MIN_VOTING_NODES } from './topology.ts';

type Context = RecipeContext<Params, Decision>;

/** A check makes at most six requests of up to eight seconds each. */
const QUESTION = { group: ACCOUNT, timeoutMs: 50_000 } as const;

const successOrReason = ({ exitCode, stdout }: RawAnswers['command']): true | string =>
  exitCode === 0 || stdout.trim() || 'the node is not responding';

const healthCheckOn = (on: readonly Host[], { recovery }: Params) => ({
  on,
  ask: ask.command(task('whole', `${on.length}`, 'moved'), { ...QUESTION, until: isWhole }),
  deadline: recovery,
});

export const healthy = ({ params }: Context, nodes: readonly Host[]): Step => {
  const { on, ask } = healthCheckOn(nodes, params);
  return step.require('healthy', `all ${nodes.length} nodes are in the cluster and all shard copies are allocated`, {
    on,
    ask,
  });
};

const question = (...args: Parameters<typeof evidence>) =>
  ask.command(evidence(...args), { ...QUESTION, until: successOrReason });

/** Completes only when the remaining nodes have all copies of every shard. */
function empty({ params }: Context, { leaving, staying }: Leaving): Step {
  const args = [leaving.name, `${staying.filter((host) => holdsData(host, params)).length}`];
  return step.run('empty', `move the shards on ${leaving.name} to the other nodes`, {
    on: staying,
    run: [act.command(task('empty', ...args), { deadline: LONGEST_MS })],
    done: question('emptied', ...args),
  });
}

function requireSameRoles({ params, leaving, joining }: Context & Replacement): void {
  if ([isMasterEligible, holdsData].every((has) => has(leaving, params) === has(joining, params))) return;
  refuse(
    `${joining.name} must have the same roles as ${leaving.name}: give both the same roles in the parameter nodes`,
  );
}

/** Must run after `updateRemaining`, which updates the member script. */
const retire = ({ leaving, staying }: Leaving): Step =>
  step.run('retire', `keep ${leaving.name} out of the cluster if its host returns`, {
    on: staying,
    run: [act.command(task('retire', leaving.name), { deadline: '5m' })],
    done: question('retired', leaving.name),
  });

/**
 * A node that was already missing may only be partitioned. It stays excluded, so that it gets no shards if it returns.
 */
function admit({ decided }: Context, { leaving, staying }: Leaving): Step {
  const args = decided.nodes.includes(leaving.name) ? [leaving.name] : [leaving.name, 'unless-retired'];
  return step.run('admit', `allow shards on a node called ${leaving.name}`, {
    on: staying,
    run: [act.command(task('admit', ...args), { deadline: '5m' })],
    done: question('admitted', ...args),
  });
}

const updateRemaining = (hosts: readonly Host[]): Step =>
  step.apply('update the node list on the remaining nodes', hosts);

export const waitHealthy = ({ params }: Context, nodes: readonly Host[]): Step =>
  step.wait(
    'whole',
    `all ${nodes.length} nodes are in the cluster and all shard copies are allocated`,
    healthCheckOn(nodes, params),
  );

const remove = (leaving: Host): Step =>
  step.remove(`stop and remove the node ${leaving.name}, keeping its data`, leaving);

/** Removes a working node. `remove` is skipped if its agent is offline, so the cluster must confirm that it is gone. */
const leave = (context: Context, change: Leaving, toUpdate: readonly Host[]): readonly Step[] => [
  empty(context, change),
  remove(change.leaving),
  step.wait('gone', `${change.leaving.name} has left the cluster`, {
    on: change.staying,
    ask: question('gone', change.leaving.name),
    deadline: '2m',
  }),
  updateRemaining(toUpdate),
  retire(change),
  waitHealthy(context, change.staying),
];

/** Replaces a lost node, whose shards are rebuilt from the other copies. Fails if it had the only copy of a shard. */
export function replace(context: Context & Replacement): Recipe {
  const { leaving, joining, params } = context;
  const staying = requireOthers(context.staying, 'replaced');
  requireSameRoles(context);
  if (mastersOf(staying, params).length === 0)
    refuse('the only master-eligible node cannot be replaced: restore a backup');
  const required = [
    ...requireJava([joining], params),
    step.require('lost', `${leaving.name} is no longer responding`, {
      on: staying,
      ask: question('lost', leaving.name, urlOf(leaving, params)),
    }),
    step.require('majority', 'the other nodes have a master and a copy of every shard', {
      on: staying,
      ask: question('available'),
    }),
  ];
  const title = `add ${joining.name} to the cluster as an empty node`;
  const change = { leaving, staying: [...staying, joining] };
  if (joining.name === leaving.name) {
    const inPlace = {
      params: { replace: [joining.name] },
      noReturn: `the previous data on ${joining.name} is no longer used`,
    };
    return {
      steps: [
        ...required,
        step.apply(title, joining, inPlace),
        updateRemaining(staying),
        waitHealthy(context, change.staying),
      ],
    };
  }
  return {
    steps: [
      ...required,
      step.apply(title, joining),
      updateRemaining(staying),
      retire(change),
      // The lost node may have returned in the meantime, and taken shards.
      empty(context, change),
      waitHealthy(context, change.staying),
      remove(leaving),
    ],
  };
}

/** Moves a working node. It leaves only after the new one has joined and the others have all its shards. */
export function move(context: Context & Replacement): Recipe {
  const { leaving, joining, begun } = context;
  const staying = requireOthers(context.staying, 'moved');
  requireSameRoles(context);
  if (mastersOf(staying, context.params).length === 0)
    refuse('the only master-eligible node cannot be moved: first add two more');
  const change = { leaving, staying: [...staying, joining] };
  return {
    steps: [
      ...(begun ? [] : [healthy(context, [leaving, ...staying])]),
      ...requireJava([joining], context.params),
      step.apply(`add ${joining.name} to the cluster`, joining),
      ...leave(context, change, staying),
    ],
    finally: [admit(context, change)],
  };
}

export function decommission(context: Context & Leaving): Recipe {
  const { leaving, begun, params } = context;
  const staying = requireOthers(context.staying, 'decommissioned');
  const masters = mastersOf(staying, params).length;
  if (!staying.some((host) => holdsData(host, params)))
    refuse('the only data node cannot be decommissioned: add another one first');
  if (isMasterEligible(leaving, params) && masters < MIN_VOTING_NODES) {
    throw new RoleError(
      'bad_params',
      `only ${masters} ${masters < staying.length ? 'master-eligible ' : ''}nodes would remain, but a cluster of three or more must keep at least three: replace or move the node instead`,
    );
  }
  return {
    steps: [...(begun ? [] : [healthy(context, [leaving, ...staying])]), ...leave(context, context, staying)],
    finally: [admit(context, context)],
  };
}

/** A cluster cannot have two nodes, or shrink below three. No node can join one whose only node is lost. */
const INSTEAD = {
  moved: 'first add two more nodes, or restore a backup on another host',
  decommissioned: 'first add three more nodes, or restore a backup on another host',
  replaced: 'restore a backup on another host',
} as const;

function requireOthers(staying: readonly Host[], action: keyof typeof INSTEAD): readonly Host[] {
  if (staying.length > 0) return staying;
  throw new RoleError('bad_params', `the only node of a cluster cannot be ${action}: ${INSTEAD[action]}`);
}
