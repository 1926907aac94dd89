import { z } from 'zod';
import { HostName, RunId, UseName } from '../ids.ts';
import { answers } from './route.ts';

/** What is no longer as the last apply left it, on one host. */
export const Drift = z.strictObject({
  host: HostName,
  use: UseName,
  /** Milliseconds since 1970: the first check that found it so, and the last one. */
  since: z.number(),
  seen: z.number(),
  /** `ACTION KIND KEY` of each resource that differs. */
  changes: z.array(z.string()),
});
export type Drift = z.infer<typeof Drift>;

/** One site as it was applied last. */
export const SiteDrift = z.strictObject({
  site: z.string(),
  applied: z.number(),
  /** Set if no drift was found but `unknown` is not empty. A sentence without a full stop. */
  why: z.string().optional(),
  /** When its hosts were last checked since then; `null`: not yet. */
  checked: z.number().nullable(),
  /** Hosts that were offline then. They are also in `unknown`. */
  away: z.array(HostName),
  drifted: z.array(Drift),
  /** Roles on hosts that could not be checked, or that have no single applied version. */
  unknown: z.array(z.strictObject({ host: HostName, use: UseName, why: z.string() })),
});
export type SiteDrift = z.infer<typeof SiteDrift>;

/** What hosts are, compared with what was applied. */
export const driftRoutes = {
  'drift.list': answers('view', z.strictObject({}), z.array(SiteDrift)),
  /** Compares each host with what was applied there. Returns one run for each site. */
  'drift.check': answers('operate', z.strictObject({}), z.array(z.strictObject({ site: z.string(), run: RunId }))),
} as const;
