import { z } from 'zod';
import { HostName, RunId } from '../ids.ts';
import { Approval } from './approvals.ts';
import { answers } from './route.ts';
import { RunRow } from './runs.ts';
import { SiteRow } from './sites.ts';

/** A run in progress, with its counts and the most common reason for waiting. */
export const OpenRun = z.strictObject({
  run: RunRow,
  all: z.int(),
  ended: z.int(),
  failed: z.int(),
  /** `reason` is a sentence without a full stop. */
  waits: z.strictObject({ count: z.int(), reason: z.string() }).nullable(),
});
export type OpenRun = z.infer<typeof OpenRun>;

/** A failed apply. `mended` is true once a later apply of the same site has succeeded. */
export const FailedRun = z.strictObject({ ...RunRow.shape, mended: z.boolean() });
export type FailedRun = z.infer<typeof FailedRun>;

/** Something that expires soon. Times are milliseconds since the epoch. */
export const Expiry = z.discriminatedUnion('is', [
  /** A host's certificate. Renewal normally happens much earlier, so it must be failing. */
  z.strictObject({ is: z.literal('host'), host: HostName, at: z.number() }),
  /** A problem that a host reports with a service certificate. */
  z.strictObject({ is: z.literal('service'), host: HostName, path: z.string(), sentence: z.string() }),
  /** An operator's token. */
  z.strictObject({ is: z.literal('token'), name: z.string(), at: z.number() }),
]);
export type Expiry = z.infer<typeof Expiry>;

/** A truncated list with its total count. */
const truncatedList = <T extends z.ZodType>(item: T) => z.strictObject({ count: z.int(), first: z.array(item) });

/** Everything that currently needs an operator's attention. */
export const Overview = z.strictObject({
  hosts: z.int(),
  /** Offline hosts, most recent first. `since` is `null` if the host has never connected. */
  away: truncatedList(z.strictObject({ host: HostName, since: z.number().nullable() })),
  runs: truncatedList(OpenRun),
  approvals: z.array(Approval),
  /** Locks that outlived their run because their holder's outcome is unknown. */
  locks: truncatedList(z.strictObject({ name: z.string(), holder: z.string(), run: z.string(), since: z.number() })),
  sites: z.int(),
  /** Sites on the caller's hosts that are omitted, because they also have hosts that the caller may not see. */
  hiddenSites: z.int().optional(),
  drifted: truncatedList(SiteRow),
  /** Applied sites whose drift is unknown. */
  unchecked: truncatedList(SiteRow),
  failed: truncatedList(FailedRun),
  ending: truncatedList(Expiry),
  /** Whether the controller's disk is full, and the hosts whose disk is. */
  fullDisks: z.strictObject({ controller: z.boolean(), hosts: truncatedList(HostName) }).optional(),
});
export type Overview = z.infer<typeof Overview>;

/** A service that a run has stopped without announcing it. `unknown` is the reason if its host could not be checked. */
export const StoppedService = z.strictObject({
  host: HostName,
  unit: z.string(),
  run: RunId,
  unknown: z.string().optional(),
});
export type StoppedService = z.infer<typeof StoppedService>;

export const overviewRoutes = {
  /** Summarises the state of the fleet. Only admins see other operators' tokens. */
  overview: answers('view', z.strictObject({}), Overview),
  /** Lists the services that runs have stopped without announcing it, and that are still down. It asks their hosts. */
  'hosts.stopped': answers('view', z.strictObject({}), z.array(StoppedService)),
} as const;
