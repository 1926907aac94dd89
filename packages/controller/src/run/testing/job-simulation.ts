import type { ClusterLock, InstanceId, LockName, RunEvent } from '@rolecall/protocol';
import type { HeldLock } from '../../store/runs/locks.ts';
import { EMPTY_ENVIRONMENT } from '../schedule/environment.ts';
import { asHolder, holdsLocks, isUnsettled, locksOf } from '../schedule/locks.ts';
import type { Move } from '../schedule/move.ts';
import { nextMoves } from '../schedule/next.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { isUp } from '../state/instance-status.ts';
import { type RunState, reduce } from '../state/state.ts';
import { eventsOf, fold, graph, node, planned, proved, reported } from './simulation.ts';

/** A cluster of a simulated site. */
export interface Cluster {
  readonly members: number;
  /** Whether the plan takes its members down. */
  readonly disturbed: boolean;
  /** The locks that each job needs, as pairs of cluster index and lock. */
  readonly jobs: readonly (readonly (readonly [cluster: number, lock: ClusterLock])[])[];
}

/** The simulation's source of randomness (numbers from 0 to 1) and its probabilities. */
export interface Chance {
  draw(): number;
  /** Probabilities that a job is already done, fails, or is interrupted. */
  readonly done: number;
  readonly fails: number;
  readonly cut: number;
  /** Probability that the operator cancels the run in each step. */
  readonly cancels?: number;
}

const cluster = (c: number) => `u${c}` as never;

/** Returns a planned run. Runs of different sites use the same cluster names on different hosts, as real sites can. */
export function jobRun(run: string, site: string, clusters: readonly Cluster[]): RunState {
  const host = (c: number, m: number) => `${site}-${c}-${m}`;
  const member = (c: number, m: number) => `u${c}@${host(c, m)}`;
  const nodes = clusters.flatMap(({ members, jobs }, c) => [
    ...Array.from({ length: members }, (_, m) =>
      node(member(c, m), { position: m, locks: [{ of: 'cluster', cluster: cluster(c), lock: 'maintenance' }] }),
    ),
    ...jobs.map((locks, j) =>
      node(`u${c}.j${j}@-`, {
        after: [
          ...Array.from({ length: members }, (_, m) => member(c, m)),
          ...(j === 0 ? [] : [`u${c}.j${j - 1}@-`]),
        ] as InstanceId[],
        locks: locks.map(([of, lock]) => ({ of: 'cluster', cluster: cluster(of), lock })),
        job: {
          name: `j${j}` as never,
          use: cluster(c),
          form: 'job',
          hosts: Array.from({ length: members }, (_, m) => host(c, m)) as never,
          key: '1',
          asks: j % 2 === 0,
          gives: false,
          source: { file: 's', line: 1, column: 1 },
        },
      }),
    ),
  ]);
  const plans = clusters.flatMap(({ members, disturbed }, c) =>
    Array.from({ length: members }, (_, m) => planned(member(c, m), disturbed ? 'changed' : 'ok')),
  );
  const created = {
    event: 'created',
    run,
    site,
    mode: 'apply',
    term: 1,
    limit: null,
    intent: { is: 'converge' },
  } as unknown as RunEvent;
  return fold([created, graph(...nodes), ...plans]);
}

/** Returns the locks that a run holds, as other runs see them. */
export const heldBy = (run: RunState): readonly HeldLock[] =>
  run.instances.values().flatMap((state) =>
    holdsLocks(state)
      ? locksOf(state).map((name) => ({
          ...asHolder(run, state),
          name,
          scope: '',
          since: 0,
          kept: isUnsettled(state),
          open: !isUnsettled(state),
        }))
      : [],
  );

/**
 * Returns the locks held by other runs, except those that a later attempt of the same job has taken over or released.
 */
