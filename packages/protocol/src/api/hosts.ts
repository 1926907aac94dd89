import { z } from 'zod';
import { Discovery } from '../discovery.ts';
import { HostName, InstanceId, RunId } from '../ids.ts';
import { Json } from '../json.ts';
import { Fault, Outcome } from '../outcome.ts';
import { PackageList } from '../package-list.ts';
import { MadeChange } from './changes.ts';
import { Drift } from './drift.ts';
import { Expression, HostRow } from './fleet.ts';
import { HostChange } from './history.ts';
import { answers, streams } from './route.ts';

/** A host with its selected facts, by path. */
export const HostWithValues = HostRow.extend({
  values: z.record(z.string(), Json),
  /** With `withUnknown`: the paths at which the host could not read some or all values. */
  incomplete: z.array(z.string()).optional(),
});
export type HostWithValues = z.infer<typeof HostWithValues>;

/** An event in the stream of hosts that match an expression. */
export const FollowedHosts = z.discriminatedUnion('is', [
  /** A full listing starts. Discard any earlier state. `mentioned` lists the paths that `withMentioned` added. */
  z.strictObject({ is: z.literal('begins'), mentioned: z.array(z.string()).optional() }),
  /** These hosts match, and are either new or have changed. */
  z.strictObject({ is: z.literal('fit'), hosts: z.array(HostWithValues) }),
  /** These hosts no longer match. */
  z.strictObject({ is: z.literal('left'), hosts: z.array(HostName) }),
  /** These hosts haven't reported the facts that the expression needs. */
  z.strictObject({ is: z.literal('unknown'), hosts: z.array(HostName) }),
  /** The initial listing is complete. Only changes follow. */
  z.strictObject({ is: z.literal('whole') }),
]);
export type FollowedHosts = z.infer<typeof FollowedHosts>;

/** An instance on a host, with the last run that involved it. */
export const HostInstance = z.strictObject({
  site: z.string(),
  instance: InstanceId,
  run: RunId,
  operator: z.string(),
  /** When that run started, in milliseconds since the epoch. */
  started: z.number(),
  /** `null` while the run is in progress. */
  outcome: Outcome.nullable(),
});
export type HostInstance = z.infer<typeof HostInstance>;

/** A host's drift from one site that was applied to it. */
export const HostDrift = z.strictObject({
  site: z.string(),
  /** The time of the last check, in milliseconds since the epoch. */
  checked: z.number().nullable(),
  /** Why the drift is unknown, as a sentence without a full stop. */
  why: z.string().optional(),
  drifted: z.array(Drift),
});
export type HostDrift = z.infer<typeof HostDrift>;

/** An event on a host's timeline. */
export const HostEvent = z.discriminatedUnion('is', [
  /** A change made by an apply. */
  z.strictObject({
    is: z.literal('change'),
    at: z.number(),
    durationMs: z.number(),
    fault: Fault.optional(),
    ...MadeChange.pick({ run: true, site: true, operator: true, of: true, change: true, corrects: true, outcome: true })
      .shape,
  }),
  /** Facts that changed at the same time. `more` counts those that are omitted. */
  z.strictObject({ is: z.literal('facts'), at: z.number(), changes: z.array(HostChange), more: z.int().min(0) }),
  /** A connection event. `restarted` means that the host reconnected after a reboot. */
  z.strictObject({ is: z.literal('link'), at: z.number(), became: z.enum(['linked', 'lost', 'restarted']) }),
  z.strictObject({
    is: z.literal('command'),
    at: z.number(),
    operator: z.string(),
    /** Viewers only see the program name, because arguments may be sensitive. */
    argv: z.array(z.string()),
    /** The ID of the recording, if the command was interactive. An empty `argv` then means the login shell. */
    shell: z.string().nullable(),
    ended: z.number().nullable(),
    exitCode: z.int().nullable(),
    signal: z.string().nullable(),
    fault: Fault.nullable(),
  }),
]);
export type HostEvent = z.infer<typeof HostEvent>;

export const HostEventKind = z.enum(['change', 'facts', 'link', 'command']);
export type HostEventKind = z.infer<typeof HostEventKind>;

/** A pagination cursor: a time, and the number of events at exactly that time to skip. */
export const TimelinePlace = z.strictObject({ until: z.number().min(0), skip: z.int().min(0).max(100_000) });
export type TimelinePlace = z.infer<typeof TimelinePlace>;

/** Methods behind the web console's host list and host page. */
export const hostRoutes = {
  /** Streams the matching hosts, followed by updates. Without `where`, includes all hosts, even revoked ones. */
  'hosts.follow': streams(
    'view',
    z.strictObject({
      where: Expression.optional(),
      select: z.array(z.string().max(256)).max(64),
      /** Also selects the first six facts that the expression mentions. */
      withMentioned: z.literal(true).optional(),
      /** Distinguishes unknown values from absent ones, in `incomplete`. */
      withUnknown: z.literal(true).optional(),
    }),
    FollowedHosts,
  ),
  /** Returns a host with its applied roles and its drift. */
  'hosts.show': answers(
    'view',
    z.strictObject({ host: HostName }),
    z.strictObject({
      host: HostRow,
      enrolled: z.number(),
      applied: z.array(HostInstance),
      drift: z.array(HostDrift),
    }),
  ),
  /** Lists a host's events, newest first. `next` is the cursor for the next page. */
  'hosts.timeline': answers(
    'view',
    z.strictObject({
      host: HostName,
      /** Empty means all kinds. */
      kinds: z.array(HostEventKind).max(16),
      since: z.number().min(0),
      from: TimelinePlace.nullable(),
      most: z.int().min(1).max(200),
    }),
    z.strictObject({ events: z.array(HostEvent), next: TimelinePlace.nullable() }),
  ),
  /** Returns the installed packages, or `null` if the host has never reported them. */
  'packages.get': answers(
    'view',
    z.strictObject({ host: HostName }),
    z.strictObject({ packages: PackageList.nullable() }),
  ),
  /** Fetches the package lists, and returns the connected hosts on which that failed. */
  'packages.refresh': answers(
    'operate',
    z.strictObject({ where: Expression }),
    z.strictObject({ failed: z.array(z.strictObject({ host: HostName, reason: z.string() })) }),
  ),
  /** Scans a host for everything that neither its distribution nor a site accounts for. */
  'hosts.discover': answers('operate', z.strictObject({ host: HostName }), Discovery),
  /** Lists the paths that expressions can use, including the labels in use. */
  'facts.paths': answers('view', z.strictObject({}), z.strictObject({ paths: z.array(z.string()) })),
} as const;
