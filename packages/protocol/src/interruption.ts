import { z } from 'zod';
import { UseName } from './ids.ts';

/** A cluster whose member goes down when another role on the same host reboots it or stops the member's service. */
export const InterruptedCluster = z.strictObject({
  site: z.string(),
  use: UseName,
  maxUnavailable: z.int().min(1),
  /** The host's zero-based position in the cluster's rollout order. */
  position: z.int().min(0),
});
export type InterruptedCluster = z.infer<typeof InterruptedCluster>;

/** An interruption of one cluster, as decided when it begins. */
export const Interruption = InterruptedCluster.extend({
  /** The health check to pass afterwards. `nothing` is for a member that was already down, which is not drained either. */
  awaits: z.enum(['nothing', 'member', 'cluster']),
});
export type Interruption = z.infer<typeof Interruption>;
