import type { Hold, HostName, InstanceId, StoredEvent } from '@rolecall/protocol';
import { type CriticalPath, criticalPath } from '@rolecall/protocol/critical-path';
import { readable } from '@rolecall/protocol/diagnostic';
import { foldNames } from '@rolecall/protocol/fold-names';
import { titleOf } from '@rolecall/protocol/id-parts';
import { type Activity, RunTimeline } from '@rolecall/protocol/run-timeline';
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
export interface Spent extends CriticalPath {
  /** The largest contributor to the critical path. */
  readonly most: Awaited | undefined;
  /** Sorted by duration, longest first. */
  readonly longest: readonly Span[];
}

const MAX_SPANS = 10;
/** Shorter spans are not listed. */
const SHORT_MS = 1_000;

/** Computes the time breakdown from a run's events. For a live run, `until` is the controller's current time. */
export function timeSpent(events: readonly StoredEvent[], until?: number): Spent {
  const timeline = new RunTimeline(events, until);
  const offline = new Intervals<HostName>();
  for (const { at, body } of events) {
    if (body.event !== 'linked') continue;
    if (body.linked) offline.end(body.host, at);
    else offline.begin(body.host, at);
  }
  const path = criticalPath(timeline);
  const away = offline.longest(timeline.to).map(([who, ms]): Span => ({ what: 'away', who, about: '', ms }));
  const spans = [...timeline.activities.flatMap(spansOf), ...waitsOf(timeline), ...away];
  return { ...path, most: mostAwaited(path, timeline.from, offline), longest: longestOf(spans) };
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

function spansOf({ kind, name, instance, reason, resources, from, to }: Activity): readonly Span[] {
  const [who, ms] = [titleOf(instance), to.at - from.at];
  if (kind === 'probe')
    return [{ what: 'probe', who, about: readable(reason ?? '') || (name === 'done' ? 'completion check' : ''), ms }];
  const changes = resources.map(({ kind, key, ms }): Span => ({ what: 'resource', who, about: `${kind} ${key}`, ms }));
  return name === 'drain' || name === 'undrain' ? [...changes, { what: 'drain', who, about: '', ms }] : changes;
}

/** Returns the waits that have a reported reason, including unfinished ones. */
function waitsOf({ activities, instances, from, to }: RunTimeline): readonly Span[] {
  const waits: Span[] = [];
  const idleSince = new Map<InstanceId, number>();
  const add = (instance: InstanceId, hold: Hold | undefined, until: number): void => {
    const ms = until - (idleSince.get(instance) ?? from);
    if (hold !== undefined) waits.push({ what: 'wait', who: titleOf(instance), about: hold.reason, ms });
  };
  for (const activity of activities) {
    add(activity.instance, activity.hold, activity.from.at);
    idleSince.set(activity.instance, activity.to.at);
  }
  for (const { instance, hold } of instances.values()) add(instance, hold, to);
  return waits;
}

/** Spans with the same kind and subject are merged, using the longest duration. */
function longestOf(spans: readonly Span[]): readonly Span[] {
  const long = spans.filter(({ ms }) => ms >= SHORT_MS);
  return [...Map.groupBy(long, ({ what, about }) => `${what} ${about}`).values()]
    .map((group) => {
      const { what = 'wait', about = '' } = group[0] ?? {};
      const ms = group.reduce((most, span) => Math.max(most, span.ms), 0);
      return { what, about, ms, who: foldNames(group.map(({ who }) => who)) };
    })
    .sort((a, b) => b.ms - a.ms)
    .slice(0, MAX_SPANS);
}

/** Returns the host or the gate with the largest share of the critical path. */
function mostAwaited({ steps }: CriticalPath, from: number, offline: Intervals<HostName>): Awaited | undefined {
  const sums = new Map<string, Awaited>();
  const add = (key: string, segment: Awaited): void => {
    const { ms = 0, awayMs = 0 } = sums.get(key) ?? {};
    sums.set(key, { ...segment, ms: ms + segment.ms, awayMs: awayMs + segment.awayMs });
  };
  for (const { host, reason, startMs, ms } of steps) {
    const start = from + startMs;
    if (host !== undefined) add(`host ${host}`, { host, ms, awayMs: offline.within(host, start, start + ms) });
    else if (reason !== undefined) add(reason, { reason, ms, awayMs: 0 });
  }
  return [...sums.values()].sort((a, b) => b.ms - a.ms)[0];
}
