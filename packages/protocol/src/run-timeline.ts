import { partsOfAssignment, partsOfInstance } from './id-parts.ts';
import type { HostName, InstanceId } from './ids.ts';
import type { Hold, RunEvent, StoredEvent } from './run-event.ts';

/** Faster resources are not listed. A large run has hundreds of thousands of them. */
const MIN_RESOURCE_MS = 100;

export interface ResourceTime {
  readonly kind: string;
  readonly key: string;
  /** Measured by the agent. Resources may overlap, and a batch is divided equally among its resources. */
  readonly ms: number;
}

/** A point in a run. Many events share a time, so only `seq` orders them. */
export type Moment = Pick<StoredEvent, 'seq' | 'at'>;

/** One thing that an instance did. `end` takes no time: it marks when the instance's dependents may start. */
export interface Activity {
  readonly kind: 'stage' | 'probe' | 'soak' | 'plan' | 'end';
  /** The name of the stage or probe. */
  readonly name: string;
  readonly instance: InstanceId;
  readonly host: HostName;
  readonly from: Moment;
  to: Moment;
  /** The last reason why a probe did not pass. */
  reason: string;
  readonly resources: ResourceTime[];
  /** The last reported reason why this could not start earlier. */
  readonly hold: Hold | undefined;
}

interface Progress {
  readonly instance: InstanceId;
  readonly after: readonly InstanceId[];
  host: HostName;
  current?: Activity | undefined;
  /** When its last activity ended. */
  idleSince?: Moment;
  hold?: Hold | undefined;
}

/** The activities of every instance in a run, derived from the times of its events. */
export class RunTimeline {
  /** In the order in which they ended. Unfinished activities come last, and end at `to`. */
  readonly activities: Activity[] = [];
  readonly instances = new Map<InstanceId, Progress>();
  /** Times are in milliseconds since the epoch. */
  readonly from: number;
  readonly to: number;
  /** When the run had its plan, and instances could start. */
  readonly plannedAt: number;

  /** For a live run, `now` is the controller's current time. */
  constructor(events: readonly StoredEvent[], now = 0) {
    this.from = events[0]?.at ?? 0;
    this.plannedAt = this.from;
    let isFinished = false;
    let at = this.from;
    let hasStarted = false;
    for (const { seq, body, at: recordedAt } of events) {
      // The next leader's clock may be behind.
      at = Math.max(at, recordedAt);
      if (body.event === 'finished') {
        isFinished = true;
        break;
      }
      hasStarted ||= body.event === 'assigned' || body.event === 'begun' || body.event === 'ended';
      if (!hasStarted && (body.event === 'graph' || body.event === 'planned')) this.plannedAt = at;
      this.#take(body, { seq, at });
    }
    this.to = isFinished ? at : Math.max(at, now);
    for (const progress of this.instances.values()) this.#close(progress, { seq: Infinity, at: this.to });
  }

  #take(body: RunEvent, moment: Moment): void {
    if (body.event === 'graph') {
      for (const { instance, after, job } of body.instances) {
        const host = job?.hosts[0] ?? partsOfInstance(instance).host;
        if (!this.instances.has(instance)) this.instances.set(instance, { instance, after, host });
      }
    }
    const progress = 'instance' in body ? this.instances.get(body.instance) : undefined;
    if (progress !== undefined) this.#follow(progress, body, moment);
  }

  #follow(progress: Progress, body: RunEvent, moment: Moment): void {
    switch (body.event) {
      case 'held':
        progress.hold = body.holds[0];
        break;
      case 'known':
        this.#open(progress, moment, 'plan');
        break;
      case 'begun':
        progress.host = body.host;
        this.#open(progress, moment, 'probe', 'done');
        break;
      case 'assigned':
        this.#open(progress, moment, 'stage', partsOfAssignment(body.assignment).stage);
        break;
      case 'soaking':
        this.#open(progress, moment, 'soak');
        break;
      case 'reported': {
        const { report } = body;
        if (report.report === 'finished') this.#close(progress, moment);
        if (report.report === 'resource' && report.durationMs >= MIN_RESOURCE_MS)
          progress.current?.resources.push({ kind: report.change.kind, key: report.change.key, ms: report.durationMs });
        break;
      }
      case 'probed': {
        // Only a probe's results are recorded. It starts as soon as the stage or probe before it has ended.
        const probe = progress.current ?? this.#open(progress, progress.idleSince ?? moment, 'probe', body.probe);
        if (body.holds) this.#close(progress, moment);
        else probe.reason = body.why;
        break;
      }
      case 'planned':
      case 'asked':
      case 'judged':
        this.#close(progress, moment);
        break;
      case 'ended':
        this.#open(progress, moment, 'end');
        this.#close(progress, moment);
        break;
    }
  }

  #open(progress: Progress, from: Moment, kind: Activity['kind'], name = ''): Activity {
    this.#close(progress, from);
    const { instance, host, hold } = progress;
    progress.hold = undefined;
    progress.current = { kind, name, instance, host, from, to: from, reason: '', resources: [], hold };
    return progress.current;
  }

  #close(progress: Progress, to: Moment): void {
    if (progress.current === undefined) return;
    progress.current.to = to;
    this.activities.push(progress.current);
    progress.current = undefined;
    progress.idleSince = to;
  }
}
