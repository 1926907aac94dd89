import {
  act,
  ask,
  type Declared,
  type Host,
  type Leaving,
  type Recipe,
  type RecipeContext,
  type Step,
  step,
} from '@rolecall/roles';
import { task } from './config.ts';
import type { NodeParams, Params } from './params.ts';
import { DRAIN } from './paths.ts';

/** Extra time on top of the eviction timeout, for kubectl itself and for a rollout of kube-proxy. */
const GRACE_MS = 180_000;

const drainWith =
  (subcommand: string, title: string) =>
  (ms: number, emptyDirs: NodeParams['emptyDirs'] = 'delete'): Declared<'command'> =>
    act.command(task(subcommand, `${Math.ceil(ms / 1_000)}`, emptyDirs), {
      name: `${title}${emptyDirs === 'delete' ? ', deleting their emptyDir data' : ''}`,
      timeoutMs: ms + GRACE_MS,
    });

/** Cordons the node and evicts its pods. If that fails, the node is uncordoned again. */
export const drain = drainWith('drain', 'move the pods to other nodes');

/** Like `drain`, for a control plane. Its pods stay if no other node can take them. */
export const drainIfPossible = drainWith('drain-if-possible', 'move the pods to other nodes if possible');

/** Requires current scripts. Older ones ignore `emptyDirs`, and leave the node cordoned if its drain is blocked. */
export const requireCurrentPrograms = (host: Host): Step =>
  step.require('current', `${host.name} has this release's scripts`, {
    on: host,
    ask: ask.command(['test', '-e', DRAIN], {
      until: ({ exitCode }) => exitCode === 0 || 'its scripts are from an older release: apply the site first',
    }),
  });

/** Returns the emptyDir warning for the preview of a recipe that drains a node. */
export const emptyDirNotes = ({ emptyDirs }: NodeParams, host: string): readonly string[] =>
  emptyDirs === 'refuse' ? [] : [`the drain deletes the data in the emptyDir volumes of the pods on ${host}`];

/** Removes a node after its pods have been evicted. */
export function decommission({ params, leaving }: RecipeContext<Params, object> & Leaving): Recipe {
  const evict = drain(params.drain, params.emptyDirs);
  return {
    steps: [
      requireCurrentPrograms(leaving),
      step.require('room', `another worker can take the pods of ${leaving.name}`, {
        on: leaving,
        ask: ask.command(task('has-room'), {
          reads: 'everything',
          timeoutMs: 30_000,
          until: ({ exitCode, stderr }) => exitCode === 0 || stderr.trim().split('\n').at(-1) || false,
        }),
      }),
      step.run('drain', `move the pods of ${leaving.name} to other nodes`, { on: leaving, run: [evict] }),
      step.run('leave', `remove ${leaving.name} from the cluster`, {
        on: leaving,
        run: [act.command(task('leave'), { deadline: '10m' })],
        noReturn: `data that pods stored locally on ${leaving.name} is deleted`,
      }),
      step.remove(`remove the node role from ${leaving.name}`, leaving),
    ],
    notes: emptyDirNotes(params, leaving.name),
  };
}
