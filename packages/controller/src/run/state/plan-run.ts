import type { Fault, InstanceId, RunEvent, RunEventOf, RunId, Sha256 } from '@rolecall/protocol';
import type { Prepared, PreparedInstance } from '../../plan/index.ts';
import type { Database } from '../../store/core/database.ts';
import type { Reader } from '../../store/core/reader.ts';
import { eventsOf, findRun } from '../../store/runs/runs.ts';
import { nextTurn } from '../../time-slicing.ts';
import type { InstanceState } from './instance-state.ts';
import { isClusterMember } from './instance-status.ts';
import { emptyState, type RunState, reduce } from './state.ts';

/** Returns the events that open a plan, before any host is read: its decisions and its graph. */
export const openingEvents = (
  prepared: Prepared,
  left: readonly PreparedInstance[],
  applied: ReadonlyMap<InstanceId, Sha256>,
  unproven?: ReadonlySet<InstanceId>,
): readonly RunEvent[] => [...prepared.decisions, graphOf(left, applied, unproven)];

/** Returns the `graph` event for these instances and jobs. */
export const graphOf = (
  instances: readonly PreparedInstance[],
  applied: ReadonlyMap<InstanceId, Sha256>,
  unproven: ReadonlySet<InstanceId> = new Set(),
): RunEventOf<'graph'> => ({
  event: 'graph',
  instances: instances.map((node) => ({
    ...asNode(node, applied.get(node.instance) ?? null),
    ...(unproven.has(node.instance) && isClusterMember(node) ? { unproven: true } : {}),
  })),
});

const asNode = (node: PreparedInstance, applied: Sha256 | null): RunEventOf<'graph'>['instances'][number] => ({
  instance: node.instance,
  after: [...node.after],
  catalog: node.catalog,
  secrets: [...node.secrets] as RunEventOf<'graph'>['instances'][number]['secrets'],
  position: node.position,
  maxUnavailable: node.maxUnavailable,
  together: node.together,
  ...(node.togetherOn && { togetherOn: [...node.togetherOn] }),
  ...(node.mayFail && { mayFail: node.mayFail }),
  formed: node.formed,
  applied,
  gone: node.gone,
  formerly: [...node.formerly],
  becomes: node.becomes,
  parts: [...node.parts],
  ...(node.installed && { installed: true }),
  locks: [...node.locks],
  job: node.job,
  ...(node.step === undefined ? {} : { step: node.step.node }),
});

/** Returns the outcome of a whole plan. An instance that cannot be planned yet may change, so it counts as a change. */
export function planOutcome(planned: readonly RunEventOf<'planned'>[]): RunEventOf<'finished'>['outcome'] {
  const outcomes = new Set(planned.map(({ outcome }) => outcome));
  if (outcomes.has('failed')) return 'failed';
  if (outcomes.has('changed') || outcomes.has('skipped')) return 'changed';
  return outcomes.has('unreachable') ? 'unreachable' : 'ok';
}

/** Rebuilds a run's state from its stored events. */
export const stateOf = async (database: Reader, run: RunId): Promise<RunState> =>
  (await eventsOf(database, run)).reduce<RunState>(reduce, emptyState);

/** Events per page. Reading one page takes a few milliseconds. */
const PAGE = 500;

/** Like `stateOf`, but yields to the event loop between pages. The number of events grows with the number of hosts. */
export async function readState(database: Reader, run: RunId): Promise<RunState> {
  let [state, seq] = [emptyState, 0];
  for (;;) {
    const events = await eventsOf(database, run, seq, PAGE);
    state = events.reduce<RunState>(reduce, state);
    if (events.length < PAGE) return state;
    seq = events.at(-1)?.seq ?? seq;
    await nextTurn();
  }
}

/** How long a plan without changes is trusted without reading the hosts again: about the time it takes to review it. */
const FRESH_MS = 60_000;

/** Whether an apply has anything to do: a change, a removal, or a cluster that still has to pass its health check. */
export const hasWork = ({ created, instances }: RunState): boolean =>
  created?.intent.is !== 'converge' ||
  created.resumes !== null ||
  instances
    .values()
    .some(
      (node) =>
        node.gone ||
        node.unproven === true ||
        node.planned?.outcome === 'changed' ||
        (node.job === null && passesOn(node)) ||
        (!node.formed && node.parts.includes('clusterProbe')),
    );

/**
 * Whether the instance hands resources over to another. The agent must record that, although the host does not change.
 */
const passesOn = ({ catalog, becomes }: Pick<InstanceState, 'catalog' | 'becomes'>): boolean =>
  catalog !== null && catalog !== becomes;

/** Whether a plan is recent enough to be trusted without reading the hosts again. */
export async function isFresh(database: Database, { created }: RunState): Promise<boolean> {
  const finished = created === null ? undefined : (await findRun(database, created.run))?.finished;
  return finished !== undefined && finished !== null && Date.now() - finished < FRESH_MS;
}

/** Returns the event that fails a run. */
export const finishedWith = (fault: Fault): RunEvent => ({ event: 'finished', outcome: 'failed', fault });
