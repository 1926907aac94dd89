import {
  act,
  ask,
  type Exchange,
  type Host,
  type Leaving,
  type RawAnswers,
  type Recipe,
  type RecipeContext,
  RoleError,
  type Step,
  step,
} from '@rolecall/roles';
import { isWhole } from './answers.ts';
import { task, urlOf } from './config.ts';
import { evidence } from './member-program.ts';
import type { Params } from './params.ts';
import { ACCOUNT, LONGEST_MS } from './places.ts';
import { type Decision, LEAST } from './topology.ts';

type Context = RecipeContext<Params, Decision>;

/** A question makes at most six requests of up to eight seconds. */
const QUESTION = { group: ACCOUNT, timeoutMs: 50_000 } as const;

const saidWhy = ({ exitCode, stdout }: RawAnswers['command']): true | string =>
  exitCode === 0 || stdout.trim() || 'the node does not answer';

const wholeOn = (on: readonly Host[], { recovery }: Params) => ({
  on,
  ask: ask.command(task('whole', `${on.length}`, 'moved'), { ...QUESTION, until: isWhole }),
  deadline: recovery,
});

const healthy = ({ params }: Context, nodes: readonly Host[]): Step => {
  const { on, ask } = wholeOn(nodes, params);
  return step.require('healthy', `all ${nodes.length} nodes are in the cluster, with all copies`, { on, ask });
};

const question = (...args: Parameters<typeof evidence>) =>
  ask.command(evidence(...args), { ...QUESTION, until: saidWhy });

/** Ends only when every shard is complete on the nodes that stay. */
const empty = ({ leaving, staying }: Leaving): Step =>
  step.run('empty', `move what ${leaving.name} holds to the others`, {
    on: staying,
    run: [act.command(task('empty', leaving.name, `${staying.length}`), { deadline: LONGEST_MS })],
    done: question('emptied', leaving.name, `${staying.length}`),
  });

/** Comes after `tell`, which brings the nodes' program up to date. */
const retire = ({ leaving, staying }: Leaving): Step =>
  step.run('retire', `keep ${leaving.name} out of the cluster if its host returns`, {
    on: staying,
    run: [act.command(task('retire', leaving.name), { deadline: '5m' })],
    done: question('retired', leaving.name),
  });

/** A node that was already missing may only be cut off. It stays excluded, so that it gets no shards if it returns. */
function admit({ decided }: Context, { leaving, staying }: Leaving): Step {
  const args = decided.nodes.includes(leaving.name) ? [leaving.name] : [leaving.name, 'unless-retired'];
  return step.run('admit', `allow shards on a node called ${leaving.name}`, {
    on: staying,
    run: [act.command(task('admit', ...args), { deadline: '5m' })],
    done: question('admitted', ...args),
  });
}

const tell = (hosts: readonly Host[]): Step => step.apply('tell those who stay who the others are', hosts);

const whole = ({ params }: Context, nodes: readonly Host[]): Step =>
  step.wait('whole', `all ${nodes.length} nodes are in the cluster, with all copies`, wholeOn(nodes, params));

const remove = (leaving: Host): Step =>
  step.remove(`stop ${leaving.name} and remove it as a node; its data stays`, leaving);

/** Takes a working node out. `remove` is skipped if its agent is offline, so the cluster has to confirm that it is gone. */
const leave = (context: Context, change: Leaving, told: readonly Host[]): readonly Step[] => [
  empty(change),
  remove(change.leaving),
  step.wait('gone', `${change.leaving.name} has left the cluster`, {
    on: change.staying,
    ask: question('gone', change.leaving.name),
    deadline: '2m',
  }),
  tell(told),
  retire(change),
  whole(context, change.staying),
];

/** The others give their copies to the new node. Refused if the lost node had the only copy of a shard. */
export function replace(context: Context & Exchange): Recipe {
  const { leaving, coming, params } = context;
  const staying = someone(context.staying, 'replaced');
  const required = [
    step.require('lost', `${leaving.name} does not answer any more`, {
      on: staying,
      ask: question('lost', leaving.name, urlOf(leaving, params)),
    }),
    step.require('majority', 'the other nodes have a master and a copy of every shard', {
      on: staying,
      ask: question('available'),
    }),
  ];
  const title = `take ${coming.name} in, empty`;
  const change = { leaving, staying: [...staying, coming] };
  if (coming.name === leaving.name) {
    const anew = {
      params: { replace: [coming.name] },
      noReturn: `what ${coming.name} held before counts for nothing`,
    };
    return { steps: [...required, step.apply(title, coming, anew), tell(staying), whole(context, change.staying)] };
  }
  return {
    steps: [
      ...required,
      step.apply(title, coming),
      tell(staying),
      retire(change),
      // The lost node may have returned in the meantime, and taken shards.
      empty(change),
      whole(context, change.staying),
      remove(leaving),
    ],
  };
}

/** A working node leaves only after the new one has joined, and the others have all its shards. */
export function move(context: Context & Exchange): Recipe {
  const { leaving, coming, begun } = context;
  const staying = someone(context.staying, 'moved');
  const change = { leaving, staying: [...staying, coming] };
  return {
    steps: [
      ...(begun ? [] : [healthy(context, [leaving, ...staying])]),
      step.apply(`take ${coming.name} in`, coming),
      ...leave(context, change, staying),
    ],
    finally: [admit(context, change)],
  };
}

export function decommission(context: Context & Leaving): Recipe {
  const { leaving, begun } = context;
  const staying = someone(context.staying, 'taken out');
  if (staying.length < LEAST) {
    throw new RoleError(
      'bad_params',
      `${staying.length} nodes would stay, and of a cluster of three or more three must stay: replace it, or move it`,
    );
  }
  return {
    steps: [...(begun ? [] : [healthy(context, [leaving, ...staying])]), ...leave(context, context, staying)],
    finally: [admit(context, context)],
  };
}

function someone(staying: readonly Host[], what: string): readonly Host[] {
  if (staying.length > 0) return staying;
  throw new RoleError('bad_params', `the only node of a cluster cannot be ${what}`);
}
