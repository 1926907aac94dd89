import type { HostName, InstanceId, RunEvent, StoredEvent } from '@rolecall/protocol';
import { foldNames } from '@rolecall/protocol/fold-names';
import { jobOf, partsOfInstance, titleOf } from '@rolecall/protocol/id-parts';
import { durationOf } from '../../parts/time.ts';
import { Intervals } from './intervals.ts';

/** An activity that took significant time. */
export interface Span {
  readonly what: 'wait' | 'drain' | 'probe' | 'resource' | 'away';
  /** Instance names in compact form, or a host name. */
  readonly who: string;
  readonly about: string;
  /** Longest duration among the merged spans. */
  readonly ms: number;
}

/** Time attributed to a host, including how long it was offline, or to a reason for idling. */
export interface Awaited {
  readonly host?: HostName;
  readonly reason?: string;
  readonly ms: number;
  readonly awayMs: number;
}

/** Breakdown of a run's duration. */
export interface Spent {
  readonly totalMs: number;
  /** The largest contributor to the critical path. */
  readonly most: Awaited | undefined;
  /** Sorted by duration, longest first. */
  readonly longest: readonly Span[];
}

/** An instance's progress through a run. Times are in milliseconds since the epoch. */
interface InstanceTimeline {
  readonly instance: InstanceId;
  readonly after: readonly InstanceId[];
  host: HostName;
  begun?: number;
  ended?: number;
  /** Last reported reason for waiting. */
  reason?: string;
  phase?: { readonly what: Span['what'] | 'work'; readonly since: number; readonly about: string };
}

const MAX_SPANS = 10;
/** Shorter spans are not listed. */
const SHORT_MS = 1_000;

/** Computes the time breakdown from a run's events. For a live run, `until` is the controller's current time. */
export function timeSpent(events: readonly StoredEvent[], until?: number): Spent {
  const timeline = new Story();
  for (const event of events) timeline.take(event);
  const from = events[0]?.at ?? 0;
  const to = timeline.finished ?? Math.max(until ?? 0, events.at(-1)?.at ?? 0);
  return { totalMs: to - from, most: timeline.mostAwaited(from, to), longest: timeline.longest(from, to) };
}

/**
 * Returns a summary such as `31 of 40 minutes were spent waiting for db-2, which was away for 27 min of them`, or
 * undefined if nothing delayed the run.
 */
export function spentText({ totalMs, most }: Spent): string | undefined {
  if (most === undefined || totalMs < SHORT_MS || most.ms < totalMs / 100) return undefined;
  const away = most.awayMs < SHORT_MS ? '' : `, which was offline for ${durationOf(most.awayMs)} of that time`;
  const share = `${shareText(most.ms, totalMs)} were spent waiting`;
  return most.host === undefined ? `${share}: ${most.reason}` : `${share} for ${most.host}${away}`;
}

function shareText(ms: number, totalMs: number): string {
  const [size, unit] = totalMs < 120_000 ? [1_000, 'seconds'] : [60_000, 'minutes'];
  if (totalMs >= 3 * 3_600_000) return `${durationOf(ms)} of ${durationOf(totalMs)}`;
  const [part, whole] = [Math.round(ms / size), Math.round(totalMs / size)];
  return part === 0 ? `${durationOf(ms)} of ${whole} ${unit}` : `${part} of ${whole} ${unit}`;
}

