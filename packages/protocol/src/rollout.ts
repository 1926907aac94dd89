import { z } from 'zod';
import { HostName, RunId, UseName } from './ids.ts';
import { BATCH_PERCENT, FAILURE_ACTIONS, MAX_SOAK_MS, SKIPPABLE_CHECKS } from './rollout-choices.ts';
import { StopPatterns } from './side-effects.ts';

const hostCount = (min: number) => z.int({ error: `expected a whole number of hosts, at least ${min}` }).min(min);

const BAD_BATCH = "expected a number of hosts, or a percentage from '1%' to '100%'";
/** A number of hosts, or a percentage such as `25%`. */
export const BatchSize = z.union([z.int({ error: BAD_BATCH }).min(1), z.string().regex(BATCH_PERCENT, BAD_BATCH)], {
  error: BAD_BATCH,
});
export type BatchSize = z.infer<typeof BatchSize>;

export const SoakCheck = z.enum(SKIPPABLE_CHECKS);
export type SoakCheck = z.infer<typeof SoakCheck>;

const timeOfDay = z.string().regex(/^(([01]\d|2[0-3]):[0-5]\d|24:00)$/, "expected a time of day, such as '09:30'");
const localTime = z.iso.datetime({
  local: true,
  precision: -1,
  error: "expected a local time, such as '2027-11-25T18:00'",
});
const localTimeOnly = localTime.refine((text) => !text.endsWith('Z'), 'use `timeZone` instead of the suffix Z');
const period = { name: z.string().min(1).max(63), timeZone: z.string().min(1).max(63) };

/** A weekly period in which hosts may be changed. If `until` is before `from`, it ends on the following day. */
export const MaintenanceWindow = z
  .strictObject({
    ...period,
    days: z
      .array(z.enum(['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun']))
      .min(1)
      .max(7)
      .optional(),
    from: timeOfDay,
    until: timeOfDay,
  })
  .refine(({ from, until }) => from !== until && from !== '24:00', {
    path: ['until'],
    message: "the window is empty. For a whole day, use '00:00' and '24:00'",
  });
export type MaintenanceWindow = z.infer<typeof MaintenanceWindow>;

/** A period in which no host may be changed. */
export const Freeze = z
  .strictObject({ ...period, from: localTimeOnly, until: localTimeOnly })
  .refine(({ from, until }) => from < until, { path: ['until'], message: 'must be later than `from`' });
export type Freeze = z.infer<typeof Freeze>;

/** A query that returns a series only if the host is unhealthy, like the expression of an alerting rule. */
export const PrometheusCheck = z.strictObject({
  url: z
    .string()
    .max(200)
    .regex(/^https?:\/\/[^\s/?#@][^\s?#@]*$/, "expected the server's base URL, such as 'http://metrics-1:9090'"),
  query: z.string().min(1).max(500),
});
export type PrometheusCheck = z.infer<typeof PrometheusCheck>;

/** The settings that the command line can override. */
export const RolloutOptions = z.strictObject({
  canary: hostCount(0).optional(),
  /** The last size repeats until every host is in a batch. */
  batch: z.array(BatchSize).min(1).max(64).optional(),
  soakMs: z
    .int({ error: "expected a duration of at most a day, such as '30s' or '5m'" })
    .min(0)
    .max(MAX_SOAK_MS)
    .optional(),
  maxFailed: hostCount(1).optional(),
  onFailure: z.enum(FAILURE_ACTIONS).optional(),
  by: z.string().min(1).max(63).optional(),
  manualGate: z.boolean().optional(),
  skipChecks: z.array(SoakCheck).max(16).optional(),
});
export type RolloutOptions = z.infer<typeof RolloutOptions>;

/** The `rollout` of a site, a role or a use. */
export const RolloutSettings = RolloutOptions.extend({
  prometheus: PrometheusCheck.optional(),
  mayStop: StopPatterns.optional(),
  windows: z.array(MaintenanceWindow).min(1).max(32).optional(),
  freezes: z.array(Freeze).max(64).optional(),
});
export type RolloutSettings = z.infer<typeof RolloutSettings>;

/** Restricts when hosts may be changed. */
export const Calendar = z.strictObject({
  /** Omitted if it applies to all hosts of the use. */
  hosts: z.array(HostName).optional(),
  windows: z.array(MaintenanceWindow),
  freezes: z.array(Freeze),
});
export type Calendar = z.infer<typeof Calendar>;

/** Hosts that change concurrently, as far as their cluster allows. Any failure in a canary batch stops the rollout. */
export const Batch = z.strictObject({ hosts: z.array(HostName).min(1), canary: z.boolean() });
export type Batch = z.infer<typeof Batch>;

/** How one use is rolled out in a run. */
export const Rollout = z.strictObject({
  use: UseName,
  /** Empty if only the calendars apply. */
  batches: z.array(Batch),
  /** Hosts whose last change failed or was never judged. Their own state is not a valid baseline. */
  unproven: z.array(HostName),
  /** The runs whose changes some hosts already have, and which this run only judges again. Newest first. */
  judgesAgain: z.array(RunId).optional(),
  soakMs: z.int().min(0),
  maxFailed: z.int().min(1),
  onFailure: z.enum(FAILURE_ACTIONS),
  /** The index of the first batch that waits for `runs promote`. */
  gateAt: z.int().min(1).nullable(),
  skipChecks: z.array(SoakCheck),
  prometheus: PrometheusCheck.nullable(),
  /** The reason that an automatic rollback would be unsafe. */
  irreversible: z.string().nullable(),
  calendars: z.array(Calendar),
});
export type Rollout = z.infer<typeof Rollout>;

/** The reason for changing hosts outside a maintenance window or during a freeze. */
export const OverrideReason = z.string().regex(/\S/, 'give a reason').max(200);