const heldBeside = (runs: readonly RunState[], run: RunState): readonly HeldLock[] =>
  runs
    .filter((other) => other !== run)
    .flatMap(heldBy)
    .filter(({ site, run: of, holder }) => {
      const later = runs.slice(runs.findIndex(({ created }) => created?.run === of) + 1);
      return !later.some(({ created, instances }) => created?.site === site && hasTakenOver(instances.get(holder)));
    });

const hasTakenOver = (state: InstanceState | undefined): boolean =>
  state !== undefined && (state.phase === 'ended' ? state.begun || isUp(state) : state.phase !== 'waiting');

const cancelling: RunEvent = { event: 'cancelling', operator: 'ann' };
const finished: RunEvent = { event: 'finished', outcome: 'ok', fault: null };

/**
 * Simulates concurrent runs to their end, calling `observe` after every event. Runs that have already finished are left
 * alone. Throws if they do not terminate.
 */
export function playTogether(
  start: readonly RunState[],
  chance: Chance,
  observe: (runs: readonly RunState[], event: RunEvent) => void,
): readonly RunState[] {
  const runs = [...start];
  const apply = (index: number, event: RunEvent): void => {
    runs[index] = reduce(runs[index] as RunState, { body: event });
    observe(runs, event);
  };
  for (let step = 0; step < 20_000; step++) {
    const open = runs.flatMap((run, index) => (run.finished === null ? [index] : []));
    const index = open[Math.floor(chance.draw() * open.length)];
    if (index === undefined) return runs;
    if (chance.draw() < (chance.cancels ?? 0)) apply(index, cancelling);
    const run = runs[index] as RunState;
    const held = heldBeside(runs, run);
    const moves = nextMoves(run, { ...EMPTY_ENVIRONMENT, held });
    for (const move of moves) for (const event of eventsFor(run, move, chance)) apply(index, event);
    finishOne(runs[index] as RunState, chance, (event) => apply(index, event));
    if ((runs[index] as RunState).instances.values().every(({ phase }) => phase === 'ended')) apply(index, finished);
  }
  throw new Error('the runs do not end');
}

const locksFor = ({ instances }: RunState, instance: InstanceId): readonly LockName[] => {
  const state = instances.get(instance);
  return state === undefined ? [] : locksOf(state);
};

function eventsFor(run: RunState, move: Move, chance: Chance): readonly RunEvent[] {
  const { instance } = move;
  switch (move.do) {
    case 'begin':
      return [{ event: 'begun', instance, host: move.host, locks: move.unlocked ? [] : [...locksFor(run, instance)] }];
    case 'ask': {
      const drawn = chance.draw();
      if (drawn > 1 - chance.fails / 2) return [{ event: 'ended', instance, outcome: 'failed', fault: null }];
      return [{ event: 'asked', instance, done: drawn < chance.done, why: '' }];
    }
    case 'prove':
      return [proved(move)];
    default:
      return eventsOf(run, move);
  }
}

/** Finishes one running assignment with a random result. */
function finishOne(run: RunState, chance: Chance, emit: (event: RunEvent) => void): void {
  const working = run.instances.values().filter(({ assignment }) => assignment !== null);
  const state = working[Math.floor(chance.draw() * working.length)];
  if (state !== undefined) emit(ended(state, chance, run.cancelling > 0));
}

function ended(state: InstanceState, chance: Chance, cancels: boolean): RunEvent {
  const drawn = state.job === null ? 1 : chance.draw();
  const code = drawn < chance.cut ? 'interrupted' : drawn < chance.cut + chance.fails ? 'command_failed' : undefined;
  const isCancelled = cancels && state.job !== null && code === undefined;
  // A cancelled job may or may not have started a command.
  const changed = isCancelled ? Math.floor(chance.draw() * 2) : 1;
  return reported(state, {
    outcome: isCancelled ? 'cancelled' : code === undefined ? 'changed' : 'failed',
    counts: { ok: 0, changed, removed: 0, failed: 0, skipped: 0 },
    disturbed: false,
    ...(code === undefined ? {} : { fault: { code, message: code } }),
  });
}
