import {
  act,
  ask,
  type Cannot,
  type Host,
  hostPort,
  type Leaving,
  type Members,
  type Recipe,
  type RecipeContext,
  type Replacement,
  type Step,
  step,
} from '@rolecall/roles';
import type { Params } from './params.ts';
import { BROUGHT, KEY, MEMBER, PACKED } from './paths.ts';

type Context = RecipeContext<Params, object>;

/** Prints the number of connections established: 0 or 1. */
const CONNECTIONS = [
  ...['curl', '--silent', '--output', '/dev/null', '--write-out', '%{num_connects}'],
  ...['--connect-timeout', '4', '--max-time', '5'],
];
/** Generous, because the stored messages cross the network twice. */
const TRANSFER_TIMEOUT = '6h';

const updateRemaining = (staying: readonly Host[]): readonly Step[] =>
  staying.length === 0 ? [] : [step.apply('update the peer list on the remaining nodes', staying)];

const removeNode = (leaving: Host): Step =>
  step.remove(`remove the node from ${leaving.name}, keeping its messages`, leaving);

/**
 * Moves a node without ever running two with the same key. The old node is disabled before the new one gets the key,
 * and its copy is deleted once the new one is healthy.
 */
export function move({ params, use, leaving, joining, staying }: Context & Replacement): Recipe {
  const messages = `${use}-moving.tar.gz`;
  const hasStore = params.store !== undefined;
  const stop = step.run('stop', `stop the node on ${leaving.name}`, {
    on: leaving,
    run: [act.command(['systemctl', 'disable', '--now', 'waku', 'waku-peers'], { deadline: '2m' })],
    done: ask.unit('waku.service', {
      absent: 'holds',
      until: ({ active }) => ['inactive', 'failed'].includes(active) || `it is ${active}`,
    }),
  });
  const give = step.run('give', `upload the messages from ${leaving.name} to the controller`, {
    on: leaving,
    run: [
      act.command([MEMBER, 'pack', PACKED], { deadline: TRANSFER_TIMEOUT }),
      act.keep(PACKED, messages),
      act.command(['rm', '-f', PACKED]),
    ],
    keeps: messages,
  });
  const take = step.run('take', `download the messages to ${joining.name}`, {
    on: joining,
    run: [act.take(messages, BROUGHT)],
    keeps: messages,
  });
  return {
    steps: [
      stop,
      ...(hasStore ? [give, take] : []),
      step.apply(`start the node on ${joining.name}, with its key${hasStore ? ' and its messages' : ''}`, joining, {
        becomes: leaving,
        params: hasStore ? { brought: BROUGHT } : {},
        noReturn: `the node moves to ${joining.name}, and must not be started on ${leaving.name} again`,
      }),
      step.run('forget', `delete the key from ${leaving.name}`, {
        on: leaving,
        run: [act.command(['rm', '-f', KEY, PACKED, `${PACKED}.part`])],
      }),
      removeNode(leaving),
      ...updateRemaining(staying),
    ],
    ...(hasStore
      ? {
          finally: [
            step.run('tidy', `remove the message archive from ${joining.name}`, {
              on: joining,
              run: [act.command(['rm', '-f', BROUGHT, `${BROUGHT}.part`])],
            }),
          ],
        }
      : {}),
    notes: [`the node is unreachable from when it stops until it starts on ${joining.name}`],
  };
}

/** Replaces a lost node. The controller has its key, but its stored messages are lost. */
export function replace({ params, leaving, joining, staying }: Context & Replacement): Recipe {
  const lost = step.require('lost', `the node on ${leaving.name} is no longer responding`, {
    on: staying.length === 0 ? joining : staying,
    // A dead host does not refuse connections, so check for zero connections instead of a specific error.
    ask: ask.command([...CONNECTIONS, `http://${hostPort(leaving.address, params.ports.p2p)}/`], {
      timeoutMs: 10_000,
      until: ({ stdout }) => stdout.trim() === '0' || 'it is still responding: move it instead',
    }),
  });
  const isSameHost = joining.name === leaving.name;
  const duplicateKeyNote = `if ${leaving.name} ever comes back, stop waku there before it reaches the network, because it has the same key`;
  return {
    steps: [
      lost,
      step.apply(`start the node on ${joining.name}, with its key`, joining, {
        becomes: leaving,
        noReturn: isSameHost
          ? `the previous data on ${joining.name} is no longer used`
          : `the node moves to ${joining.name}`,
      }),
      ...(isSameHost ? [] : [removeNode(leaving)]),
      ...updateRemaining(staying),
    ],
    notes: [
      ...(isSameHost ? [] : [duplicateKeyNote]),
      ...(params.store ? ['the messages that it stored for other nodes are lost'] : []),
    ],
  };
}

export const decommission = ({ leaving, staying }: Context & Leaving): Recipe => ({
  steps: [removeNode(leaving), ...updateRemaining(staying)],
  notes: [`${leaving.name} keeps its key: remove the node from any peer lists that refer to it`],
});

export const upgrade = ({ members }: Context & Members): Recipe => ({
  steps: [step.apply('upgrade the nodes to the release in the site, one at a time', members)],
});

/** Explanations for the unsupported recipes. */
export const cannot: Cannot = {
  backup:
    "the controller already stores each node's key (controller identity), and every node with a store keeps the messages for a limited time",
  restore: 'a node only needs its key to recover: use controller replace or controller identity restore',
  drill: "only the nodes' keys are backed up: list them with controller identity",
};
