import { z } from 'zod';
import { answers } from './route.ts';

const Controller = z.strictObject({
  /** `HOSTNAME:PORT` */
  name: z.string(),
  url: z.string(),
  version: z.string(),
  state: z.enum(['leader', 'standby', 'stopped', 'unreachable']),
  /** When it last reached the database, in milliseconds since the epoch. */
  seen: z.number(),
  /** The reason why it cannot take over. */
  problem: z.string().nullable(),
});

/** Methods for the controllers that share a database. */
export const clusterRoutes = {
  /** Lists the controllers that share this database. */
  'cluster.status': answers(
    'view',
    z.strictObject({}),
    z.strictObject({ database: z.enum(['sqlite', 'postgres']), controllers: z.array(Controller) }),
  ),
  /** Starts a handover to a standby, given by name or URL, and returns that standby. */
  'cluster.handover': answers('admin', z.strictObject({ to: z.string().max(512).optional() }), Controller),
} as const;
