import { z } from 'zod';
import { Sha256 } from '../ids.ts';
import { answers } from './route.ts';

const size = z.int().min(1);

/** The agent files that a new host receives, by hash. */
export const OfflineAgent = z.strictObject({
  bundle: z.strictObject({ sha256: Sha256, size }),
  runtimes: z
    .array(z.strictObject({ sha256: Sha256, size, architecture: z.string().max(32), id: z.string().max(128) }))
    .max(8),
  hostFiles: z
    .array(z.strictObject({ path: z.string().max(1024), mode: z.int(), content: z.string().max(65_536) }))
    .max(64),
});
export type OfflineAgent = z.infer<typeof OfflineAgent>;

/** Methods for transferring a site to an offline controller. The content is uploaded as artifacts. */
export const offlineRoutes = {
  /** Describes the agent files that this controller serves. */
  'offline.agent': answers('operate', z.strictObject({}), OfflineAgent),
  /**
   * Activates a completed transfer. The site's hosts then get their packages from this controller, and new hosts get
   * this agent if none can be built.
   */
  'offline.take': answers(
    'admin',
    z.strictObject({ site: z.string().max(63), packages: Sha256.nullable(), agent: OfflineAgent.nullable() }),
    z.strictObject({}),
  ),
} as const;
