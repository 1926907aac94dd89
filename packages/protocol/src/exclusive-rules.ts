import { z } from 'zod';
import { Sha256 } from './ids.ts';

export const MAX_EXCLUSIVE_ENTRIES = 1_000;

/** Limits what the `exclusive` resources of a catalog remove. An apply without these rules removes nothing. */
export const ExclusiveRules = z.strictObject({
  /** The catalogs of the run's other roles on this host, which may not be applied yet. */
  catalogs: z.array(Sha256).max(MAX_EXCLUSIVE_ENTRIES),
  /** The files that the plan listed. */
  removable: z.array(z.string().max(4096)).max(MAX_EXCLUSIVE_ENTRIES),
});
export type ExclusiveRules = z.infer<typeof ExclusiveRules>;
