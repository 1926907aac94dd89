import { z } from 'zod';
import { HostName } from '../ids.ts';
import { Approval } from './approvals.ts';
import { answers } from './route.ts';
import { RunRow } from './runs.ts';
import { SiteRow } from './sites.ts';

/** A run that goes on: how far it is, and what keeps most of those that wait. */
export const OpenRun = z.strictObject({
  run: RunRow,
  all: z.int(),
  ended: z.int(),
  failed: z.int(),
  /** `reason` is a sentence without a full stop. */
  waits: z.strictObject({ count: z.int(), reason: z.string() }).nullable(),
});
export type OpenRun = z.infer<typeof OpenRun>;

/** An apply that failed; `mended` once a later one of its site went well. */
export const FailedRun = z.strictObject({ ...RunRow.shape, mended: z.boolean() });
export type FailedRun = z.infer<typeof FailedRun>;

/** Something that ends soon. Times are milliseconds since 1970. */
export const Ending = z.discriminatedUnion('is', [
  /** The certificate of a host. It is renewed long before, so something keeps it from that. */
  z.strictObject({ is: z.literal('host'), host: HostName, at: z.number() }),
  /** What a host says about a certificate of one of its services. */
  z.strictObject({ is: z.literal('service'), host: HostName, path: z.string(), sentence: z.string() }),
  /** An operator's token. */
  z.strictObject({ is: z.literal('token'), name: z.string(), at: z.number() }),
]);
export type Ending = z.infer<typeof Ending>;

/** The first of many, and how many there are. */
const some = <T extends z.ZodType>(one: T) => z.strictObject({ count: z.int(), first: z.array(one) });

/** Everything that somebody should know now. */
export const Overview = z.strictObject({
  hosts: z.int(),
  /** Hosts without a link, the latest first; `since` is `null` for one that never had one. */
  away: some(z.strictObject({ host: HostName, since: z.number().nullable() })),
  runs: some(OpenRun),
  approvals: z.array(Approval),
  /** Locks that outlast their run, because nobody knows how their holder ended. */
  locks: some(z.strictObject({ name: z.string(), holder: z.string(), run: z.string(), since: z.number() })),
  sites: z.int(),
  drifted: some(SiteRow),
  /** Applied sites of which nobody knows whether they have drifted. */
  unchecked: some(SiteRow),
  failed: some(FailedRun),
  ending: some(Ending),
  /** Whether the controller's disk is full, and the hosts whose disk is. */
  fullDisks: z.strictObject({ controller: z.boolean(), hosts: some(HostName) }).optional(),
});
export type Overview = z.infer<typeof Overview>;

export const overviewRoutes = {
  /** Other operators' tokens are told to admins alone. */
  overview: answers('view', z.strictObject({}), Overview),
} as const;
