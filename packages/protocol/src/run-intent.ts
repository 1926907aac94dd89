import { z } from 'zod';
import { RunId, UseName } from './ids.ts';
import { RecipeRequest } from './recipe.ts';

/** Options for patching hosts. */
export const PatchOptions = z.strictObject({
  only: z.enum(['all', 'security']),
  /** Upgrades only the packages that fix this vulnerability. */
  cve: z.string().min(1).max(100).optional(),
  /** Refreshes the hosts' package lists for the plan. This needs the right to run commands. */
  refresh: z.boolean().optional(),
  /** `needed` reboots if the running kernel or a process is older than its package. */
  reboot: z.enum(['needed', 'always', 'never']),
  /** The number of hosts to patch concurrently, with at most one per cluster. */
  atOnce: z.int().min(1).max(10_000),
  /** No further hosts are started after this many failures. */
  maxFailed: z.int().min(1).max(10_000),
  /** Identifies this patch operation, so that a requested reboot happens only once. Assigned by the controller. */
  ticket: RunId.nullable(),
});
export type PatchOptions = z.infer<typeof PatchOptions>;

/**
 * The purpose of a run: converge a site, destroy it, undo an earlier run, run a recipe, patch hosts, check for
 * drift, or run Ansible.
 */
export const RunIntent = z.discriminatedUnion('is', [
  z.strictObject({ is: z.literal('converge') }),
  z.strictObject({ is: z.literal('destroy') }),
  /** With `uses`, the run's other uses are left as they are. */
  z.strictObject({ is: z.literal('undo'), run: RunId, uses: z.array(UseName).min(1).max(1_000).optional() }),
  RecipeRequest.extend({ is: z.literal('recipe') }),
  PatchOptions.extend({ is: z.literal('patch') }),
  /** Started only by `drift.check` and `sites.check`, and never applied. */
  z.strictObject({ is: z.literal('check') }),
  /** Started only by `ansible.start`, without a plan. */
  z.strictObject({ is: z.literal('ansible'), title: z.string().max(1_000) }),
]);
export type RunIntent = z.infer<typeof RunIntent>;