class Story {
  finished: number | undefined;
  readonly #instances = new Map<InstanceId, InstanceTimeline>();
  readonly #offline = new Intervals<HostName>();
  readonly #spans: {
    readonly what: Span['what'];
    readonly who: string;
    readonly about: string;
    readonly ms: number;
  }[] = [];

  take({ at, body }: StoredEvent): void {
    switch (body.event) {
      case 'graph':
        for (const { instance, after, job } of body.instances) {
          const host = job?.hosts[0] ?? partsOfInstance(instance).host;
          if (!this.#instances.has(instance)) this.#instances.set(instance, { instance, after, host });
        }
        return;
      case 'linked':
        if (body.linked) this.#offline.end(body.host, at);
        else this.#offline.begin(body.host, at);
        return;
      case 'finished':
        this.finished = at;
        return;
      default:
        if ('instance' in body) this.#follow(at, body);
    }
  }

  #follow(at: number, body: Extract<RunEvent, { readonly instance: InstanceId }>): void {
    const progress = this.#instances.get(body.instance);
    if (progress === undefined) return;
    if (body.event === 'held') progress.reason = body.holds[0]?.reason ?? '';
    else if (body.event === 'begun') {
      progress.host = body.host;
      progress.begun ??= at;
      this.#enter(progress, at, 'probe', 'completion check');
    } else if (body.event === 'assigned') {
      progress.begun ??= at;
      this.#enter(progress, at, /\/(un)?drain\//.test(body.assignment) ? 'drain' : 'work');
    } else if (body.event === 'ended') {
      progress.ended = at;
      this.#enter(progress, at);
    } else if (body.event === 'probed' && !body.holds) {
      if (progress.phase?.what === 'probe') progress.phase = { ...progress.phase, about: body.why };
    } else if (body.event === 'reported') this.#report(progress, at, body.report);
  }

  #report(
    progress: InstanceTimeline,
    at: number,
    report: Extract<RunEvent, { readonly event: 'reported' }>['report'],
  ): void {
    if (report.report === 'finished' && report.assignment.includes('/stage/')) {
      // A staged instance waits for its turn, so the run is not waiting for it.
      delete progress.begun;
      this.#enter(progress, at);
    } else if (report.report === 'finished') this.#enter(progress, at, 'probe');
    if (report.report !== 'resource') return;
    const { change, durationMs: ms } = report;
    this.#record({ what: 'resource', who: titleOf(progress.instance), about: `${change.kind} ${change.key}`, ms });
  }

  /** Ends the current phase and starts the next one, if given. */
  #enter(progress: InstanceTimeline, at: number, what?: Span['what'] | 'work', about = ''): void {
    const before = progress.phase;
    if (before !== undefined && before.what !== 'work')
      this.#record({ what: before.what, who: titleOf(progress.instance), about: before.about, ms: at - before.since });
    if (what === undefined) delete progress.phase;
    else progress.phase = { what, since: at, about };
  }

  /** Records a span unless it is short, as most are in a run with many resources. */
  #record(span: Span): void {
    if (span.ms >= SHORT_MS) this.#spans.push(span);
  }

  /** Returns the longest spans. Spans with the same kind and subject are merged, using the longest duration. */
  longest(from: number, to: number): readonly Span[] {
    for (const progress of this.#instances.values()) {
      if (progress.phase !== undefined) this.#enter(progress, to);
      const ms = (progress.begun ?? progress.ended ?? to) - from;
      this.#record({ what: 'wait', who: titleOf(progress.instance), about: progress.reason ?? '', ms });
    }
    for (const [host, ms] of this.#offline.longest(to)) this.#record({ what: 'away', who: host, about: '', ms });
    const long = this.#spans.filter(({ what, about }) => what !== 'wait' || about !== '');
    return [...Map.groupBy(long, ({ what, about }) => `${what} ${about}`).values()]
      .map((group) => {
        const { what = 'wait', about = '' } = group[0] ?? {};
        const ms = group.reduce((most, span) => Math.max(most, span.ms), 0);
        return { what, about, ms, who: foldNames(group.map(({ who }) => who)) };
      })
      .sort((a, b) => b.ms - a.ms)
      .slice(0, MAX_SPANS);
  }

  /**
   * Walks the critical path backwards from the last instance to finish, and returns its largest contributor. Each
   * segment is attributed to the host being worked on, or to the wait reason if the run was idle.
   */
  mostAwaited(from: number, to: number): Awaited | undefined {
    const ends = new Ends([...this.#instances.values()], to);
    const sums = new Map<string, Awaited>();
    const add = (key: string, segment: Awaited): void => {
      const { ms = 0, awayMs = 0 } = sums.get(key) ?? {};
      sums.set(key, { ...segment, ms: ms + segment.ms, awayMs: awayMs + segment.awayMs });
    };
    let progress = ends.last;
    let until = to;
    let { reason = '' } = progress ?? {};
    while (progress !== undefined && until > from) {
      const { begun = until, host } = progress;
      const idle = until - ends.endOf(progress);
      if (idle >= SHORT_MS) {
        if (reason !== '') add(reason, { reason, ms: idle, awayMs: 0 });
        until -= idle;
      }
      const start = Math.max(from, Math.min(begun, until));
      add(`host ${host}`, { host, ms: until - start, awayMs: this.#offline.within(host, start, until) });
      until = start;
      reason = progress.reason ?? '';
      progress = ends.before(progress, start);
    }
    return [...sums.values()].sort((a, b) => b.ms - a.ms)[0];
  }
}

/**
 * Index of instances by end time, for finding what another instance waited for. An unfinished instance counts as ending
 * now.
 */
class Ends {
  readonly last: InstanceTimeline | undefined;
  readonly #instances: ReadonlyMap<InstanceId, InstanceTimeline>;
  /** Instances by use and by host, sorted by end time. */
  readonly #groups = new Map<string, InstanceTimeline[]>();
  readonly #visited = new Set<InstanceTimeline>();
  readonly #to: number;

  constructor(all: readonly InstanceTimeline[], to: number) {
    this.#to = to;
    const begun = all.filter((progress) => progress.begun !== undefined).sort((a, b) => this.endOf(a) - this.endOf(b));
    this.last = begun.at(-1);
    this.#instances = new Map(begun.map((progress) => [progress.instance, progress]));
    for (const progress of begun)
      for (const key of [`use ${partsOfInstance(progress.instance).use}`, `host ${progress.host}`]) {
        const group = this.#groups.get(key);
        if (group === undefined) this.#groups.set(key, [progress]);
        else group.push(progress);
      }
  }

  /**
   * Returns the last instance to end by `time` among the dependencies of `progress` and the instances that share its
   * use or host. `time` must not increase between calls.
   */
  before(progress: InstanceTimeline, time: number): InstanceTimeline | undefined {
    this.#visited.add(progress);
    const { instance, after, host } = progress;
    const groups = [`use ${partsOfInstance(instance).use}`, `host ${host}`, ...after.flatMap(groupOf)];
    const single = after.flatMap((id) => this.#instances.get(id) ?? []);
    const found = [...groups.map((key) => this.#lastOf(this.#groups.get(key) ?? [], time)), ...single];
    return found
      .filter((candidate) => candidate !== undefined && this.endOf(candidate) <= time && !this.#visited.has(candidate))
      .reduce<InstanceTimeline | undefined>(
        (a, b) => (a === undefined || (b && this.endOf(b) > this.endOf(a)) ? b : a),
        undefined,
      );
  }

  /** Returns the end time, in milliseconds since the epoch. */
  endOf({ ended }: InstanceTimeline): number {
    return ended ?? this.#to;
  }

  /** Returns the last unvisited entry that ends by `time`. Later ones are discarded, since `time` never increases. */
  #lastOf(group: InstanceTimeline[], time: number): InstanceTimeline | undefined {
    for (let last = group.at(-1); last !== undefined; last = group.at(-1)) {
      if (this.endOf(last) <= time && !this.#visited.has(last)) return last;
      group.pop();
    }
    return undefined;
  }
}

/** `USE@-` refers to all instances of a use. */
const groupOf = (id: InstanceId): readonly string[] =>
  id.endsWith('@-') && jobOf(id) === undefined ? [`use ${partsOfInstance(id).use}`] : [];
