import { z } from 'zod';
import { Change } from '../change.ts';
import { HostName, RunId, Sha256, UseName } from '../ids.ts';
import { Fault } from '../outcome.ts';
import { RunIntent } from '../run-event.ts';
import { answers } from './route.ts';
import { RunRow } from './runs.ts';

const site = z.string().max(63);

/** Hosts of which there may be thousands: how many, the first few, and all of them in short, such as `db-[1-300]`. */
export const SomeHosts = z.strictObject({ count: z.int(), names: z.array(HostName), text: z.string() });
export type SomeHosts = z.infer<typeof SomeHosts>;

/** Whether a site is as it was applied last, in a word. Times are milliseconds since 1970. */
export const DriftWord = z.strictObject({
  is: z.enum(['none', 'drifted', 'unchecked', 'unknown']),
  /** The first check that found any of it. */
  since: z.number().nullable(),
  checked: z.number().nullable(),
  /** So many hosts have drifted; so many could not be asked. */
  hosts: z.int(),
  away: z.int(),
  /** Why it is unknown, as a sentence without a full stop. */
  why: z.string().nullable(),
});
export type DriftWord = z.infer<typeof DriftWord>;

/** A site that was planned or applied, with its last run of each sort. `drift` is `null` where nothing is applied. */
export const SiteRow = z.strictObject({
  site: z.string(),
  planned: RunRow.nullable(),
  applied: RunRow.nullable(),
  drift: DriftWord.nullable(),
});
export type SiteRow = z.infer<typeof SiteRow>;

/** What has drifted alike, on hosts on which that was found by the same check. */
export const DriftGroup = z.strictObject({
  use: UseName,
  /** `ACTION KIND KEY` of each resource that differs. */
  changes: z.array(z.string()),
  since: z.number(),
  hosts: SomeHosts,
});
export type DriftGroup = z.infer<typeof DriftGroup>;

/** A use of a site as it was applied last. */
export const AppliedUse = z.strictObject({
  use: UseName,
  after: z.array(UseName),
  /** How many members stand in each word: `ok`, `drifted`, `unknown`, `failed` or `away`. */
  words: z.record(z.string(), z.int()),
  /** Each member, unless there are very many. */
  members: z.array(z.strictObject({ host: HostName, word: z.string() })),
});
export type AppliedUse = z.infer<typeof AppliedUse>;

/** A change that a plan makes, on all hosts on which it is the same but for their own names. */
export const PlannedChange = z.strictObject({
  /** Of a job, its title. */
  use: z.string(),
  change: Change,
  hosts: SomeHosts,
  /** What it does to what runs there. */
  disturbs: z.enum(['stops', 'may stop', 'may cut off']).optional(),
});
export type PlannedChange = z.infer<typeof PlannedChange>;

/** A plan as somebody reads it who decides about it. */
export const PlanPage = z.strictObject({
  plan: RunRow,
  intent: RunIntent,
  limit: z.string().nullable(),
  /** `null` while it is being made, and then nothing below is known yet. */
  digest: Sha256.nullable(),
  fault: Fault.nullable(),
  /** Hosts that change; all that it is about; those that could not be asked. */
  hosts: SomeHosts,
  all: z.int(),
  away: SomeHosts,
  /** What stops, or may stop, while this is applied: `service redis-server`. */
  disturbed: z.array(
    z.strictObject({ how: z.enum(['stops', 'may stop', 'may cut off', 'drains']), what: z.string(), hosts: SomeHosts }),
  ),
  /** Everything that a reader should know besides. */
  notes: z.array(z.strictObject({ about: z.string(), note: z.string() })),
  /** So many different changes there are, and a part of them. */
  total: z.int(),
  changes: z.array(PlannedChange),
  /** The apply that carried it out. */
  run: RunId.nullable(),
});
export type PlanPage = z.infer<typeof PlanPage>;

/** Sites, as their runs left them, and plans. All answers are bounded, however many hosts a site has. */
export const siteRoutes = {
  'sites.list': answers('view', z.strictObject({}), z.array(SiteRow)),
  'sites.show': answers(
    'view',
    z.strictObject({ site }),
    SiteRow.extend({
      uses: z.array(AppliedUse),
      /** What has drifted, the most hosts first; so many more groups there are. */
      drifted: z.array(DriftGroup),
      more: z.int(),
      away: SomeHosts,
      /** Unknown instances on hosts that were not offline, grouped by reason. */
      unknown: z.array(z.strictObject({ use: UseName, why: z.string(), hosts: SomeHosts })),
      /** The last ones, newest first. */
      runs: z.array(RunRow),
    }),
  ),
  /** Compares a site's hosts, as far as the caller has access to them, with what was applied there. Returns the run. */
  'sites.check': answers('operate', z.strictObject({ site }), z.strictObject({ run: RunId })),
  /** `from`: the first change that is wanted, from 0. */
  'plans.show': answers('view', z.strictObject({ plan: RunId, from: z.int().min(0) }), PlanPage),
  /** What is known to have changed since a plan was made, as a sentence without a full stop: it would be refused. */
  'plans.moved': answers('view', z.strictObject({ plan: RunId }), z.strictObject({ moved: z.string().nullable() })),
  /** The same plan again, for hosts as they are now. */
  'plans.again': answers('operate', z.strictObject({ plan: RunId }), z.strictObject({ run: RunId })),
} as const;
