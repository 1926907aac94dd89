import { z } from 'zod';
import { MAX_SIDE_EFFECTS } from './limits.ts';

/** Names of services, ports and containers, in which `*` stands for any text. */
export const StopPatterns = z
  .array(
    z
      .string()
      .max(300)
      .regex(
        /^(\*|[^\s/]+\.service|(tcp|udp)\/[\d*]+|container\/\S+)$/,
        "expected a name such as 'cron.service', 'tcp/8080' or 'container/worker-*'",
      ),
  )
  .max(256);

/** Asks an agent to compare its host before and after an assignment. */
export const EffectChecks = z.strictObject({
  /** The patterns of the site, the role, the use, and the checks that the run skips. */
  mayStop: z.array(z.string().max(300)).max(1_024),
  /** The reason that a failed restart must not be undone. */
  noUndo: z.string().max(1_024).optional(),
});
export type EffectChecks = z.infer<typeof EffectChecks>;

/** A service, port or container that was up before a change, and is not afterwards. */
export const Stopped = z.strictObject({
  /** For example `cron.service`, `tcp/8080` or `container/worker`. */
  name: z.string().max(300),
  /** The state of a service, or the unit that listened on a port. */
  detail: z.string().max(300).optional(),
  /** Set for a port that does not count as back while it only listens on loopback. */
  mustBeReachable: z.boolean().optional(),
});
export type Stopped = z.infer<typeof Stopped>;

/** The unannounced effects of a change on its host. */
export const SideEffects = z.strictObject({
  stopped: z.array(Stopped).max(MAX_SIDE_EFFECTS),
  /** How many more have stopped. */
  omitted: z.int().min(0),
  /** The comparisons that failed, with their reasons. */
  unchecked: z.array(z.string().max(500)).max(8),
});
export type SideEffects = z.infer<typeof SideEffects>;
