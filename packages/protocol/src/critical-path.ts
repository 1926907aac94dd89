import { partsOfInstance } from './id-parts.ts';
import type { HostName, InstanceId } from './ids.ts';
import type { Hold } from './run-event.ts';
import type { Activity, ResourceTime, RunTimeline } from './run-timeline.ts';

/** Waits are reported only after a second, so an earlier report does not explain a shorter gap. */
const MIN_GATE_MS = 1_000;

/** A stretch of the critical path. */
export interface PathStep {
  /** `finish` follows the last instance: the final cluster checks, and recording the result. */
  readonly kind: 'plan' | 'gate' | 'stage' | 'probe' | 'soak' | 'finish' | 'unaccounted';
  /** The name of the gate, stage or probe. */
  readonly name?: string;
  readonly instance?: InstanceId;
  readonly host?: HostName;
  /** The reason why a gate was closed, or why a probe did not pass at first. */
  readonly reason?: string;
  /** Since the start of the run. */
  readonly startMs: number;
  readonly ms: number;
  readonly resources?: readonly ResourceTime[];
}

export interface CriticalPath {
  readonly totalMs: number;
  /** Time that the events don't explain, such as scheduling, or a controller that was down. */
  readonly unaccountedMs: number;
  /** In order. They don't overlap, and add up to `totalMs`. */
  readonly steps: readonly PathStep[];
}

type Cause = Omit<PathStep, 'startMs' | 'ms'>;

/** Walks back from the end of a run, each time to the activity that the current one last waited for. */
export function criticalPath(timeline: RunTimeline): CriticalPath {
  const steps: PathStep[] = [];
  let until = timeline.to;
  const extendTo = (start: number, cause: Cause): void => {
    if (start >= until) return;
    steps.push({ ...cause, startMs: start - timeline.from, ms: until - start });
    until = start;
  };
  const predecessors = new Predecessors(timeline);
  let activity = timeline.activities.at(-1);
  const idleSince = activity?.to.at ?? timeline.plannedAt;
  extendTo(idleSince, causeOfTail(timeline, until - idleSince));
  while (activity !== undefined) {
    const { kind, name, instance, host, reason, resources, from } = activity;
    if (kind !== 'end') extendTo(from.at, { kind, name, instance, host, reason, resources });
    const previous = predecessors.of(activity);
    const readyAt = previous?.to.at ?? timeline.plannedAt;
    extendTo(readyAt, causeOfGap(activity, until - readyAt));
    activity = previous;
  }
  extendTo(timeline.from, { kind: 'plan' });
  const unaccountedMs = steps.reduce((sum, { kind, ms }) => (kind === 'unaccounted' ? sum + ms : sum), 0);
  return { totalMs: timeline.to - timeline.from, unaccountedMs, steps: steps.reverse() };
}

/** Describes a step, such as `stage converge` or `gate lock: held by run 7`. */
export function stepText({ kind, name, reason }: PathStep): string {
  if (kind === 'plan') return 'planning and checks';
  if (kind === 'finish') return 'final checks';
  if (kind === 'unaccounted') return 'not accounted for';
  return `${kind}${name && name !== kind ? ` ${name}` : ''}${reason ? `: ${reason}` : ''}`;
}

/** These gates explain no gap: they open when another instance's work ends, and that work is on the path itself. */
const WAITS_FOR_WORK = ['needs', 'host'];

const explainsGap = (hold: Hold | undefined): hold is Hold => hold !== undefined && !WAITS_FOR_WORK.includes(hold.gate);

function causeOfGap({ instance, hold }: { instance: InstanceId; hold?: Hold | undefined }, ms: number): Cause {
  if (ms < MIN_GATE_MS || !explainsGap(hold)) return { kind: 'unaccounted', instance };
  return { kind: 'gate', name: hold.gate, instance, reason: hold.reason };
}

/** Explains the time after the last activity. */
function causeOfTail({ instances, activities }: RunTimeline, ms: number): Cause {
  const waiting = [...instances.values()].find(({ hold }) => explainsGap(hold));
  if (waiting !== undefined) return causeOfGap(waiting, ms);
  const ended = activities.filter(({ kind }) => kind === 'end').length;
  return { kind: ended > 0 && ended >= instances.size ? 'finish' : 'unaccounted' };
}

/** An activity can wait for its own instance, its host, and the other members of its use (`USE@-`). */
const groupsOf = ({ instance, host }: Activity): readonly string[] => [
  instance,
  host,
  `${partsOfInstance(instance).use}@-`,
];

/** Finds what activities waited for. Ask from the end of the run backwards: later activities are discarded. */
class Predecessors {
  readonly #instances: RunTimeline['instances'];
  readonly #groups = new Map<string, Activity[]>();
  readonly #visited = new Set<Activity>();

  constructor({ activities, instances }: RunTimeline) {
    this.#instances = instances;
    for (const activity of activities)
      for (const key of groupsOf(activity)) {
        const group = this.#groups.get(key) ?? [];
        this.#groups.set(key, group);
        group.push(activity);
      }
  }

  /** Returns the last activity that ended before this one began, in its groups or among its dependencies. */
  of(activity: Activity): Activity | undefined {
    this.#visited.add(activity);
    let latest: Activity | undefined;
    for (const key of [...groupsOf(activity), ...(this.#instances.get(activity.instance)?.after ?? [])]) {
      const group = this.#groups.get(key) ?? [];
      group.length = group.findLastIndex((other) => other.to.seq <= activity.from.seq && !this.#visited.has(other)) + 1;
      const last = group.at(-1);
      if (last !== undefined && last.to.seq > (latest?.to.seq ?? 0)) latest = last;
    }
    return latest;
  }
}
