import type { AssignmentId, InstanceId, RunEvent, RunEventOf, RunId, Stage } from '@rolecall/protocol';
import { assignmentId, jobOn } from '@rolecall/protocol/id-parts';
import type { Move } from '../schedule/move.ts';
import { nextMoves } from '../schedule/next.ts';
import type { InstanceState } from '../state/instance-state.ts';
import { emptyState, type RunState, reduce } from '../state/state.ts';

type Node = RunEventOf<'graph'>['instances'][number];

export const RUN = '20260101-000000-abcde' as RunId;

/** Returns a graph node with test defaults. */
export const node = (instance: string, overrides: Partial<Node> = {}): Node => ({
  instance: instance as InstanceId,
  after: [],
  catalog: 'a'.repeat(64) as Node['catalog'],
  secrets: [],
  position: 0,
  maxUnavailable: 1,
  formed: true,
  applied: null,
  gone: false,
  formerly: [],
  becomes: 'a'.repeat(64) as Node['catalog'],
  parts: [],
  locks: [],
  job: null,
  ...overrides,
});

export const graph = (...instances: readonly Node[]): RunEvent => ({ event: 'graph', instances: [...instances] });

const service = {
  index: 0,
  kind: 'service',
  key: 'x',
  action: 'update',
  differences: [],
  source: { file: 's', line: 1, column: 1 },
};

const restartedFor = (because: string) => ({
  ...service,
  differences: [{ how: 'value', property: 'owed', from: [`restart: ${because}`], to: [] }],
});

/** Returns a `planned` event. `because` is the resource that causes a service restart, if any. */
export const planned = (
  instance: string,
  outcome: RunEventOf<'planned'>['outcome'] = 'changed',
  drains = false,
  because?: string,
): RunEvent =>
  ({
    event: 'planned',
    instance,
    outcome,
    changes: outcome === 'changed' ? [because === undefined ? service : restartedFor(because)] : [],
    okCount: 0,
    drains,
    fault: null,
  }) as unknown as RunEvent;

export const fold = (events: readonly RunEvent[], from: RunState = emptyState): RunState =>
  events.reduce((state, body) => reduce(state, { body }), from);

/** The randomness that drives simulated hosts and probes. */
export interface World {
  /** Returns a number from 0 to 1, used to choose the next event and its outcome. */
  draw(): number;
  /** Probability that an assignment fails. */
  readonly failures: number;
  /** Probability that the operator cancels the run in each step. */
  readonly cancels: number;
}

/** Simulates a run to its end, calling `observe` after every event. Throws if the run does not terminate. */
export function play(start: RunState, world: World, observe: (state: RunState) => void): RunState {
  let state = start;
  const apply = (body: RunEvent) => {
    state = reduce(state, { body });
    observe(state);
  };
  for (let step = 0; step < 10_000; step++) {
    const moves = nextMoves(state);
    const proofs = moves.filter((move) => move.do === 'prove');
    for (const move of moves) for (const event of eventsOf(state, move)) apply(event);
    const working = state.instances.values().filter(({ assignment }) => assignment !== null);
    if (working.length + proofs.length === 0) {
      if (moves.length === 0) return state;
      continue;
    }
    if (world.draw() < world.cancels) apply({ event: 'cancelling', operator: 'ann' });
    const pick = Math.floor(world.draw() * (working.length + proofs.length));
    const worker = working[pick];
    const proof = proofs[pick - working.length];
    if (worker !== undefined) apply(finished(worker, world.draw() < world.failures));
    else if (proof !== undefined) apply(proved(proof));
  }
  throw new Error('the run does not end');
}

/** Returns the events that a move produces immediately. */
export const eventsOf = (state: RunState, move: Move): readonly RunEvent[] => {
  if (move.do === 'end') return [{ event: 'ended', instance: move.instance, outcome: move.outcome, fault: move.fault }];
  if (move.do !== 'assign') return [];
  const { instance, stage, interruptions } = move;
  return [{ ...assigned(state, instance, stage), ...(interruptions && { interruptions: [...interruptions] }) }];
};

/** Returns the event for a passing probe. */
export const proved = ({ instance, own }: Extract<Move, { do: 'prove' }>): RunEvent => ({
  event: 'probed',
  instance,
  probe: own ? 'probe' : 'clusterProbe',
  holds: true,
  why: '',
});

/** Returns the event that assigns a stage to an instance's host. */
function assigned(state: RunState, instance: InstanceId, stage: Stage): RunEventOf<'assigned'> {
  const { attempts, job, host } = state.instances.get(instance) as InstanceState;
  const work = job === null ? instance : jobOn(job.use, job.name, host);
  const assignment = assignmentId(state.created?.run ?? RUN, work, stage, attempts + 1);
  return { event: 'assigned', instance, assignment, catalog: 'a'.repeat(64) as never };
}

/** Returns the host's final report, which matches the plan unless `fails` is set. */
export function finished(state: InstanceState, fails: boolean): RunEvent {
  const changed = state.planned?.outcome === 'changed';
  return reported(state, { outcome: fails ? 'failed' : changed ? 'changed' : 'ok', disturbed: changed });
}

type Finished = Extract<RunEventOf<'reported'>['report'], { report: 'finished' }>;

/** Returns a `finished` report for an instance's current assignment. */
export const reported = (
  { instance, assignment }: InstanceState,
  overrides: Pick<Finished, 'outcome' | 'disturbed'> & Partial<Finished>,
): RunEvent => ({
  event: 'reported',
  instance,
  report: {
    report: 'finished',
    assignment: assignment as AssignmentId,
    counts: { ok: 0, changed: 0, removed: 0, failed: 0, skipped: 0 },
    ...overrides,
  },
});
