import { z } from 'zod';
import { RunWarning } from '../change.ts';
import { HostName, RunId, UseName } from '../ids.ts';
import { answers } from './route.ts';

/** How one host has drifted since the last apply. */
export const Drift = z.strictObject({
  host: HostName,
  use: UseName,
  /** When the drift was first and last detected, in milliseconds since the epoch. */
  since: z.number(),
  seen: z.number(),
  /** `ACTION KIND KEY` of each resource that differs. */
  changes: z.array(z.string()),
  /** When the agent saw the latest resource change, and who was logged in. `users` is `null` if that is unknown. */
  edit: z.strictObject({ at: z.number(), users: z.array(z.string()).nullable() }).optional(),
});
export type Drift = z.infer<typeof Drift>;

/** The drift of one site since its last apply. */
export const SiteDrift = z.strictObject({
  site: z.string(),
  applied: z.number(),
  /** Set if no drift was found but `unknown` is not empty. A sentence without a full stop. */
  why: z.string().optional(),
  /** When the hosts were last checked, or `null` if they haven't been since that apply. */
  checked: z.number().nullable(),
  /** Hosts that were offline during the check. They are also in `unknown`. */
  away: z.array(HostName),
  drifted: z.array(Drift),
  /** Roles on hosts that could not be checked, or that have no single applied version. */
  unknown: z.array(z.strictObject({ host: HostName, use: UseName, why: z.string() })),
  /** The warnings of the last checks, if any. */
  warnings: z.array(RunWarning).optional(),
});
export type SiteDrift = z.infer<typeof SiteDrift>;

/** Drift detection: compares hosts with what was applied to them. */
export const driftRoutes = {
  /** Returns each site's drift, as of its last check. */
  'drift.list': answers('view', z.strictObject({}), z.array(SiteDrift)),
  /** Compares each host with what was applied there. Returns one run for each site. */
  'drift.check': answers('operate', z.strictObject({}), z.array(z.strictObject({ site: z.string(), run: RunId }))),
} as const;
