import { z } from 'zod';
import { Change, RunWarning } from '../change.ts';
import { Diagnostic } from '../diagnostic-schema.ts';
import { HostName, RunId, Sha256, UseName } from '../ids.ts';
import { Fault } from '../outcome.ts';
import { RunIntent } from '../run-intent.ts';
import { answers } from './route.ts';
import { RunRow } from './runs.ts';

const site = z.string().max(63);

/**
 * A summary of possibly thousands of hosts: the count, the first few names, and a compact form such as `db-[1-300]`.
 */
export const HostSummary = z.strictObject({ count: z.int(), names: z.array(HostName), text: z.string() });
export type HostSummary = z.infer<typeof HostSummary>;

/** A site's drift status. Times are milliseconds since the epoch. */
export const DriftStatus = z.strictObject({
  is: z.enum(['none', 'drifted', 'unchecked', 'unknown']),
  /** When drift was first detected. */
  since: z.number().nullable(),
  checked: z.number().nullable(),
  /** The number of hosts that have drifted, and the number that were offline. */
  hosts: z.int(),
  away: z.int(),
  /** Why the status is unknown, as a sentence without a full stop. */
  why: z.string().nullable(),
});
export type DriftStatus = z.infer<typeof DriftStatus>;

/** A site with its latest plan and apply. `drift` is `null` if the site isn't applied. */
export const SiteRow = z.strictObject({
  site: z.string(),
  planned: RunRow.nullable(),
  applied: RunRow.nullable(),
  /** The latest apply, rollback or removal that failed, until later ones have covered what failed. */
  failed: RunRow.optional(),
  drift: DriftStatus.nullable(),
});
export type SiteRow = z.infer<typeof SiteRow>;

/** Hosts on which the same check first found the same drift. */
export const DriftGroup = z.strictObject({
  use: UseName,
  /** `ACTION KIND KEY` of each resource that differs. */
  changes: z.array(z.string()),
  since: z.number(),
  hosts: HostSummary,
});
export type DriftGroup = z.infer<typeof DriftGroup>;

/** A use in the site as last applied. */
export const AppliedUse = z.strictObject({
  use: UseName,
  after: z.array(UseName),
  /** The number of members in each state: `ok`, `drifted`, `unknown`, `failed` or `away`. */
  words: z.record(z.string(), z.int()),
  /** The individual members, unless there are too many. */
  members: z.array(z.strictObject({ host: HostName, word: z.string() })),
});
export type AppliedUse = z.infer<typeof AppliedUse>;

/** A planned change, grouped over the hosts on which it is identical apart from the host name. */
export const PlannedChange = z.strictObject({
  /** The use or, for a job, the job's title. */
  use: z.string(),
  change: Change,
  hosts: HostSummary,
  /** The change's impact on running services. */
  disturbs: z.enum(['stops', 'may stop', 'may cut off']).optional(),
  /** Its role comes from a package, so the site's author did not write the resource. */
  installed: z.literal(true).optional(),
});
export type PlannedChange = z.infer<typeof PlannedChange>;

/** A plan's effect on each service, and its risks. Each list has up to 100 entries. */
const ReviewSummary = z.strictObject({
  services: z.array(
    z.strictObject({
      use: z.string(),
      text: z.string(),
      /** Set if `text` quotes the role's decision. Callers who may not read files on all `hosts` get this text instead. */
      fallback: z.strictObject({ text: z.string(), hosts: HostSummary }).optional(),
    }),
  ),
  /** The most serious come first. */
  risks: z.array(
    z.strictObject({
      kind: z.enum(['removal', 'downtime', 'restart', 'irreversible', 'unknown']),
      use: z.string(),
      text: z.string(),
    }),
  ),
  /** True only if there are changes, and all of them are known to restart and remove nothing. */
  isHarmless: z.boolean(),
});

/** A plan as presented for review. */
export const PlanPage = z.strictObject({
  plan: RunRow,
  intent: RunIntent,
  limit: z.string().nullable(),
  /** `null` while planning is in progress, in which case the fields below aren't filled in yet. */
  digest: Sha256.nullable(),
  fault: Fault.nullable(),
  summary: ReviewSummary.optional(),
  /** The hosts that change, the total number of hosts, and those that were offline. */
  hosts: HostSummary,
  all: z.int(),
  away: HostSummary,
  /** Services that stop or may stop during the apply, such as `service redis-server`. */
  disturbed: z.array(
    z.strictObject({
      how: z.enum(['stops', 'may stop', 'may cut off', 'drains']),
      what: z.string(),
      hosts: HostSummary,
    }),
  ),
  /** Additional notes for the reviewer. Those with a `code` are in `diagnostics` too. */
  notes: z.array(z.strictObject({ about: z.string(), note: z.string(), code: z.string().optional() })),
  /** Up to 100 errors, warnings and notes, in that order. */
  diagnostics: z.array(Diagnostic).optional(),
  /** The number of distinct changes, and one page of them. */
  total: z.int(),
  changes: z.array(PlannedChange),
  /** The apply that executed this plan. */
  run: RunId.nullable(),
});
export type PlanPage = z.infer<typeof PlanPage>;

/** Methods for sites and plans. Response sizes are bounded regardless of the number of hosts. */
export const siteRoutes = {
  /** Lists the sites with their latest plans and applies. */
  'sites.list': answers('view', z.strictObject({}), z.array(SiteRow)),
  /** Returns a site's roles, drift and recent runs. */
  'sites.show': answers(
    'view',
    z.strictObject({ site }),
    SiteRow.extend({
      uses: z.array(AppliedUse),
      /** Drift groups, largest first. `more` counts the omitted groups. */
      drifted: z.array(DriftGroup),
      more: z.int(),
      away: HostSummary,
      /** Unknown instances on hosts that were not offline, grouped by reason. */
      unknown: z.array(z.strictObject({ use: UseName, why: z.string(), hosts: HostSummary })),
      /** Up to 100 warnings of the last drift checks. */
      warnings: z.array(RunWarning).optional(),
      /** The same warnings, with their severity and hint. */
      diagnostics: z.array(Diagnostic).optional(),
      /** Recent runs, newest first. */
      runs: z.array(RunRow),
    }),
  ),
  /** Compares a site's hosts, as far as the caller has access to them, with what was applied there. Returns the run. */
  'sites.check': answers('operate', z.strictObject({ site }), z.strictObject({ run: RunId })),
  /** Returns a plan with one page of its changes. `from` is the zero-based index of the first change to return. */
  'plans.show': answers('view', z.strictObject({ plan: RunId, from: z.int().min(0) }), PlanPage),
  /**
   * Describes any known change that has made the plan stale, as a sentence without a full stop. A stale plan can't be
   * applied.
   */
  'plans.moved': answers('view', z.strictObject({ plan: RunId }), z.strictObject({ moved: z.string().nullable() })),
  /** Repeats a plan against the current state of the hosts. */
  'plans.again': answers('operate', z.strictObject({ plan: RunId }), z.strictObject({ run: RunId })),
} as const;
